/** Form for fixing a rule. The user sets each switch to one of its options. */
import { useId, useState } from 'react';
import type { PlayMode } from '../../../sim-core/teaching/challenge.ts';
import { Prose } from '../../panels/story/Prose.tsx';
import { Button } from '../../ui/controls/Button.tsx';
import styles from './challenges.module.css';

export interface SwitchesProps {
  readonly play: Extract<PlayMode, { by: 'switches' }>;
  readonly onTry: (switches: Readonly<Record<string, string>>) => void;
}

export function Switches({ play: { switches }, onTry }: SwitchesProps) {
  const [settings, setSettings] = useState<Readonly<Record<string, string>>>({});
  const name = useId();
  const isComplete = switches.every(({ id }) => settings[id] !== undefined);
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        onTry(settings);
      }}
    >
      {switches.map(({ id, title, options }) => (
        <fieldset key={id} className={styles['options']}>
          <legend>
            <Prose text={title} />
          </legend>
          {options.map((option) => (
            <label key={option.id} data-chosen={settings[id] === option.id || undefined}>
              <input
                type="radio"
                name={`${name}-${id}`}
                checked={settings[id] === option.id}
                onChange={() => setSettings({ ...settings, [id]: option.id })}
              />
              <span>
                <Prose text={option.text} />
              </span>
            </label>
          ))}
        </fieldset>
      ))}
      <Button type="submit" look="primary" disabled={!isComplete}>
        Run it
      </Button>
    </form>
  );
}
