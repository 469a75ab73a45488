/**
 * Parameter controls: a slider, select or text field for each parameter. The run updates when a
 * slider is released, and when a text field loses the focus or gets Enter. Loaded on first use.
 */
import { Slider } from 'radix-ui';
import { useState } from 'react';
import { settingWords, type NumberParameter } from '../../../sim-core/run/lesson.ts';
import type { RunSpec } from '../../../sim-core/run/spec.ts';
import { passOverMadeUp } from '../../page/hold-pointer.ts';
import { vary } from '../../session/visit.ts';
import type { ParametersProps } from './Parameters.tsx';
import { TextField } from './TextField.tsx';
import styles from './parameters.module.css';

export function Turns({ lesson, spec }: ParametersProps) {
  return lesson.parameters.map((parameter) => {
    if (parameter.unit === 'text') {
      return <TextField key={parameter.name} parameter={parameter} spec={spec} />;
    }
    const Control = parameter.choices ? Choice : Turn;
    return <Control key={parameter.name} parameter={parameter} spec={spec} />;
  });
}

interface TurnProps {
  readonly parameter: NumberParameter;
  readonly spec: RunSpec;
}

function Choice({ parameter, spec }: TurnProps) {
  const { name, title, least, usual, choices = [] } = parameter;
  return (
    <div className={styles['turn']}>
      <label htmlFor={`parameter-${name}`}>{title}</label>
      <select
        id={`parameter-${name}`}
        value={Number(spec.parameters[name] ?? usual)}
        onChange={({ target }) => turn(parameter, Number(target.value))}
      >
        {choices.map((choice, place) => (
          <option key={choice} value={least + place}>
            {choice}
          </option>
        ))}
      </select>
    </div>
  );
}

function Turn({ parameter, spec }: TurnProps) {
  const { name, title, least, most, usual } = parameter;
  const set = Number(spec.parameters[name] ?? usual);
  const [drawn, setDrawn] = useState<number | null>(null);
  const shown = drawn ?? set;
  return (
    <div className={styles['turn']}>
      <span id={`parameter-${name}`}>{title}</span>
      <output>{settingWords(parameter, shown)}</output>
      <Slider.Root
        className={styles['slider'] ?? ''}
        min={least}
        max={most}
        step={1}
        value={[shown]}
        onPointerDown={passOverMadeUp}
        onValueChange={([value]) => setDrawn(value ?? null)}
        onValueCommit={([value]) => {
          setDrawn(null);
          turn(parameter, value ?? usual);
        }}
      >
        <Slider.Track className={styles['track'] ?? ''}>
          <Slider.Range className={styles['range'] ?? ''} />
        </Slider.Track>
        <Slider.Thumb
          className={styles['thumb'] ?? ''}
          aria-labelledby={`parameter-${name}`}
          aria-valuetext={settingWords(parameter, shown)}
        />
      </Slider.Root>
    </div>
  );
}

function turn(parameter: NumberParameter, value: number): void {
  void vary((wish) => ({ parameters: withParameter(wish, parameter, value) }));
}

/** Omits a parameter that has its default value, so that each run has exactly one spec. */
function withParameter(spec: RunSpec, { name, usual }: NumberParameter, value: number) {
  const { [name]: _before, ...others } = spec.parameters;
  return value === usual ? others : { ...others, [name]: value };
}
