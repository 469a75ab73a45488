/** The column beside an answer's figure: the steps, and then a question or a task to go on with. */
import { useState } from 'react';
import type { NextQuestion } from '../../../sim-core/lesson/question.ts';
import { Concept } from '../../panels/story/Concept.tsx';
import { Prose } from '../../panels/story/Prose.tsx';
import { StepList } from '../../panels/story/StepList.tsx';
import type { OpenRun } from '../../model/run/open-run.ts';
import { findFix } from '../../model/run/race.ts';
import { openInLab } from '../../session/asking.ts';
import { intervene } from '../../session/change-run.ts';
import { Button } from '../../ui/controls/Button.tsx';
import styles from './figure.module.css';
import { FixButton } from './NextSteps.tsx';
import type { PredictionViewProps } from './PredictionView.tsx';

export function SideNotes({ run, asking, mode }: Omit<PredictionViewProps, 'transport'>) {
  const { question, example } = asking;
  const { lesson } = run;
  return (
    <div className={styles['side']}>
      <StepList run={run} />
      {mode === 'framed' && <Concept lesson={lesson} />}
      {mode === 'framed' && example?.shows !== 'variant' && findFix(asking.whole) && (
        <p>
          <FixButton asking={asking} />
        </p>
      )}
      {question.next && !example && isDefaultRun(run) && <FollowUp next={question.next} />}
      {/* A course may omit the challenge. */}
      {mode === 'whole' && example?.shows === 'variant' && lesson.challenge !== '' && (
        <p>
          <strong>Your turn.</strong> <Prose text={lesson.challenge} />{' '}
          <Button look="link" onClick={openInLab}>
            Try it
          </Button>
        </p>
      )}
    </div>
  );
}

/** The follow-up question applies only to the lesson's default run. */
function isDefaultRun({ spec, lesson }: OpenRun): boolean {
  const isDefault = spec.variant === lesson.variants[0]?.id && spec.seed === lesson.seed;
  return isDefault && spec.interventions.length === 0;
}

/** Follow-up question. The answer is rendered only on request. */
function FollowUp({ next }: { readonly next: NextQuestion }) {
  const [shown, setShown] = useState(false);
  const { ask, answer, change } = next;
  return (
    <p>
      <strong>
        <Prose text={ask} />
      </strong>{' '}
      {shown ? (
        <span role="status">
          <Prose text={answer} />{' '}
          {change && (
            <Button look="link" onClick={() => void intervene((before) => [...before, change])}>
              Move it
            </Button>
          )}
        </span>
      ) : (
        <Button look="link" onClick={() => setShown(true)}>
          Show the answer
        </Button>
      )}
    </p>
  );
}
