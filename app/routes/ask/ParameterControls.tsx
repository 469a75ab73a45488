/** Parameter controls of the outcome-rate view, and the choice of a parameter to sweep. */
import { useState } from 'react';
import {
  formatSetting,
  type Lesson,
  type NumberParameter,
} from '../../../sim-core/lesson/lesson.ts';
import type { Settings } from '../../../sim-core/spec/spec.ts';
import styles from './often.module.css';

export interface ParameterControlsProps {
  readonly lesson: Lesson;
  readonly parameters: Settings;
  readonly onChange: (parameters: Settings) => void;
  /** The parameter that the rate is plotted against, or null. */
  readonly swept: NumberParameter | null;
  readonly onSweep: (parameter: NumberParameter | null) => void;
}

export function ParameterControls({
  lesson,
  parameters,
  onChange,
  swept,
  onSweep,
}: ParameterControlsProps) {
  const numbers = lesson.parameters.filter(isNumber);
  if (numbers.length === 0) return null;
  const setParameter = ({ name, usual }: NumberParameter, value: number): void => {
    const { [name]: _, ...others } = parameters;
    onChange(value === usual ? others : { ...others, [name]: value });
  };
  return (
    <div className={styles['turns']}>
      {numbers.map((parameter) => {
        const Control = parameter.choices ? Choice : Slider;
        return (
          <Control
            key={parameter.name}
            parameter={parameter}
            value={Number(parameters[parameter.name] ?? parameter.usual)}
            onChange={(value) => setParameter(parameter, value)}
          />
        );
      })}
      <label>
        <span>Plot against</span>
        <select
          value={swept?.name ?? ''}
          onChange={({ target }) => {
            onSweep(numbers.find(({ name }) => name === target.value) ?? null);
          }}
        >
          <option value="">none</option>
          {numbers.map(({ name, title }) => (
            <option key={name} value={name}>
              {title}
            </option>
          ))}
        </select>
      </label>
    </div>
  );
}

function isNumber(parameter: Lesson['parameters'][number]): parameter is NumberParameter {
  return parameter.unit !== 'text';
}

interface ControlProps {
  readonly parameter: NumberParameter;
  readonly value: number;
  readonly onChange: (value: number) => void;
}

function Choice({ parameter: { title, least, choices = [] }, value, onChange }: ControlProps) {
  return (
    <label>
      <span>{title}</span>
      <select value={value} onChange={({ target }) => onChange(Number(target.value))}>
        {choices.map((choice, index) => (
          <option key={choice} value={least + index}>
            {choice}
          </option>
        ))}
      </select>
    </label>
  );
}

/** Slider that reruns the seeds on release, not while it is dragged. */
function Slider({ parameter, value, onChange }: ControlProps) {
  const { title, least, most } = parameter;
  const [draft, setDraft] = useState({ from: value, to: value });
  // Reset the draft if the value was changed from outside the slider.
  if (draft.from !== value) setDraft({ from: value, to: value });
  const commit = (): void => {
    if (draft.to !== value) onChange(draft.to);
  };
  return (
    <label>
      <span>{title}</span>
      <input
        type="range"
        min={least}
        max={most}
        value={draft.to}
        onChange={({ target }) => setDraft({ from: value, to: Number(target.value) })}
        onPointerUp={commit}
        onKeyUp={commit}
        onBlur={commit}
      />
      <output>{formatSetting(parameter, draft.to)}</output>
    </label>
  );
}
