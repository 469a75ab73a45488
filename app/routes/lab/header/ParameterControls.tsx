/**
 * Parameter controls: a slider, select or text field for each parameter. The run updates when a
 * slider is released, and when a text field loses the focus or gets Enter.
 */
import { Slider } from 'radix-ui';
import { useState } from 'react';
import { formatSetting, type NumberParameter } from '../../../../sim-core/lesson/lesson.ts';
import type { RunSpec } from '../../../../sim-core/spec/spec.ts';
import type { OpenRun } from '../../../model/run/open-run.ts';
import { ignoreSyntheticPress } from '../../../ui/page/capture-pointer.ts';
import { vary } from '../../../session/change-run.ts';
import { TextField } from './TextField.tsx';
import styles from './settings.module.css';

export function ParameterControls({ lesson, spec }: Pick<OpenRun, 'lesson' | 'spec'>) {
  return lesson.parameters.map((parameter) => {
    if (parameter.unit === 'text') {
      return <TextField key={parameter.name} parameter={parameter} spec={spec} />;
    }
    const Control = parameter.choices ? ParameterSelect : ParameterSlider;
    return <Control key={parameter.name} parameter={parameter} spec={spec} />;
  });
}

interface NumberControlProps {
  readonly parameter: NumberParameter;
  readonly spec: RunSpec;
}

function ParameterSelect({ parameter, spec }: NumberControlProps) {
  const { name, title, least, usual, choices = [] } = parameter;
  return (
    <div className={styles['turn']}>
      <label htmlFor={`parameter-${name}`}>{title}</label>
      <select
        id={`parameter-${name}`}
        value={Number(spec.parameters[name] ?? usual)}
        onChange={({ target }) => setParameter(parameter, Number(target.value))}
      >
        {choices.map((choice, index) => (
          <option key={choice} value={least + index}>
            {choice}
          </option>
        ))}
      </select>
    </div>
  );
}

function ParameterSlider({ parameter, spec }: NumberControlProps) {
  const { name, title, least, most, usual } = parameter;
  const currentValue = Number(spec.parameters[name] ?? usual);
  const [dragged, setDragged] = useState<number | null>(null);
  const shown = dragged ?? currentValue;
  return (
    <div className={styles['turn']}>
      <span id={`parameter-${name}`}>{title}</span>
      <output>{formatSetting(parameter, shown)}</output>
      <Slider.Root
        className={styles['slider'] ?? ''}
        min={least}
        max={most}
        step={1}
        value={[shown]}
        onPointerDown={ignoreSyntheticPress}
        onValueChange={([value]) => setDragged(value ?? null)}
        onValueCommit={([value]) => {
          setDragged(null);
          setParameter(parameter, value ?? usual);
        }}
      >
        <Slider.Track className={styles['track'] ?? ''}>
          <Slider.Range className={styles['range'] ?? ''} />
        </Slider.Track>
        <Slider.Thumb
          className={styles['thumb'] ?? ''}
          aria-labelledby={`parameter-${name}`}
          aria-valuetext={formatSetting(parameter, shown)}
        />
      </Slider.Root>
    </div>
  );
}

function setParameter(parameter: NumberParameter, value: number): void {
  void vary((requested) => ({ parameters: withParameter(requested, parameter, value) }));
}

/** Omits a parameter that has its default value, so that each run has exactly one spec. */
function withParameter(spec: RunSpec, { name, usual }: NumberParameter, value: number) {
  const { [name]: _before, ...others } = spec.parameters;
  return value === usual ? others : { ...others, [name]: value };
}
