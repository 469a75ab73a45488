/**
 * A row of buttons that is a WAI-ARIA radio group: one tab stop, in which the arrow keys choose.
 * Radix's radio group would add 8 kB to the first load.
 */
import { useState, type KeyboardEvent, type MouseEvent } from 'react';

interface RadioButtonsProps<T extends string> {
  readonly name: string;
  readonly className: string | undefined;
  readonly options: readonly {
    readonly id: T;
    readonly label: string;
    readonly hint: string | undefined;
  }[];
  readonly value: T;
  readonly onChange: (value: T) => void;
  readonly onMouseDown?: (event: MouseEvent) => void;
}

export function RadioButtons<T extends string>(props: RadioButtonsProps<T>) {
  const { name, className, options, value, onChange, onMouseDown } = props;
  // The value may lag behind the focus, and Tab must still leave the group.
  const [focused, setFocused] = useState<T | null>(null);
  const tabStop = options.find(({ id }) => id === (focused ?? value)) ?? options[0];
  return (
    <div role="radiogroup" aria-label={name} aria-orientation="horizontal" className={className}>
      {options.map(({ id, label, hint }, index) => (
        <button
          key={id}
          type="button"
          role="radio"
          value={id}
          title={hint}
          aria-checked={id === value}
          data-state={id === value ? 'checked' : 'unchecked'}
          tabIndex={id === tabStop?.id ? 0 : -1}
          onFocus={() => setFocused(id)}
          onBlur={() => setFocused(null)}
          onMouseDown={onMouseDown}
          onClick={() => id !== value && onChange(id)}
          onKeyDown={(event) => moveFocus(event, index)}
        >
          {label}
        </button>
      ))}
    </div>
  );
}

/** The arrow keys wrap around. Home and End move the focus without choosing. */
function moveFocus(event: KeyboardEvent, index: number): void {
  const { key, currentTarget, altKey, ctrlKey, metaKey, shiftKey } = event;
  const next = { ArrowLeft: index - 1, ArrowRight: index + 1, Home: 0, End: -1 }[key];
  if (next === undefined || altKey || ctrlKey || metaKey || shiftKey) return;
  event.preventDefault();
  const buttons = [...(currentTarget.parentElement?.querySelectorAll('button') ?? [])];
  const button = buttons.at(next % buttons.length);
  button?.focus();
  if (key.startsWith('Arrow')) button?.click();
}
