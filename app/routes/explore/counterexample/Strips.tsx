/** Overview of a whole run: one strip per node and one tick per event, some of them highlighted. */
import { useMemo, useRef } from 'react';
import { formatTime } from '../../../../sim-core/base/time.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import { useSize } from '../../../ui/page/use-size.ts';
import styles from './counterexample.module.css';

export interface StripsProps {
  readonly trace: Trace;
  readonly marked: readonly number[];
  readonly label: string;
}

/** Distance between strips, in CSS pixels. */
const PITCH = 26;
const PADDING = 4;

export function Strips({ trace, marked, label }: StripsProps) {
  const plot = useRef<HTMLDivElement>(null);
  const width = useSize(plot)?.width ?? 0;
  const tickPath = useMemo(
    () => createTickPath(trace, everyEvent(trace), width, 6),
    [trace, width],
  );
  const xs = marked.map((event) => eventToX(trace, event, width));
  const from = Math.min(...xs) - PADDING + 1;
  const until = Math.max(...xs) + PADDING - 1;
  const height = trace.nodes.length * PITCH;
  return (
    <div className={styles['picture']}>
      <div className={styles['names']} aria-hidden="true">
        {trace.nodes.map(({ name }) => (
          <span key={name} style={{ marginBlock: (PITCH - 20) / 2 }}>
            {name}
          </span>
        ))}
      </div>
      <div ref={plot} role="img" aria-label={label}>
        <svg width="100%" height={height} aria-hidden="true">
          {trace.nodes.map(({ name }, lane) => (
            <rect key={name} className={styles['lane']} y={laneToY(lane) - 8} {...STRIP} />
          ))}
          {marked.length > 0 && (
            <rect className={styles['kept']} x={from} width={until - from} height={height} />
          )}
          <path className={styles['events']} d={tickPath} />
          <path className={styles['marked']} d={createTickPath(trace, marked, width, 10)} />
        </svg>
        <p className={styles['ends']}>
          <span>0</span>
          <span>{formatTime(trace.ends)}</span>
        </p>
      </div>
    </div>
  );
}

const STRIP = { width: '100%', height: 16, rx: 3 };

/** Returns an SVG path with at most one tick per pixel and lane. */
function createTickPath(
  trace: Trace,
  events: Iterable<number>,
  width: number,
  reach: number,
): string {
  const last = new Map<number, number>();
  let path = '';
  for (const event of events) {
    const lane = trace.lane(event);
    const x = eventToX(trace, event, width);
    if (lane < 0 || last.get(lane) === x) continue;
    last.set(lane, x);
    path += `M${x} ${laneToY(lane) - reach}v${2 * reach}`;
  }
  return path;
}

function* everyEvent({ length }: Trace): Iterable<number> {
  for (let event = 0; event < length; event++) yield event;
}

function eventToX(trace: Trace, event: number, width: number): number {
  return PADDING + Math.floor((trace.at(event) / (trace.ends || 1)) * (width - 2 * PADDING)) + 0.5;
}

function laneToY(lane: number): number {
  return (lane + 0.5) * PITCH;
}
