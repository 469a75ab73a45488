/** Optional guess of an outcome's rate, before the runs are counted. */
import { useId, useState } from 'react';
import { Prose } from '../../panels/story/Prose.tsx';
import { Button } from '../../ui/controls/Button.tsx';
import { guessRate } from './choosing.ts';
import styles from './often.module.css';

export interface RateGuessProps {
  readonly ask: string;
  /** @param guess out of 100 runs, or null if the user has not moved the slider */
  readonly onRun: (guess: number | null) => void;
  readonly onClose: () => void;
}

export function RateGuess({ ask, onRun, onClose }: RateGuessProps) {
  const id = useId();
  const [guess, setGuess] = useState<number | null>(null);
  return (
    <form
      className={styles['guess']}
      onSubmit={(event) => {
        event.preventDefault();
        if (guess !== null) guessRate(guess);
        onRun(guess);
      }}
    >
      <label htmlFor={id}>
        <strong>How often?</strong> <Prose text={ask} /> Move the slider if you want to guess.
      </label>
      <span className={styles['slider']}>
        <span aria-hidden="true">0</span>
        <input
          ref={focusSlider}
          id={id}
          type="range"
          min={0}
          max={100}
          value={guess ?? 50}
          onChange={({ target }) => setGuess(Number(target.value))}
        />
        <span aria-hidden="true">100</span>
        <output htmlFor={id}>{guess ?? '?'}</output>
      </span>
      <Button type="submit" look="primary">
        Run 100
      </Button>
      <Button onClick={onClose}>Back to your run</Button>
    </form>
  );
}

/** The slider replaces the button that opened it. */
function focusSlider(slider: HTMLElement | null): void {
  slider?.focus();
}
