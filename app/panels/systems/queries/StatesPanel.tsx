/**
 * States panel. Shows a state machine with the items in each state, and the workers' slots, at the
 * playhead.
 */
import { useMemo, type CSSProperties } from 'react';
import type { StatesTableSpec } from '../../../../sim-core/trace/guide.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import { formatRoundedTime, formatTime } from '../../../../sim-core/base/time.ts';
import type { OpenRecording } from '../../../model/run/open-run.ts';
import { jumpTo } from '../../../session/navigate.ts';
import { findInputRange } from '../../../model/trace-index/changes.ts';
import { layOutBoxes, layOutLines, HEIGHT, WIDTH, type Box } from './layout.ts';
import { computeStates, type Slots, type StatesView, type ItemView } from './states-at.ts';
import { summarizeStates, formatSlots } from './states-text.ts';
import beside from '../../../ui/style/beside.module.css';
import styles from './states.module.css';

export interface StatesPanelProps {
  readonly run: OpenRecording;
  /** The event at the playhead, or -1 before the first. */
  readonly event: number;
  readonly table: StatesTableSpec;
}

export function StatesPanel({ run, event, table }: StatesPanelProps) {
  const { trace } = run;
  const until = findInputRange(trace, event).last;
  const now = useMemo(() => computeStates(run, until, table), [run, until, table]);
  return (
    <section className={beside['panel']} aria-label={table.title}>
      <h2>{summarizeStates(now, table)}</h2>
      <Machine trace={trace} table={table} now={now} />
      <div className={`${beside['told']} ${styles['told']}`}>
        <div className={styles['rooms']}>
          {now.slots.map((slots) => (
            <SlotRow key={`${slots.node} ${slots.title}`} slots={slots} />
          ))}
        </div>
        <p>
          {table.works.title}: <b>{formatRoundedTime(now.worked)}</b>
        </p>
        {now.things.length > 0 && <ItemTable trace={trace} table={table} things={now.things} />}
      </div>
    </section>
  );
}

interface MachineProps {
  readonly trace: Trace;
  readonly table: StatesTableSpec;
  readonly now: StatesView;
}

function Machine({ trace, table, now: { things } }: MachineProps) {
  return (
    <div className={`${beside['picture']} ${styles['picture']}`}>
      <svg viewBox={`0 0 ${WIDTH} ${HEIGHT}`} aria-hidden>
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
        {layOutLines(table).map((line) => (
          <path key={line} className={styles['move']} d={line} markerEnd="url(#moves)" />
        ))}
      </svg>
      {layOutBoxes(table).map((box) => (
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
const MAX_ITEMS = 5;

interface StateProps {
  readonly trace: Trace;
  readonly box: Box;
  readonly things: readonly ItemView[];
}

function State({ trace, box, things }: StateProps) {
  const shown = things.length > MAX_ITEMS ? things.slice(0, MAX_ITEMS - 1) : things;
  return (
    <div
      className={styles['state']}
      style={toStyle(box)}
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
        {title} of {node}: <b>{formatSlots(slots)}</b>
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

interface ItemTableProps {
  readonly trace: Trace;
  readonly table: StatesTableSpec;
  readonly things: readonly ItemView[];
}

/** Table of each item's last state change. */
function ItemTable({ trace, table, things }: ItemTableProps) {
  const [one, many] = table.things;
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
                {formatTime(at)}
              </button>
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** Uses percentages, because the diagram scales to the available space. */
function toStyle({ x, y, width, height }: Box): CSSProperties {
  const left = `${(100 * x) / WIDTH}%`;
  const top = `${(100 * y) / HEIGHT}%`;
  return { left, top, width: `${(100 * width) / WIDTH}%`, height: `${(100 * height) / HEIGHT}%` };
}
