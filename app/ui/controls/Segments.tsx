/** Segmented control: a horizontal radio group. */
import type { MouseEvent } from 'react';
import { RadioButtons } from './RadioButtons.tsx';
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

export function Segments<T extends string>({ words, hints, ...group }: SegmentsProps<T>) {
  // `Object.keys` loses the key type.
  const values = Object.keys(words) as T[];
  const options = values.map((id) => ({ id, label: words[id], hint: hints?.[id] }));
  return <RadioButtons {...group} className={controls['segments']} options={options} />;
}
