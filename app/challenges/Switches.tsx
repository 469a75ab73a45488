/** Form for fixing a rule. The user sets each switch to one of its options. */
import { useId, useState } from 'react';
import type { Play } from '../../sim-core/teaching/challenge.ts';
import { Prose } from '../panels/story/Prose.tsx';
import controls from '../style/controls.module.css';
import styles from './challenges.module.css';

export interface SwitchesProps {
  readonly play: Extract<Play, { by: 'switches' }>;
  readonly onTry: (switches: Readonly<Record<string, string>>) => void;
}

export function Switches({ play: { switches }, onTry }: SwitchesProps) {
  const [turned, setTurned] = useState<Readonly<Record<string, string>>>({});
  const name = useId();
  const isWhole = switches.every(({ id }) => turned[id] !== undefined);
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        onTry(turned);
      }}
    >
      {switches.map(({ id, title, options }) => (
        <fieldset key={id} className={styles['options']}>
          <legend>
            <Prose text={title} />
          </legend>
          {options.map((option) => (
            <label key={option.id} data-chosen={turned[id] === option.id || undefined}>
              <input
                type="radio"
                name={`${name}-${id}`}
                checked={turned[id] === option.id}
                onChange={() => setTurned({ ...turned, [id]: option.id })}
              />
              <span>
                <Prose text={option.text} />
              </span>
            </label>
          ))}
        </fieldset>
      ))}
      <button type="submit" className={controls['primary']} disabled={!isWhole}>
        Run it
      </button>
    </form>
  );
}
