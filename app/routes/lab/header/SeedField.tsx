/** Seed field, with a button for the next seed. */
import { useState, type FormEvent } from 'react';
import { Button } from '../../../ui/controls/Button.tsx';
import { RenewIcon } from '../../../ui/controls/icons.tsx';
import { newSeed, parseSeed } from '../../../session/seeds.ts';
import { vary } from '../../../session/change-run.ts';
import styles from './settings.module.css';

export function SeedField({ seed }: { readonly seed: number }) {
  const [typed, setTyped] = useState<string | null>(null);
  const [error, setError] = useState('');
  const change = (text: string | null): void => {
    setTyped(text);
    setError('');
  };
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    const parsed = parseSeed(typed ?? String(seed));
    if (parsed.ok) void vary(() => ({ seed: parsed.value })).then(() => change(null));
    else setError(parsed.error);
  };
  return (
    <form className={styles['seed']} onSubmit={submit} noValidate>
      <label htmlFor="seed">Seed</label>
      <input
        id="seed"
        inputMode="numeric"
        autoComplete="off"
        aria-invalid={error !== ''}
        value={typed ?? seed}
        onChange={({ target }) => change(target.value)}
        onBlur={() => change(null)}
      />
      <Button title="New seed (R)" onClick={newSeed}>
        <RenewIcon /> New seed
      </Button>
      {error && <p role="alert">{error}</p>}
    </form>
  );
}
