/**
 * Result of an attempt. Shows the takeaway for a correct attempt, and a failing run and a hint for
 * a wrong one.
 */
import { useState } from 'react';
import { useStore } from 'zustand';
import type { ChallengeCard } from '../../../sim-core/teaching/challenge.ts';
import { writeChallengeLink } from '../../../sim-core/teaching/pack.ts';
import { HoldsIcon, ViolatedIcon } from '../../ui/controls/icons.tsx';
import { AnswersNotice } from '../../panels/notices/AnswersNotice.tsx';
import { Prose } from '../../panels/story/Prose.tsx';
import { notebook } from '../../session/answers/notebook.ts';
import { Button } from '../../ui/controls/Button.tsx';
import controls from '../../ui/style/controls.module.css';
import styles from './challenges.module.css';
import { Exhibit } from './Exhibit.tsx';
import { findNextUnsolved } from './progress.ts';
import type { Grading } from './use-grade.ts';

export interface OutcomeProps {
  readonly card: ChallengeCard;
  readonly grading: Grading;
}

export function Outcome({ card, grading }: OutcomeProps) {
  const { grade, error, isRunning, isFirst } = grading;
  if (isRunning) return <p role="status">Running …</p>;
  if (error !== null) return <p role="alert">{error}</p>;
  if (!grade) return null;
  return (
    <section aria-label="What came of it" className={styles['outcome']}>
      <p role="status" data-solved={grade.solved || undefined}>
        {grade.solved ? <HoldsIcon /> : <ViolatedIcon />}
        <span>
          <strong>{grade.solved ? describeSolved(grade.points, isFirst) : 'Not yet.'}</strong>{' '}
          <Prose text={grade.sentence} />
        </span>
      </p>
      {!isFirst && <p>Your first answer counts. This one is not recorded.</p>}
      <AnswersNotice />
      {grade.idea !== null && (
        <p className={styles['idea']}>
          <Prose text={grade.idea} />
        </p>
      )}
      {grade.hint !== null && <Hint key={grade.hint} text={grade.hint} onShow={grading.showHint} />}
      {grade.shownBy && <Exhibit key={grade.shownBy.fingerprint} shown={grade.shownBy} />}
      {grade.solved && <Next card={card} />}
    </section>
  );
}

function describeSolved(points: number, isFirst: boolean): string {
  return isFirst ? `Solved: ${points} points.` : 'Correct. Only the first prediction earns points.';
}

interface HintProps {
  readonly text: string;
  readonly onShow: () => void;
}

/** A hint that stays hidden until the user asks for it. */
function Hint({ text, onShow }: HintProps) {
  const [shown, setShown] = useState(false);
  if (shown) {
    return (
      <p ref={takeFocus} role="status" tabIndex={-1} className={styles['hint']}>
        <Prose text={text} />
      </p>
    );
  }
  return (
    <Button
      onClick={() => {
        setShown(true);
        onShow();
      }}
    >
      Show a hint
    </Button>
  );
}

/** The hint replaces its button, which had the focus. */
function takeFocus(hint: HTMLElement | null): void {
  hint?.focus();
}

function Next({ card }: Pick<OutcomeProps, 'card'>) {
  const next = useStore(notebook, (notes) => findNextUnsolved(notes, card.id));
  return (
    <p>
      <a
        className={controls['primary']}
        href={next ? writeChallengeLink({ challenge: next.id }) : '#/challenges'}
      >
        {next ? `Next: ${next.title}` : 'All solved'}
      </a>
    </p>
  );
}
