/** Segmented control: a horizontal radio group. */
import { RadioGroup } from 'radix-ui';
import type { MouseEvent } from 'react';
import controls from '../style/controls.module.css';

export interface SegmentsProps<T extends string> {
  readonly name: string;
  /** Label of each option, in display order. */
  readonly words: Readonly<Record<T, string>>;
  readonly hints?: Readonly<Record<T, string>>;
  readonly value: T;
  readonly onChange: (value: T) => void;
  readonly onMouseDown?: (event: MouseEvent) => void;
}

export function Segments<T extends string>(props: SegmentsProps<T>) {
  const { name, words, hints, value, onChange, onMouseDown } = props;
  // `Object.keys` loses the key type.
  const values = Object.keys(words) as T[];
  return (
    <RadioGroup.Root
      className={controls['segments'] ?? ''}
      aria-label={name}
      orientation="horizontal"
      value={value}
      onValueChange={(chosen) => {
        const match = values.find((option) => option === chosen);
        if (match) onChange(match);
      }}
    >
      {values.map((option) => (
        <RadioGroup.Item
          key={option}
          value={option}
          title={hints?.[option]}
          onMouseDown={onMouseDown}
        >
          {words[option]}
        </RadioGroup.Item>
      ))}
    </RadioGroup.Root>
  );
}
