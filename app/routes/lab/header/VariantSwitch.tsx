/** Variant switch. Switching keeps the seed, so that designs can be compared. */
import { useState } from 'react';
import type { Lesson, Variant } from '../../../../sim-core/lesson/lesson.ts';
import { KindBadge } from '../../../panels/story/KindBadge.tsx';
import { leaveFocus } from '../../../ui/page/leave-focus.ts';
import { vary } from '../../../session/change-run.ts';
import { ChevronIcon } from '../../../ui/controls/icons.tsx';
import { PopupButton } from '../../../ui/controls/OverlayButton.tsx';
import { RadioButtons } from '../../../ui/controls/RadioButtons.tsx';
import { listFeaturedVariants } from './featured-variants.ts';
import styles from './header.module.css';
import controls from '../../../ui/style/controls.module.css';

export interface VariantSwitchProps {
  readonly lesson: Lesson;
  readonly variant: string;
  /** Buttons for all variants, buttons for the bug and its fix, or no buttons. */
  readonly form: 'all' | 'pair' | 'select';
}

export function VariantSwitch({ lesson, variant, form }: VariantSwitchProps) {
  // A variant from the menu keeps its button while the user switches to the other button and back.
  const [kept, setKept] = useState(variant);
  const pair = listFeaturedVariants(lesson, kept);
  if (kept !== variant && !pair.some(({ id }) => id === variant)) setKept(variant);
  if (lesson.variants.length < 2) return null;
  if (form === 'select') {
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
  const shown = form === 'all' ? lesson.variants : pair;
  const others = lesson.variants.filter((one) => !shown.includes(one));
  return (
    <div className={styles['switch']}>
      <RadioButtons
        name="Variant"
        className={styles['variants']}
        options={shown.map(({ id, title, ends }) => ({
          id,
          label: title,
          hint: `${title}. Outcome: ${ends}`,
        }))}
        value={variant}
        onChange={choose}
        onMouseDown={leaveFocus}
      />
      {others.length > 0 && <OtherVariants variants={others} />}
    </div>
  );
}

function OtherVariants({ variants }: { readonly variants: readonly Variant[] }) {
  const [open, setOpen] = useState(false);
  const label = (
    <>
      {`${variants.length} more `}
      <span className={controls['hidden']}>{variants.length > 1 ? 'variants' : 'variant'}</span>
      <ChevronIcon down />
    </>
  );
  return (
    <PopupButton
      button={{ className: styles['more'], children: label }}
      open={open}
      onOpenChange={setOpen}
      className={styles['others']}
      aria-label="Other variants"
      align="end"
    >
      {variants.map(({ id, title, kind, ends }) => (
        <button
          key={id}
          type="button"
          title={`Outcome: ${ends}`}
          onClick={() => {
            setOpen(false);
            choose(id);
          }}
        >
          <span>{title}</span> <KindBadge kind={kind} />
        </button>
      ))}
    </PopupButton>
  );
}

function choose(variant: string): void {
  void vary(() => ({ variant }));
}
