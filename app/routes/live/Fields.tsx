/** Rows of the settings. Each has a name, a control, and a hint that says what a change does. */
import { useId, type ComponentProps } from 'react';
import controls from '../../ui/style/controls.module.css';
import styles from './popups.module.css';

interface FieldProps {
  readonly name: string;
  readonly hint: string;
  readonly value: string;
  readonly onChange: (value: string) => void;
}

interface MenuFieldProps extends FieldProps {
  /** Labels by value. */
  readonly options: readonly (readonly [string, string])[];
}

export function MenuField({ name, hint, value, options, onChange }: MenuFieldProps) {
  const id = useId();
  return (
    <>
      <label htmlFor={id}>{name}</label>
      <select
        id={id}
        className={controls['field']}
        value={value}
        aria-describedby={`${id}-hint`}
        onChange={({ target }) => onChange(target.value)}
      >
        {[...new Map(options)].map(([option, label]) => (
          <option key={option} value={option}>
            {label}
          </option>
        ))}
      </select>
      <span id={`${id}-hint`} className={styles['hint']}>
        {hint}
      </span>
    </>
  );
}

type TypedFieldProps = FieldProps &
  Pick<ComponentProps<'input'>, 'type' | 'min' | 'max' | 'maxLength' | 'placeholder'>;

/** Takes its value on Enter or on losing the focus. On Enter, the browser explains a bad value. */
export function TypedField({ name, hint, value, onChange, ...limits }: TypedFieldProps) {
  const id = useId();
  const submit = (input: HTMLInputElement): void => {
    if (!input.checkValidity()) input.value = value;
    else if (input.value !== value) onChange(input.value);
  };
  return (
    <>
      <label htmlFor={id}>{name}</label>
      <input
        key={value}
        id={id}
        className={controls['field']}
        defaultValue={value}
        required={limits.type === 'number'}
        autoComplete="off"
        aria-describedby={`${id}-hint`}
        onBlur={({ target }) => submit(target)}
        onKeyDown={({ key, currentTarget }) => {
          if (key === 'Enter' && currentTarget.reportValidity()) currentTarget.blur();
        }}
        {...limits}
      />
      <span id={`${id}-hint`} className={styles['hint']}>
        {hint}
      </span>
    </>
  );
}
