/** Prediction form, with sliders, single-choice questions and multiple-choice questions. */
import { useId, useState } from 'react';
import type { Guess, Option, PlayMode } from '../../../sim-core/teaching/challenge.ts';
import { Prose } from '../../panels/story/Prose.tsx';
import { Button } from '../../ui/controls/Button.tsx';
import styles from './challenges.module.css';

type Value = number | string | readonly string[];

export interface GuessesProps {
  readonly play: Extract<PlayMode, { by: 'guess' }>;
  readonly onTry: (guesses: Readonly<Record<string, Value>>) => void;
}

export function Guesses({ play: { guesses }, onTry }: GuessesProps) {
  const [values, setValues] = useState(() => Object.fromEntries(guesses.map(initialEntry)));
  const isComplete = guesses.every(({ id }) => values[id] !== undefined && values[id] !== '');
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        onTry(values);
      }}
    >
      {guesses.map((guess) => (
        <Field
          key={guess.id}
          guess={guess}
          value={values[guess.id] ?? ''}
          onGuess={(value) => setValues({ ...values, [guess.id]: value })}
        />
      ))}
      <Button type="submit" look="primary" disabled={!isComplete}>
        See what happens
      </Button>
    </form>
  );
}

function initialEntry(guess: Guess): readonly [id: string, value: Value] {
  if (guess.of === 'number') {
    return [guess.id, Math.round((guess.least + guess.most) / 2)];
  }
  return [guess.id, guess.of === 'one' ? '' : []];
}

interface FieldProps {
  readonly guess: Guess;
  readonly value: Value;
  readonly onGuess: (value: Value) => void;
}

function Field({ guess, value, onGuess }: FieldProps) {
  if (guess.of === 'number') return <Slider guess={guess} value={value} onGuess={onGuess} />;
  const chosen = Array.isArray(value) ? value : [String(value)];
  const choose = ({ id }: Option, isOn: boolean): void => {
    if (guess.of === 'one') onGuess(id);
    else onGuess(isOn ? [...chosen, id] : chosen.filter((chosenId) => chosenId !== id));
  };
  return (
    <fieldset className={styles['options']}>
      <legend>
        <Prose text={guess.ask} />
      </legend>
      {guess.options.map((option) => (
        <label key={option.id} data-chosen={chosen.includes(option.id) || undefined}>
          <input
            type={guess.of === 'one' ? 'radio' : 'checkbox'}
            name={guess.id}
            checked={chosen.includes(option.id)}
            onChange={({ target }) => choose(option, target.checked)}
          />
          <span>
            <Prose text={option.text} />
          </span>
        </label>
      ))}
    </fieldset>
  );
}

interface SliderProps extends Omit<FieldProps, 'guess'> {
  readonly guess: Extract<Guess, { of: 'number' }>;
}

function Slider({ guess, value, onGuess }: SliderProps) {
  const id = useId();
  const { least, most, unit, ask } = guess;
  return (
    <p className={styles['slider']}>
      <label htmlFor={id}>
        <Prose text={ask} />
      </label>
      <input
        id={id}
        type="range"
        min={least}
        max={most}
        value={Number(value)}
        onChange={({ target }) => onGuess(Number(target.value))}
      />
      <output htmlFor={id}>{`${String(value)} ${unit}`}</output>
    </p>
  );
}
