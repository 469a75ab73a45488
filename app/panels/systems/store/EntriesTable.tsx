/** Entries table. Each row shows an entry's value, version, node and replicas. */
import type { OpenRecording } from '../../../model/run/open-run.ts';
import { formatData } from '../../../model/text/format-data.ts';
import { Changed } from '../shared/Changed.tsx';
import type { EntryRow, ReplicaCell } from './entries.ts';
import type { CommitFact } from '../../../model/trace-index/store-facts.ts';
import { Strip, type VersionMark } from '../shared/Strip.tsx';
import { EventLink } from '../shared/EventLink.tsx';
import styles from '../shared/stores.module.css';

export interface EntriesTableProps {
  readonly run: OpenRecording;
  readonly entries: readonly EntryRow[];
}

export function EntriesTable({ run, entries }: EntriesTableProps) {
  const hasReplicas = entries.some(({ replicas }) => replicas.length > 0);
  return (
    <section className={styles['part']} aria-label="Entries">
      <table className={styles['table']} aria-label="Entries of the store">
        <thead>
          <tr>
            <th scope="col">Entry</th>
            <th scope="col">Value</th>
            <th scope="col">Version</th>
            <th scope="col">Stored on</th>
            {hasReplicas && <th scope="col">Replicas</th>}
            <th scope="col">Writes</th>
          </tr>
        </thead>
        <tbody>
          {entries.map((entry) => (
            <tr key={`${entry.alias} ${entry.node}`}>
              <th scope="row">
                <code>{entry.alias}</code>
              </th>
              <td>
                <Changed is={entry.changed}>
                  <Content entry={entry} />
                </Changed>
              </td>
              <td>
                <EventLink run={run} event={entry.written} title="Go to the write">
                  {entry.version}
                </EventLink>
              </td>
              <td>
                {entry.node || 'no node'}{' '}
                <b className={styles['behind']}>{describeStatus(entry)}</b>
              </td>
              {hasReplicas && <td>{entry.replicas.map(Replica)}</td>}
              <td>
                <Strip
                  run={run}
                  versions={entry.writes.map((write) => toVersionMark(write, entry))}
                />
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {entries.length === 0 && <p className={styles['empty']}>There are no entries yet.</p>}
    </section>
  );
}

function Content({ entry: { content, node } }: { readonly entry: EntryRow }) {
  if (content === '') return <i>empty</i>;
  if (content !== null) return <>{formatData(content)}</>;
  return node === '' ? <b className={styles['bad']}>lost</b> : <i>removed</i>;
}

function describeStatus({ isDown, strayFrom }: EntryRow): string {
  if (isDown) return 'down';
  return strayFrom === null ? '' : `belongs to ${strayFrom || 'no node'}`;
}

function toVersionMark(
  { version, value, event, client }: CommitFact,
  { written }: EntryRow,
): VersionMark {
  // `client` is empty if one node made the write for another node, without a client request.
  const note = client === '' ? '' : `by ${client}`;
  const became = event === written ? 'held' : 'replaced';
  return {
    version,
    value,
    event,
    outcome: became,
    words: `written ${note}`.trim(),
    symbol: '',
    note,
  };
}

function Replica({ node, version, isOld, changed }: ReplicaCell) {
  return (
    <span key={node} className={styles['replica']}>
      {node}: <Changed is={changed}>{version}</Changed>
      {isOld && <b className={styles['behind']}> stale</b>}
    </span>
  );
}
