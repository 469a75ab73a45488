/**
 * Register table panel. A register table queues messages until an event's condition is met, then
 * calls the event's handler. The panel shows each condition as a tree, with the messages queued at
 * its leaves (units). It labels each message with its sender, which the table itself ignores.
 */
import { useMemo } from 'react';
import { formatTimes } from '../../../../sim-core/base/text/format.ts';
import type { StateTableSpec } from '../../../../sim-core/trace/guide.ts';
import type { OpenRecording } from '../../../model/run/open-run.ts';
import { jumpTo } from '../../../session/navigate.ts';
import { findInputRange } from '../../../model/trace-index/changes.ts';
import { ConditionField } from './ConditionField.tsx';
import { computeTables, type EventView, type TableView } from './conditions-at.ts';
import type { ConditionView, UnitView } from './conditions-at.ts';
import { describeCap, summarizeTable } from './conditions-text.ts';
import { Tokens, type Senders } from './Tokens.tsx';
import beside from '../../../ui/style/beside.module.css';
import styles from './conditions.module.css';

export interface ConditionsPanelProps {
  readonly run: OpenRecording;
  /** The event at the playhead, or -1 before the first. */
  readonly event: number;
  readonly table: Extract<StateTableSpec, { shape: 'conditions' }>;
}

export function ConditionsPanel({ run, event, table }: ConditionsPanelProps) {
  const { trace } = run;
  const { part, title, nouns } = table;
  const until = findInputRange(trace, event).last;
  const [now] = useMemo(() => computeTables(run, until, part), [run, until, part]);
  if (!now) return <p className={styles['none']}>There is no table yet.</p>;
  const senders: Senders = { trace, names: Object.values(now.table.peers).flat() };
  return (
    <section className={beside['panel']} aria-label={title}>
      <h2>{summarizeTable(now, nouns)}</h2>
      <div className={`${beside['picture']} ${styles['events']}`} data-many={isMany(now)}>
        {now.events.map((one) => (
          <Event key={one.name} now={now} event={one} senders={senders} />
        ))}
      </div>
      <div className={`${beside['told']} ${styles['told']}`}>
        {now.unwanted.length > 0 && (
          <div className={styles['unwanted']}>
            <p>No condition matches</p>
            <Tokens senders={senders} pushed={now.unwanted} max={6} withTags />
          </div>
        )}
        <ConditionField run={run} now={now} />
      </div>
    </section>
  );
}

function isMany({ events }: TableView): true | undefined {
  return events.length > 1 || undefined;
}

interface EventProps {
  readonly now: TableView;
  readonly event: EventView;
  readonly senders: Senders;
}

function Event({ now, event: { name, text, tree, fires }, senders }: EventProps) {
  const calls = now.batches.filter(({ handler }) => handler === name);
  const last = calls.at(-1);
  return (
    <section className={styles['event']} aria-label={name} data-fires={fires || undefined}>
      <h3>
        <code>{name}</code>
        {last && (
          <button type="button" {...jumpTo(senders.trace, last.event)}>
            {fires ? 'called with these' : `called ${formatTimes(calls.length)}`}
          </button>
        )}
      </h3>
      {tree ? <Tree tree={tree} senders={senders} /> : <code>{text}</code>}
    </section>
  );
}

interface TreeProps {
  readonly tree: ConditionView;
  readonly senders: Senders;
}

function Tree({ tree, senders }: TreeProps) {
  if ('unit' in tree) return <Unit unit={tree} senders={senders} />;
  return (
    <div className={styles['group']}>
      <b>{tree.operation}</b>
      <ul>
        {tree.parts.map((part, place) => (
          <li key={place}>
            <Tree tree={part} senders={senders} />
          </li>
        ))}
      </ul>
    </div>
  );
}

/** Maximum number of empty slots to draw. */
const MAX_EMPTY_SLOTS = 4;

function Unit({ unit: one, senders }: { readonly unit: UnitView; readonly senders: Senders }) {
  const { unit, need, there, taken, waiting } = one;
  const free = Math.min(MAX_EMPTY_SLOTS, Math.max(0, (need ?? 1) - there));
  const note = describeCap(one);
  return (
    <div className={styles['unit']} role="group" aria-label={unit}>
      <p>
        <code>{unit}</code>
        {need === null ? (
          <span data-fails>fails</span>
        ) : (
          <span data-met={there >= need || undefined}>
            {there} of {need}
          </span>
        )}
      </p>
      {taken.length > 0 && <Tokens senders={senders} pushed={taken} isTaken />}
      {(waiting.length > 0 || free > 0) && (
        <Tokens senders={senders} pushed={waiting} free={taken.length > 0 ? 0 : free} />
      )}
      {note !== '' && <small>{note}</small>}
    </div>
  );
}
