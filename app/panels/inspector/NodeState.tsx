/**
 * Node state after an event has been fully handled. Shows each part's state and context with the
 * changes marked, and the pending timers.
 */
import { useMemo } from 'react';
import type { Micros } from '../../../sim-core/base/time.ts';
import type { NodeMoment } from '../../../sim-core/trace/moment.ts';
import type { TimerSpan } from '../../../sim-core/trace/spans.ts';
import type { OpenRecording } from '../../run/open-run.ts';
import { handlingOf, partsAfter, type PartView } from '../../survey/changes.ts';
import { Tree } from './context/Tree.tsx';
import { fieldsOf, shortTime, timerName, unbroken } from '../../words/words.ts';
import styles from './inspector.module.css';
import controls from '../../style/controls.module.css';

export interface NodeStateProps {
  readonly run: OpenRecording;
  readonly event: number;
}

export function NodeState({ run, event }: NodeStateProps) {
  const { trace } = run;
  const lane = trace.lane(event);
  const parts = useMemo(() => partsAfter(trace, event), [trace, event]);
  const { last } = handlingOf(trace, event);
  const moment = run.momentAt(last);
  const timers = moment.timers.filter((timer) => timer.lane === lane);
  const standing = standingWords(moment.nodes[lane]);
  return (
    <>
      {standing !== '' && <p className={styles['fine']}>{standing}</p>}
      {parts.map((part) => (
        <PartOf key={part.name} part={part} />
      ))}
      {timers.length > 0 && (
        <ul className={styles['timers']} aria-label="Pending timers">
          {timers.map((timer) => (
            <li key={timer.set}>{unbroken(timerWords(run, timer, trace.at(last)))}</li>
          ))}
        </ul>
      )}
    </>
  );
}

/** Describes a node that is down or paused. Returns '' for a running node. */
function standingWords(node: NodeMoment | undefined): string {
  if (node?.down) return 'The node is down. Only the state on its disk survives.';
  return node?.paused
    ? 'The node is paused and cannot detect it. Incoming messages are queued.'
    : '';
}

function PartOf({ part: { name, value, was, fields } }: { readonly part: PartView }) {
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
      {fields.branches.length > 0 && <Tree label={`Context of ${name}`} root={fields} />}
    </>
  );
}

function timerWords({ trace }: OpenRecording, { set, name }: TimerSpan, now: Micros): string {
  const { length } = fieldsOf(trace.event(set).data);
  const timer = `timer ${timerName(name, trace.data.guide?.words)}`;
  if (typeof length !== 'number') return `${timer}, set at ${shortTime(trace.at(set))}`;
  const due = trace.at(set) + length;
  // With clock drift, the timer fires slightly before or after this time.
  const left = now < due ? `, in ${shortTime((due - now) as Micros)}` : '';
  return `${timer}, due at ${shortTime(due as Micros)}${left}`;
}
