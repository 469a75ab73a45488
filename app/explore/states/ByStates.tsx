/** Progress and results of a state-space search. */
import { useState } from 'react';
import { count } from '../../../sim-core/base/numbers-in-words.ts';
import { MISSED_BY_SEARCH, type SearchReport } from '../../../sim-core/explore/states/report.ts';
import { budgetWords } from '../../../sim-core/run/budgets.ts';
import { footingLimits } from '../../../sim-core/run/footing.ts';
import controls from '../../style/controls.module.css';
import type { Configuration, SearchAsk, ShortRun } from '../../worker/search-messages.ts';
import { Progress } from '../Finding.tsx';
import { ShortRunView } from '../shortest/ShortRunView.tsx';
import { useSearch } from '../shortest/use-search.ts';
import { answersOfStates, endWords, footingOf, grantedWords } from './answers.ts';
import { markObservations, progressWords, provisoWords } from './answers.ts';
import { answerLookedAt, AnswerView, statusOf, type Subject } from './AnswerView.tsx';
import { Shape } from './Shape.tsx';
import styles from './states.module.css';

export interface ByStatesProps {
  readonly search: SearchAsk<'states'>;
  readonly configuration: Configuration;
  readonly subject: Subject;
  readonly onStop: () => void;
  readonly onSeeds: () => void;
}

export function ByStates({ search, configuration, subject, onStop, onSeeds }: ByStatesProps) {
  const { found, is, trouble, stop } = useSearch<'states'>(search);
  const { report, milliseconds = 0, violations = [] } = found;
  const [chosen, choose] = useState<string | null>(null);
  const answers = markObservations(report ? answersOfStates(report) : [], subject.observations);
  const first = answerLookedAt(subject, answers);
  const claim = chosen ?? (first?.is === 'violated' ? first.claim : null);
  const shown = violations.find((one) => one.claim === claim);
  const isRunning = is === 'running';
  return (
    <>
      {isRunning && (
        <Progress
          label={report ? progressWords(report, milliseconds) : 'Starting the search.'}
          fraction={report?.expected ? Math.min(1, report.states / report.expected) : null}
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
      {report && (
        <AnswerView
          subject={subject}
          answers={answers}
          isRunning={isRunning}
          shape={<Shape report={report} answer={first} isGrowing={isRunning} />}
          caption={captionOf(report, configuration)}
          renderLink={(answer) => (
            <button
              type="button"
              className={controls['link']}
              aria-pressed={answer.claim === claim}
              onClick={() => choose(answer.claim)}
            >
              Minimal counterexample
            </button>
          )}
        />
      )}
      {report && !isRunning && <End report={report} onSeeds={onSeeds} />}
      {report && shown && <Violation short={shown} report={report} configuration={configuration} />}
    </>
  );
}

const BESIDES = ', plus the scripted faults';

/** Explains why the search ended, and offers sampling, which goes deeper and includes time. */
function End({ report, onSeeds }: { readonly report: SearchReport; readonly onSeeds: () => void }) {
  const { reach, findings } = report;
  const isCut = reach !== 'all' && reach !== 'violation';
  const words = endWords(report);
  if (!isCut && findings.every(({ outcome }) => outcome !== 'not judged')) {
    return words === '' ? null : <p className={styles['end']}>{words}</p>;
  }
  return (
    <p className={styles['end']}>
      {`${words} Sampling ${isCut ? 'goes deeper' : 'checks every claim'} but proves less. `}
      <button type="button" className={controls['link']} onClick={onSeeds}>
        Sample seeds
      </button>
    </p>
  );
}

function captionOf(report: SearchReport, configuration: Configuration): string {
  const besides = [...grantedWords(configuration), ...provisoWords(report)];
  return [footingLimits(footingOf(report)), ...besides].join(' ');
}

interface ViolationProps extends Pick<ByStatesProps, 'configuration'> {
  readonly short: ShortRun;
  readonly report: SearchReport;
}

/**
 * The full lesson may have a shorter counterexample: it has other nodes, and its runs need not
 * terminate.
 */
function Violation({ short, report, configuration }: ViolationProps) {
  const finding = report.findings.find(({ claim }) => claim === short.claim);
  if (finding?.outcome === 'violated' && finding.missedBySearch) {
    return <ShortRunView short={short} caption={MISSED_BY_SEARCH} />;
  }
  const of = configuration.isSmallest ? ' in the minimal model' : '';
  const ends = finding?.outcome === 'violated' && finding.atRest ? ' among terminating runs' : '';
  const budgets = `${budgetWords(report.budgets)}${configuration.hasScript ? BESIDES : ''}`;
  const caption = (
    <>
      <strong>{`Minimal counterexample${of}${ends}: ${count(short.steps.length, 'step')}.`}</strong>
      {` No shorter run exists within these budgets: ${budgets}.`}
    </>
  );
  return <ShortRunView short={short} caption={caption} />;
}
