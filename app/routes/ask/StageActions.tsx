/** A stage's lesser actions, and a way on for a user who does not want the remaining steps. */
import type { MouseEvent } from 'react';
import { useStore } from 'zustand';
import { getStage } from '../../model/run/stage.ts';
import { player } from '../../session/player.ts';
import { Button } from '../../ui/controls/Button.tsx';
import controls from '../../ui/style/controls.module.css';
import { FullPageLink } from './FullPageLink.tsx';
import { findOnwardMove, type OnwardMove } from './moves.ts';
import type { StageProps } from './PredictionView.tsx';
import styles from './stage.module.css';
import { openInLab, returnToAnswer } from './stages.ts';
import { GoLiveLink } from '../../panels/story/GoLiveLink.tsx';

export interface StageActionsProps extends StageProps {
  /** Opens the outcome rate. Null if it is on the screen already. */
  readonly onShowRate: (() => void) | null;
}

export function StageActions({ run, asking, mode, onShowRate }: StageActionsProps) {
  const stage = getStage(asking);
  // On the overview, the stepper has the way on.
  const isStepping = useStore(player, ({ step }) => step !== null) || !onShowRate;
  const canSkip = isStepping && (mode !== 'large' || stage === 'intro');
  const onward = canSkip ? findOnwardMove(asking, mode) : null;
  return (
    <div className={styles['actions']}>
      {stage === 'answer' && mode !== 'framed' && asking.question.often && onShowRate && (
        <Button onClick={onShowRate}>How often?</Button>
      )}
      {stage === 'fix' && mode !== 'large' && (
        <Button onClick={() => returnToAnswer(asking)}>Back to the answer</Button>
      )}
      {stage !== 'intro' && mode === 'whole' && (
        <>
          <Button onClick={() => openInLab(asking)}>Open your run</Button>
          <GoLiveLink run={run} />
        </>
      )}
      {onward && <Onward move={onward} />}
      {mode === 'framed' && <FullPageLink run={run} />}
    </div>
  );
}

function Onward({ move: { label, link, go } }: { readonly move: OnwardMove }) {
  if (!link) return <Button onClick={go}>{label}</Button>;
  return (
    <a
      className={controls['button']}
      href={link.href}
      aria-label={link.text}
      title={link.text}
      onClick={ignoreDoubleClick}
    >
      {label}
    </a>
  );
}

/** The link replaces *See the fix*, so the second half of a double click would skip the fix. */
function ignoreDoubleClick(event: MouseEvent): void {
  if (event.detail > 1) event.preventDefault();
}
