/** Field for a text parameter. Escape restores the previous value. Invalid text shows an error. */
import { useState } from 'react';
import type { TextParameter } from '../../../../sim-core/lesson/lesson.ts';
import type { RunSpec } from '../../../../sim-core/spec/spec.ts';
import { setText } from '../../../session/change-run.ts';
import styles from './settings.module.css';

export interface TextFieldProps {
  readonly parameter: TextParameter;
  readonly spec: RunSpec;
}

export function TextField({ parameter: { name, title, usual }, spec }: TextFieldProps) {
  const currentValue = String(spec.parameters[name] ?? usual);
  const [typed, setTyped] = useState<string | null>(null);
  const [error, setError] = useState('');
  const change = (text: string | null, message = '') => {
    setTyped(text);
    setError(message);
  };
  const finish = () => {
    if (typed === null || typed === currentValue) return change(null);
    const result = setText(name, typed);
    if (result.ok) change(null);
    else change(typed, result.error);
  };
  return (
    <form
      className={styles['turn']}
      onSubmit={(event) => {
        event.preventDefault();
        finish();
      }}
    >
      <label htmlFor={`parameter-${name}`}>{title}</label>
      <input
        id={`parameter-${name}`}
        value={typed ?? currentValue}
        placeholder={usual === '' ? 'lesson default' : usual}
        autoComplete="off"
        spellCheck={false}
        aria-invalid={error !== ''}
        data-typed={typed !== null || undefined}
        onChange={({ target }) => change(target.value)}
        onBlur={finish}
        onKeyDown={({ key }) => key === 'Escape' && change(null)}
      />
      {error && <p role="alert">{error}</p>}
    </form>
  );
}
