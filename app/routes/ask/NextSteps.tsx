/** The way on from an answer: the fix and then the next lesson. The outcome rate is optional. */
import type { MouseEvent } from 'react';
import { EditProtocolButton } from '../../panels/code/EditProtocolButton.tsx';
import { describeNextStop } from '../../panels/story/next-stop.ts';
import { findFix } from '../../model/run/race.ts';
import { openInLab } from '../../session/asking.ts';
import { findLessonPosition } from '../../session/next-lesson.ts';
import { Button } from '../../ui/controls/Button.tsx';
import controls from '../../ui/style/controls.module.css';
import styles from './ask.module.css';
import { openStory } from './choosing.ts';
import { EndPresenting } from './EndPresenting.tsx';
import { showFix } from './examples.ts';
import type { PredictionViewProps } from './PredictionView.tsx';

export interface NextStepsProps extends Pick<PredictionViewProps, 'asking' | 'mode'> {
  /** Opens the outcome rate. Null if it is on the screen already. */
  readonly onShowRate: (() => void) | null;
}

export function NextSteps({ asking, mode, onShowRate }: NextStepsProps) {
  const showsFix = asking.example?.shows === 'variant';
  const rate = asking.question.often && onShowRate && !showsFix && (
    <Button onClick={onShowRate}>How often?</Button>
  );
  if (mode === 'large') {
    return (
      <div className={styles['turns']}>
        <Button look="primary" onClick={openStory}>
          Step by step
        </Button>
        {rate}
        <EndPresenting />
      </div>
    );
  }
  const fix = showsFix ? null : findFix(asking.whole);
  const { next } = findLessonPosition(asking.whole.lesson.id);
  return (
    <div className={styles['turns']}>
      {fix ? (
        <FixButton asking={asking} />
      ) : (
        <a className={controls['primary']} href={next?.href ?? '#/'} onClick={ignoreDoubleClick}>
          {next ? describeNextStop(next) : 'Back to all lessons'}
        </a>
      )}
      {rate}
      <Button onClick={openInLab}>Open your run</Button>
      <EditProtocolButton spec={(asking.example ?? asking).whole.spec} />
    </div>
  );
}

export function FixButton({ asking }: Pick<NextStepsProps, 'asking'>) {
  return (
    <Button look="primary" onClick={() => showFix(asking)}>
      {findFix(asking.whole)?.variant ? 'See the fix' : 'Is there a fix?'}
    </Button>
  );
}

/** The link replaces *See the fix*, so the second half of a double click would skip the fix. */
function ignoreDoubleClick(event: MouseEvent): void {
  if (event.detail > 1) event.preventDefault();
}
