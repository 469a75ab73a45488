/** Parameter controls of the outcome-rate view, and the choice of a parameter to sweep. */
import { useState } from 'react';
import { settingWords, type Lesson, type NumberParameter } from '../../sim-core/run/lesson.ts';
import type { Settings } from '../../sim-core/run/spec.ts';
import styles from './often.module.css';

export interface TurnsProps {
  readonly lesson: Lesson;
  readonly parameters: Settings;
  readonly onChange: (parameters: Settings) => void;
  /** The parameter that the rate is plotted against, or null. */
  readonly swept: NumberParameter | null;
  readonly onSweep: (parameter: NumberParameter | null) => void;
}

export function Turns({ lesson, parameters, onChange, swept, onSweep }: TurnsProps) {
  const numbers = lesson.parameters.filter(isNumber);
  if (numbers.length === 0) return null;
  const turn = ({ name, usual }: NumberParameter, value: number): void => {
    const { [name]: _, ...others } = parameters;
    onChange(value === usual ? others : { ...others, [name]: value });
  };
  return (
    <div className={styles['turns']}>
      {numbers.map((parameter) => {
        const Control = parameter.choices ? Choice : Turn;
        return (
          <Control
            key={parameter.name}
            parameter={parameter}
            value={Number(parameters[parameter.name] ?? parameter.usual)}
            onChange={(value) => turn(parameter, value)}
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

interface TurnProps {
  readonly parameter: NumberParameter;
  readonly value: number;
  readonly onChange: (value: number) => void;
}

function Choice({ parameter: { title, least, choices = [] }, value, onChange }: TurnProps) {
  return (
    <label>
      <span>{title}</span>
      <select value={value} onChange={({ target }) => onChange(Number(target.value))}>
        {choices.map((choice, place) => (
          <option key={choice} value={least + place}>
            {choice}
          </option>
        ))}
      </select>
    </label>
  );
}

/** Slider that reruns the seeds on release, not while it is dragged. */
function Turn({ parameter, value, onChange }: TurnProps) {
  const { title, least, most } = parameter;
  const [turned, setTurned] = useState({ from: value, to: value });
  // The value was changed from outside.
  if (turned.from !== value) setTurned({ from: value, to: value });
  const letGo = (): void => {
    if (turned.to !== value) onChange(turned.to);
  };
  return (
    <label>
      <span>{title}</span>
      <input
        type="range"
        min={least}
        max={most}
        value={turned.to}
        onChange={({ target }) => setTurned({ from: value, to: Number(target.value) })}
        onPointerUp={letGo}
        onKeyUp={letGo}
        onBlur={letGo}
      />
      <output>{settingWords(parameter, turned.to)}</output>
    </label>
  );
}
