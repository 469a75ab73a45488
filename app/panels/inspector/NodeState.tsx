/**
 * Node state after an event has been fully handled. Shows each part's state and context with the
 * changes marked, and the pending timers.
 */
import { useMemo } from 'react';
import type { Micros } from '../../../sim-core/base/time.ts';
import type { NodeMoment } from '../../../sim-core/trace/moment.ts';
import type { TimerSpan } from '../../../sim-core/trace/spans.ts';
import { findTimedActor } from '../../../sim-core/trace/user-events.ts';
import { describeScript } from '../../../sim-core/trace/words/user-script.ts';
import type { OpenRecording } from '../../model/run/open-run.ts';
import { findInputRange, partsAfter, type PartView } from '../../model/trace-index/changes.ts';
import { listChildViews } from './machine/child-machines.ts';
import { Tree, type TreeProps } from './context/Tree.tsx';
import {
  getFormatter,
  formatShortTime,
  formatTimerName,
  joinUnits,
} from '../../model/text/format-data.ts';
import { getTimerLength } from '../../model/shapes/timers.ts';
import styles from './inspector.module.css';
import controls from '../../ui/style/controls.module.css';

export interface NodeStateProps {
  readonly run: OpenRecording;
  readonly event: number;
}

export function NodeState({ run, event }: NodeStateProps) {
  const { trace } = run;
  const lane = trace.lane(event);
  const parts = useMemo(
    () => [...partsAfter(trace, event), ...listChildViews(trace, event)],
    [trace, event],
  );
  const { last } = findInputRange(trace, event);
  const moment = run.momentAt(last);
  const timers = moment.timers.filter((timer) => timer.lane === lane);
  const script = describeScript(trace.stateAt(lane, last)?.parts[0]?.runtime);
  const status = describeStatus(moment.nodes[lane]);
  return (
    <>
      {status !== '' && <p className={styles['fine']}>{status}</p>}
      {parts.map((part, place) => (
        <PartState key={`${place} ${part.name}`} part={part} format={getFormatter(trace)} />
      ))}
      {script !== '' && <p className={styles['fine']}>{`It is ${script}.`}</p>}
      {timers.length > 0 && (
        <ul className={styles['timers']} aria-label="Pending timers">
          {timers.map((timer) => (
            <li key={timer.set}>{joinUnits(describeTimer(run, timer, trace.at(last)))}</li>
          ))}
        </ul>
      )}
    </>
  );
}

/** Describes a node that is down or paused. Returns '' for a running node. */
function describeStatus(node: NodeMoment | undefined): string {
  if (node?.down) return 'The node is down. Only the state on its disk survives.';
  return node?.paused
    ? 'The node is paused and cannot detect it. Incoming messages are queued.'
    : '';
}

interface PartStateProps extends Pick<TreeProps, 'format'> {
  readonly part: PartView;
}

function PartState({ part: { name, value, was, fields }, format }: PartStateProps) {
  return (
    <>
      <h4 className={styles['part']}>
        <code>{name}</code>
        <span className={styles['states']} data-changed={was !== '' || undefined}>
          {was !== '' && (
            <>
              <del>{was}</del> <span aria-hidden="true">→</span>
              <span className={controls['hidden']}> is now</span>{' '}
            </>
          )}
          {value}
        </span>
      </h4>
      {fields.branches.length > 0 && (
        <Tree label={`Context of ${name}`} root={fields} format={format} />
      )}
    </>
  );
}

function describeTimer({ trace }: OpenRecording, { set, name }: TimerSpan, now: Micros): string {
  const length = getTimerLength(trace, set);
  const { node, type, peerPart } = trace.event(set);
  const actor = findTimedActor(node, type, peerPart);
  const timer =
    actor === null
      ? `timer ${formatTimerName(name, trace.data.guide?.words)}`
      : `result of ${actor}`;
  if (length === null) return `${timer}, set at ${formatShortTime(trace.at(set))}`;
  const due = trace.at(set) + length;
  // With clock drift, the timer fires slightly before or after this time.
  const left = now < due ? `, in ${formatShortTime((due - now) as Micros)}` : '';
  return `${timer}, due at ${formatShortTime(due as Micros)}${left}`;
}
