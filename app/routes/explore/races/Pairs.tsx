/** List of the decisive pairs. Each links to a comparison of both runs. */
import { count, formatNumber } from '../../../../sim-core/base/text/format.ts';
import type { RaceReport } from '../../../../sim-core/reports/sample.ts';
import { player } from '../../../session/player.ts';
import controls from '../../../ui/style/controls.module.css';
import { formatClaimName } from '../../../model/text/claim-text.ts';
import { Button } from '../../../ui/controls/Button.tsx';
import page from '../explore.module.css';
import { getLessonVerdicts, type ExploreTarget } from '../target.ts';
import { Progress } from '../Finding.tsx';
import { describeUnswapped, type DecisivePair } from './decisive-pairs.ts';
import styles from './orders.module.css';
import type { ReportState } from './use-report.ts';
import { formatRoundedTime } from '../../../../sim-core/base/time.ts';

export interface PairsProps extends ExploreTarget {
  readonly races: ReportState<RaceReport>;
  readonly deciding: readonly DecisivePair[];
  /** Scrolls the diagram to these events. */
  readonly onShow: (events: readonly number[]) => void;
}

/** Maximum number of pairs to list. Opening one run explains more than a longer list would. */
const MAX_LISTED = 100;

export function Pairs(props: PairsProps) {
  const { races, deciding } = props;
  const { report, trouble } = races;
  const lettered = deciding.filter(({ letter }) => letter !== null);
  const others = deciding.filter(({ letter }) => letter === null);
  const unswapped = report && describeUnswapped(report);
  return (
    <div className={styles['told']}>
      <h3 className={controls['heading']}>Swapped deliveries</h3>
      {trouble && <p role="alert">{trouble}</p>}
      {lettered.length > 0 && <List {...props} deciding={lettered} />}
      {others.length > 0 && (
        <details>
          <summary>{`${formatNumber(others.length)} more (diamonds without a letter)`}</summary>
          <List {...props} deciding={others.slice(0, MAX_LISTED)} />
          {others.length > MAX_LISTED && <p>{`Showing the first ${MAX_LISTED}.`}</p>}
        </details>
      )}
      {report?.isOver && deciding.length === 0 && <p>{describeNoPairs(report)}</p>}
      <RaceProgress races={races} />
      {report && <OtherClaims {...props} report={report} />}
      {unswapped && <p className={page['note']}>{unswapped}</p>}
    </div>
  );
}

function describeNoPairs({ races, tried }: RaceReport): string {
  if (races === 0) return 'No message could have overtaken another at any node.';
  const which = tried < races ? 'tested pair' : 'single pair';
  return `No ${which} changes the verdict. Two swaps at once, a timer or a fault still might.`;
}

function List({ run: { trace }, deciding, onShow }: PairsProps) {
  return (
    <ul className={styles['list']}>
      {deciding.map(({ first, second, letter, swap, outcome, verdictSentence, note, link }) => (
        <li key={`${first} ${second}`}>
          <span className={styles['letter']} data-plain={letter === null || undefined}>
            {letter}
          </span>
          <div>
            <p>
              <a href={link} title="Compare both runs">
                {swap}
              </a>
              {', '}
              <strong>{`${outcome}.`}</strong>
              {` ${verdictSentence}`}
            </p>
            <p className={page['note']}>
              <button
                type="button"
                className={styles['when']}
                title="Show in the diagram"
                onClick={() => onShow([first, second])}
              >
                {`One arrived at ${formatRoundedTime(trace.at(first))}`}
              </button>
              {`, the other ${formatRoundedTime(trace.at(second) - trace.at(first))} later. `}
              {note}
            </p>
          </div>
        </li>
      ))}
    </ul>
  );
}

function RaceProgress({ races }: Pick<PairsProps, 'races'>) {
  const { report, isRunning, trouble } = races;
  if (isRunning) {
    const words = report
      ? `${formatNumber(report.tried)} of ${formatNumber(report.races)} pairs`
      : 'Pairs';
    const fraction = report ? report.tried / Math.max(1, report.races) : 0;
    return <Progress label={words} fraction={fraction} onStop={races.stop} />;
  }
  if (trouble || (report && report.tried === report.races)) return null;
  return (
    <p>
      <Button onClick={() => races.begin(Infinity)}>
        {report ? `Test all ${formatNumber(report.races)} pairs` : 'Test the pairs'}
      </Button>
    </p>
  );
}

function OtherClaims({ run, verdict, report }: ExploreTarget & { readonly report: RaceReport }) {
  const others = getLessonVerdicts(run).flatMap((one) => {
    const { length } = report.decisive.filter(({ changed }) => {
      return changed.some(({ claim }) => claim === one.claim);
    });
    return length > 0 && one.claim !== verdict.claim ? [{ one, length }] : [];
  });
  return others.map(({ one, length }) => (
    <p key={one.claim} className={page['note']}>
      {`${count(length, 'pair')} ${length === 1 ? 'changes' : 'change'} the verdict of another ` +
        'claim: '}
      <Button look="link" onClick={() => player.setState({ claim: one.claim, order: 0 })}>
        {formatClaimName(one)}
      </Button>
    </p>
  ));
}
