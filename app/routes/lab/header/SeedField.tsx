/** Seed field, with a button for the next seed. */
import type { FormEvent } from 'react';
import { current, showProblem } from '../../../session/current.ts';
import { RenewIcon } from '../../../ui/controls/icons.tsx';
import { newSeed } from '../../../session/navigate.ts';
import { parseSeed } from '../../../session/seeds.ts';
import { vary } from '../../../session/change-run.ts';
import styles from './header.module.css';

export function SeedField({ seed }: { readonly seed: number }) {
  return (
    <form className={styles['seed']} onSubmit={submit} noValidate>
      <label>
        seed
        {/* The key resets the field for a new seed, discarding any unsubmitted text. */}
        <input
          key={seed}
          name="seed"
          inputMode="numeric"
          autoComplete="off"
          defaultValue={seed}
          onBlur={({ target }) => (target.value = String(seed))}
        />
      </label>
      <button type="button" aria-label="New seed" title="New seed (R)" onClick={newSeed}>
        <RenewIcon />
      </button>
    </form>
  );
}

function submit(event: FormEvent<HTMLFormElement>): void {
  event.preventDefault();
  const seed = parseSeed(String(new FormData(event.currentTarget).get('seed')));
  if (seed.ok) void vary(() => ({ seed: seed.value }));
  else current.setState(showProblem({ sentence: seed.error, links: [] }));
}
