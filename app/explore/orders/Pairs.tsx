/** List of the decisive pairs. Each links to a comparison of both runs. */
import { count, grouped } from '../../../sim-core/base/numbers-in-words.ts';
import type { Races } from '../../../sim-core/explore/races.ts';
import { player } from '../../session/player.ts';
import controls from '../../style/controls.module.css';
import { nameWords } from '../../words/claim-words.ts';
import { lengthWords } from '../../words/wording.ts';
import page from '../explore.module.css';
import { verdictsOf, type Explored } from '../explored.ts';
import { Progress } from '../Finding.tsx';
import { unturnedWords, type Deciding } from './deciding.ts';
import styles from './orders.module.css';
import type { Reported } from './use-report.ts';

export interface PairsProps extends Explored {
  readonly races: Reported<Races>;
  readonly deciding: readonly Deciding[];
  /** Scrolls the diagram to these events. */
  readonly onShow: (events: readonly number[]) => void;
}

/** Limit on the list. Opening one run explains more than another hundred lines. */
const MOST_LISTED = 100;

export function Pairs(props: PairsProps) {
  const { races, deciding } = props;
  const { report, trouble } = races;
  const lettered = deciding.filter(({ letter }) => letter !== null);
  const others = deciding.filter(({ letter }) => letter === null);
  const unturned = report && unturnedWords(report);
  return (
    <div className={styles['told']}>
      <h3 className={controls['heading']}>Swapped deliveries</h3>
      {trouble && <p role="alert">{trouble}</p>}
      {lettered.length > 0 && <List {...props} deciding={lettered} />}
      {others.length > 0 && (
        <details>
          <summary>{`${grouped(others.length)} more (diamonds without a letter)`}</summary>
          <List {...props} deciding={others.slice(0, MOST_LISTED)} />
          {others.length > MOST_LISTED && <p>{`Showing the first ${MOST_LISTED}.`}</p>}
        </details>
      )}
      {report?.isOver && deciding.length === 0 && <p>{noneWords(report)}</p>}
      <Going races={races} />
      {report && <OtherClaims {...props} report={report} />}
      {unturned && <p className={page['note']}>{unturned}</p>}
    </div>
  );
}

function noneWords({ races, tried }: Races): string {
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
                {`At ${lengthWords(trace.at(first))}`}
              </button>
              {`, ${lengthWords(trace.at(second) - trace.at(first))} apart. ${note}`}
            </p>
          </div>
        </li>
      ))}
    </ul>
  );
}

function Going({ races }: Pick<PairsProps, 'races'>) {
  const { report, isRunning, trouble } = races;
  if (isRunning) {
    const words = report ? `${grouped(report.tried)} of ${grouped(report.races)} pairs` : 'Pairs';
    const share = report ? report.tried / Math.max(1, report.races) : 0;
    return <Progress label={words} fraction={share} onStop={races.stop} />;
  }
  if (trouble || (report && report.tried === report.races)) return null;
  return (
    <p>
      <button type="button" className={controls['button']} onClick={() => races.begin(Infinity)}>
        {report ? `Test all ${grouped(report.races)} pairs` : 'Test the pairs'}
      </button>
    </p>
  );
}

function OtherClaims({ run, verdict, report }: Explored & { readonly report: Races }) {
  const others = verdictsOf(run).flatMap((one) => {
    const { length } = report.decisive.filter(({ changed }) => {
      return changed.some(({ claim }) => claim === one.claim);
    });
    return length > 0 && one.claim !== verdict.claim ? [{ one, length }] : [];
  });
  return others.map(({ one, length }) => (
    <p key={one.claim} className={page['note']}>
      {`${count(length, 'pair')} ${length === 1 ? 'changes' : 'change'} the verdict of another ` +
        'claim: '}
      <button
        type="button"
        className={controls['link']}
        onClick={() => player.setState({ claim: one.claim, order: 0 })}
      >
        {nameWords(one)}
      </button>
    </p>
  ));
}
