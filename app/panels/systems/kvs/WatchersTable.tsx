/**
 * Watchers table. Each row shows every commit to the watched key, and whether the watcher was
 * notified.
 */
import type { OpenRecording } from '../../../model/run/open-run.ts';
import type { WatchOutcome, WatchedCommit, WatcherRow } from './watchers.ts';
import { Strip, type VersionMark } from '../shared/Strip.tsx';
import { EventLink } from '../shared/EventLink.tsx';
import styles from '../shared/stores.module.css';
import { nameError } from '../../../../sim-core/trace/words/errors.ts';

export interface WatchersTableProps {
  readonly run: OpenRecording;
  readonly watchers: readonly WatcherRow[];
}

export function WatchersTable({ run, watchers }: WatchersTableProps) {
  const became = new Set(watchers.flatMap(({ marks }) => marks.map((mark) => mark.outcome)));
  return (
    <section className={styles['part']} aria-label="Watchers">
      <table className={styles['table']} aria-label="Notifications to watchers">
        <thead>
          <tr>
            <th scope="col">Watcher</th>
            <th scope="col">Versions committed to its key</th>
          </tr>
        </thead>
        <tbody>
          {watchers.map((watcher) => (
            <tr key={watcher.opened}>
              <th scope="row">
                <EventLink run={run} event={watcher.opened} title="Go to the start of the watch">
                  {watcher.name}
                </EventLink>{' '}
                <code>{watcher.key}</code>{' '}
                <small className={styles['flags']}>{watcher.flags.join(' ')}</small>
              </th>
              <td>
                <Strip run={run} versions={watcher.marks.map(toVersionMark)} />
                <Notes run={run} watcher={watcher} />
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {watchers.length === 0 && <p className={styles['empty']}>There are no watchers yet.</p>}
      <Legend became={became} />
    </section>
  );
}

/** Symbol and description of each outcome, in legend order. */
const MEANINGS: Readonly<Record<WatchOutcome, readonly [sign: string, words: string]>> = {
  told: ['', 'notified'],
  'told twice': ['×2', 'notified twice'],
  'told late': ['↓', 'notified out of order'],
  'left out': ['✕', 'skipped'],
  'not yet': ['…', 'not notified yet'],
  merged: ['⤳', 'overwritten in the same version'],
  same: ['=', 'value unchanged'],
  'not named': ['↑', 'the commit named a parent directory'],
  before: ['‹', 'before the watch started'],
  over: ['›', 'after the watch ended'],
};

function toVersionMark(mark: WatchedCommit): VersionMark {
  const [sign, words] = MEANINGS[mark.outcome];
  return { ...mark, symbol: sign, words, note: '' };
}

/** Shows a watcher's lag, how it ended, and the checkers' messages for violated guarantees. */
function Notes({ run, watcher }: { readonly run: OpenRecording; readonly watcher: WatcherRow }) {
  const { behind, isOver, ended, broken } = watcher;
  // ENODATA marks the normal end of a stream, as after a cancellation.
  const error = watcher.error === 'ENODATA' ? '' : watcher.error;
  return (
    <>
      {behind > 0 && <b className={styles['behind']}>{behind} behind</b>}
      {isOver && (
        <b className={error === '' ? styles['over'] : styles['bad']}>
          <EventLink run={run} event={ended} title="Go to the end of the watch">
            ended{error === '' ? '' : `: ${nameError(error)}`}
          </EventLink>
        </b>
      )}
      {broken.map(({ guarantee, sentence, event }) => (
        <p key={`${event} ${guarantee}`} className={styles['broken']}>
          <b className={styles['bad']}>not {guarantee}</b>{' '}
          <EventLink run={run} event={event} title="Go to the violation">
            {sentence}
          </EventLink>
        </p>
      ))}
    </>
  );
}

/** Legend for the borders and symbols that are in use. */
function Legend({ became }: { readonly became: ReadonlySet<WatchOutcome> }) {
  const shown = (Object.keys(MEANINGS) as WatchOutcome[]).filter((one) => became.has(one));
  if (shown.length === 0) return null;
  return (
    <ul className={styles['key']} aria-hidden>
      {shown.map((one) => (
        <li key={one}>
          <span className={styles['version']} data-became={one}>
            {MEANINGS[one][0]}
          </span>{' '}
          {MEANINGS[one][1]}
        </li>
      ))}
    </ul>
  );
}
