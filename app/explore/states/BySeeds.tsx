/** Sampling as an alternative to model checking. It covers the full lesson but proves nothing. */
import { grouped } from '../../../sim-core/base/numbers-in-words.ts';
import { footingLimits } from '../../../sim-core/run/footing.ts';
import type { RunSpec } from '../../../sim-core/run/spec.ts';
import controls from '../../style/controls.module.css';
import { labLink } from '../explored.ts';
import { Progress } from '../Finding.tsx';
import { answersOfSeeds, markObservations, runsOf } from './answers.ts';
import { answerLookedAt, AnswerView, statusOf, type Subject } from './AnswerView.tsx';
import { Threads } from './Shape.tsx';
import { SEEDS, useTallies } from './use-tallies.ts';

export interface BySeedsProps {
  readonly spec: RunSpec;
  readonly subject: Subject;
  readonly onStop: () => void;
}

export function BySeeds({ spec, subject, onStop }: BySeedsProps) {
  const { tallies, isRunning, trouble, stop } = useTallies(spec);
  const answers = markObservations(answersOfSeeds(tallies), subject.observations);
  const first = answerLookedAt(subject, answers);
  const limits = first?.is === 'never' ? `${footingLimits(first.footing)} ` : '';
  return (
    <>
      {isRunning && (
        <Progress
          label={`${grouped(runsOf(tallies))} of ${grouped(SEEDS)} runs`}
          fraction={runsOf(tallies) / SEEDS}
          onStop={() => {
            stop();
            onStop();
          }}
        />
      )}
      <p role="status" className={controls['hidden']}>
        {isRunning ? '' : statusOf(subject, answers)}
      </p>
      {trouble !== null && <p role="alert">{trouble}</p>}
      <AnswerView
        subject={subject}
        answers={answers}
        isRunning={isRunning}
        shape={<Threads />}
        caption={`${limits}These runs use the full lesson and its own faults.`}
        renderLink={({ claim, seed }) =>
          seed !== null && <a href={labLink({ ...spec, seed }, { claim })}>{`Open seed ${seed}`}</a>
        }
      />
    </>
  );
}
