/**
 * States panel. Shows a state machine with the items in each state, and the workers' slots, at the
 * playhead.
 */
import { useMemo, type CSSProperties } from 'react';
import type { StatesKept } from '../../../../sim-core/trace/guide.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import { timeWords } from '../../../../sim-core/base/time.ts';
import type { OpenRecording } from '../../../run/open-run.ts';
import { jumpTo } from '../../../session/navigate.ts';
import { handlingOf } from '../../../survey/changes.ts';
import { lengthWords } from '../../../words/wording.ts';
import { boxesOf, linesOf, TALL, WIDE, type Box } from './lay-out.ts';
import { statesAt, type Slots, type StatesNow, type ThingNow } from './states-at.ts';
import { findingOf, slotsWords } from './states-words.ts';
import beside from '../../../style/beside.module.css';
import styles from './states.module.css';

export interface StatesPanelProps {
  readonly run: OpenRecording;
  /** The event at the playhead, or -1 before the first. */
  readonly event: number;
  readonly kept: StatesKept;
}

export function StatesPanel({ run, event, kept }: StatesPanelProps) {
  const { trace } = run;
  const until = event < 0 ? event : handlingOf(trace, event).last;
  const now = useMemo(() => statesAt(run, until, kept), [run, until, kept]);
  return (
    <section className={beside['panel']} aria-label={kept.title}>
      <h2>{findingOf(now, kept)}</h2>
      <Machine trace={trace} kept={kept} now={now} />
      <div className={`${beside['told']} ${styles['told']}`}>
        <div className={styles['rooms']}>
          {now.slots.map((slots) => (
            <SlotRow key={`${slots.node} ${slots.title}`} slots={slots} />
          ))}
        </div>
        <p className={styles['worked']}>
          {kept.works.title}: <b>{lengthWords(now.worked)}</b>
        </p>
        {now.things.length > 0 && <Movers trace={trace} kept={kept} things={now.things} />}
      </div>
    </section>
  );
}

interface MachineProps {
  readonly trace: Trace;
  readonly kept: StatesKept;
  readonly now: StatesNow;
}

function Machine({ trace, kept, now: { things } }: MachineProps) {
  return (
    <div className={`${beside['picture']} ${styles['picture']}`}>
      <svg viewBox={`0 0 ${WIDE} ${TALL}`} aria-hidden>
        <defs>
          <marker
            id="moves"
            viewBox="0 0 8 8"
            refX="5"
            refY="4"
            markerWidth="6"
            markerHeight="6"
            orient="auto"
          >
            <path className={styles['tip']} d="M0 0L8 4L0 8z" />
          </marker>
        </defs>
        {linesOf(kept).map((line) => (
          <path key={line} className={styles['move']} d={line} markerEnd="url(#moves)" />
        ))}
      </svg>
      {boxesOf(kept).map((box) => (
        <State
          key={box.state}
          trace={trace}
          box={box}
          things={things.filter(({ state }) => state === box.state)}
        />
      ))}
    </div>
  );
}

/** Maximum number of items that fit in a box. */
const MOST = 5;

interface StateProps {
  readonly trace: Trace;
  readonly box: Box;
  readonly things: readonly ThingNow[];
}

function State({ trace, box, things }: StateProps) {
  const shown = things.length > MOST ? things.slice(0, MOST - 1) : things;
  return (
    <div
      className={styles['state']}
      style={placeOf(box)}
      data-taken={things.length > 0 || undefined}
    >
      <b>{box.state}</b>
      <span>
        {shown.map(({ name, by, event }) => (
          <button
            key={name}
            type="button"
            title={`${name}: ${box.state}, set by ${by}`}
            {...jumpTo(trace, event)}
          >
            {name}
          </button>
        ))}
        {shown.length < things.length && ` +${things.length - shown.length}`}
      </span>
    </div>
  );
}

function SlotRow({ slots }: { readonly slots: Slots }) {
  const { node, title, size, taken } = slots;
  const free = Math.max(0, size - taken.length);
  return (
    <div className={styles['slots']} role="group" aria-label={`${title} of ${node}`}>
      <p>
        {title} of {node}: <b>{slotsWords(slots)}</b>
      </p>
      <ul>
        {taken.map(({ name, waits }, place) => (
          <li key={place} data-waits={waits || undefined}>
            {name}
            {waits && ' (waiting)'}
          </li>
        ))}
        {Array.from({ length: free }, (_, place) => (
          <li key={`free ${place}`} data-free>
            free
          </li>
        ))}
      </ul>
    </div>
  );
}

interface MoversProps {
  readonly trace: Trace;
  readonly kept: StatesKept;
  readonly things: readonly ThingNow[];
}

/** Table of each item's last state change. */
function Movers({ trace, kept, things }: MoversProps) {
  const [one, many] = kept.things;
  return (
    <table className={styles['movers']} aria-label={`States of ${many}`}>
      <thead>
        <tr>
          <th scope="col">{one}</th>
          <th scope="col">state</th>
          <th scope="col">set by</th>
          <th scope="col">at</th>
        </tr>
      </thead>
      <tbody>
        {things.map(({ name, state, by, event, at }) => (
          <tr key={name}>
            <th scope="row">{name}</th>
            <td>{state}</td>
            <td>{by}</td>
            <td>
              <button type="button" {...jumpTo(trace, event)}>
                {timeWords(at)}
              </button>
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** Uses percentages, because the diagram scales to the available space. */
function placeOf({ x, y, width, height }: Box): CSSProperties {
  const [left, top] = [`${(100 * x) / WIDE}%`, `${(100 * y) / TALL}%`];
  return { left, top, width: `${(100 * width) / WIDE}%`, height: `${(100 * height) / TALL}%` };
}
