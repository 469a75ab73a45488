/** A search through states, while it goes on and when it is over. */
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
          words={report ? progressWords(report, milliseconds) : 'The search begins.'}
          share={report?.expected ? Math.min(1, report.states / report.expected) : null}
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
          wayTo={(answer) => (
            <button
              type="button"
              className={controls['link']}
              aria-pressed={answer.claim === claim}
              onClick={() => choose(answer.claim)}
            >
              Its shortest run
            </button>
          )}
        />
      )}
      {report && !isRunning && <End report={report} onSeeds={onSeeds} />}
      {report && shown && <Violation short={shown} report={report} configuration={configuration} />}
    </>
  );
}

const BESIDES = '; besides the faults of its script';

/** Seeds go where a search did not: further, and through time. */
function End({ report, onSeeds }: { readonly report: SearchReport; readonly onSeeds: () => void }) {
  const { reach, findings } = report;
  const isCut = reach !== 'all' && reach !== 'violation';
  const words = endWords(report);
  if (!isCut && findings.every(({ outcome }) => outcome !== 'not judged')) {
    return words === '' ? null : <p className={styles['end']}>{words}</p>;
  }
  return (
    <p className={styles['end']}>
      {`${words} Seeds ${isCut ? 'reach further' : 'judge every claim'}, and prove less. `}
      <button type="button" className={controls['link']} onClick={onSeeds}>
        Try seeds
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

/** Another run of the lesson may be shorter: it has other nodes, and need not come to its end. */
function Violation({ short, report, configuration }: ViolationProps) {
  const finding = report.findings.find(({ claim }) => claim === short.claim);
  if (finding?.outcome === 'violated' && finding.missedBySearch) {
    return <ShortRunView short={short} caption={MISSED_BY_SEARCH} />;
  }
  const of = configuration.isSmallest ? ' of the smallest configuration' : '';
  const ends = finding?.outcome === 'violated' && finding.atRest ? ' that comes to its end' : '';
  const budgets = `${budgetWords(report.budgets)}${configuration.hasScript ? BESIDES : ''}`;
  const caption = (
    <>
      <strong>{`The shortest run${of}${ends}, ${count(short.steps.length, 'step')}.`}</strong>
      {` No shorter run exists within these budgets: ${budgets}.`}
    </>
  );
  return <ShortRunView short={short} caption={caption} />;
}
