/** Variant switch. Switching keeps the seed, so that designs can be compared. */
import type { Lesson } from '../../../../sim-core/lesson/lesson.ts';
import { leaveFocus } from '../../../ui/page/leave-focus.ts';
import { vary } from '../../../session/change-run.ts';
import { RadioButtons } from '../../../ui/controls/RadioButtons.tsx';
import styles from './header.module.css';

export interface VariantSwitchProps {
  readonly lesson: Lesson;
  readonly variant: string;
  /** True if the buttons do not fit side by side. A select is shown instead. */
  readonly folded: boolean;
}

export function VariantSwitch({ lesson, variant, folded }: VariantSwitchProps) {
  if (lesson.variants.length < 2) return null;
  const choose = (chosen: string) => void vary(() => ({ variant: chosen }));
  if (folded) {
    return (
      <select
        className={styles['variant']}
        aria-label="Variant"
        value={variant}
        onChange={({ target }) => choose(target.value)}
      >
        {lesson.variants.map(({ id, title }) => (
          <option key={id} value={id}>
            {title}
          </option>
        ))}
      </select>
    );
  }
  return (
    <RadioButtons
      name="Variant"
      className={styles['variants']}
      options={lesson.variants.map(({ id, title, ends }) => ({
        id,
        label: title,
        hint: `Outcome: ${ends}`,
      }))}
      value={variant}
      onChange={choose}
      onMouseDown={leaveFocus}
    />
  );
}
