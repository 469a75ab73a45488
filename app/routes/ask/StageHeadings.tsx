/** The lines above the figures of “How it works” and the fix. */
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { findFix } from '../../model/run/race.ts';
import { Prose } from '../../panels/story/Prose.tsx';
import { player } from '../../session/player.ts';
import { takeFocus } from '../../ui/page/take-focus.ts';
import { describeOutcome } from './describe-outcome.ts';
import type { StageProps } from './PredictionView.tsx';
import styles from './stage.module.css';
import { Variants } from './Variants.tsx';

/** With the overview, the summary replaces the setting. */
export function IntroductionHeading({ run: { lesson } }: StageProps) {
  const text = useStore(player, ({ step }) =>
    step === null ? lesson.explanation : lesson.setting,
  );
  return (
    <>
      <div className={styles['head']}>
        <div className={styles['line']}>
          <Headline>{lesson.title}</Headline>
        </div>
      </div>
      <div className={styles['lead']}>
        <p>
          <Prose text={text ?? ''} />
        </p>
      </div>
    </>
  );
}

export function FixHeading({ run, asking }: StageProps) {
  const { title, text } = describeVariant({ run, asking });
  // The students' copy of an assignment has a gap in place of the fix.
  const isLeft = run.lesson.assignment !== undefined;
  return (
    <>
      <section className={styles['head']} aria-label="What happened">
        <div className={styles['line']}>
          <Headline key={run.fingerprint}>
            <span className={styles['mark']} data-is="stage">
              {title}
            </span>{' '}
            <Prose text={isLeft ? 'You write it in the assignment.' : describeOutcome(asking)} />
          </Headline>
        </div>
      </section>
      <div className={styles['lead']}>
        {!isLeft && <Variants run={run} asking={asking} />}
        <p>
          <Prose text={text} />
        </p>
      </div>
    </>
  );
}

/** A stage's heading. It takes the focus if the control that opened the stage is gone. */
export function Headline({ children }: { readonly children: ReactNode }) {
  return (
    <h2 ref={takeFocus} tabIndex={-1}>
      {children}
    </h2>
  );
}

function describeVariant({ run: { variant }, asking: { whole } }: Omit<StageProps, 'mode'>) {
  const fix = findFix(whole);
  const isLeft = whole.lesson.assignment !== undefined;
  if (fix && (isLeft || fix.variant?.id === variant.id))
    return { title: 'The fix', text: fix.text };
  const text = variant.rule ?? '';
  if (variant.id !== whole.variant.id) return { title: 'Another variant', text };
  return fix?.variant === null
    ? { title: 'Is there a fix?', text: fix.text }
    : { title: 'Before the fix', text };
}
