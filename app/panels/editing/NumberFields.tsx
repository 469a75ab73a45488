/** Input fields for the numeric parameters of one intervention. */
import { useState, type FormEvent } from 'react';
import { intervene } from '../../session/change-run.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { parseNumber, formatNumberField } from './numbers.ts';
import styles from './edit-actions.module.css';
import type { NumberField } from './offers/number-field.ts';

export interface NumberFieldsProps {
  readonly numbers: readonly NumberField[];
  /** Index of the intervention in the list. */
  readonly index: number;
}

export function NumberFields({ numbers, index }: NumberFieldsProps) {
  return (
    <div className={styles['numbers']}>
      {numbers.map((number) => (
        <Field key={`${number.name} ${number.value}`} number={number} index={index} />
      ))}
    </div>
  );
}

interface FieldProps {
  readonly number: NumberField;
  readonly index: number;
}

function Field({ number, index }: FieldProps) {
  const { name, unit } = number;
  const [typed, setTyped] = useState(formatNumberField(number));
  const value = parseNumber(number, typed);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    if (value === null || value === number.value) return;
    const changed = number.with(value);
    void intervene((before) => before.map((one, at) => (at === index ? changed : one)));
  };
  return (
    <form onSubmit={submit}>
      <label>
        {name}
        <input
          inputMode="decimal"
          autoComplete="off"
          value={typed}
          aria-invalid={value === null}
          onChange={({ target }) => setTyped(target.value)}
        />
        {unit}
      </label>{' '}
      {value !== null && value !== number.value && <Button type="submit">Set</Button>}
    </form>
  );
}
