/**
 * Sockets panel. Shows sockets and the queues between them. Connecting sockets are on the left. A
 * bound socket is on the right and spans all the sockets that connect to it.
 */
import { useMemo, type CSSProperties } from 'react';
import type { Trace } from '../../../../../sim-core/trace/trace.ts';
import type { OpenRecording } from '../../../../model/run/open-run.ts';
import { jumpTo } from '../../../../session/navigate.ts';
import { findInputRange } from '../../../../model/trace-index/changes.ts';
import { findLastChange } from '../../../../model/trace-index/field-steps.ts';
import { findLastQueueChange } from '../../../../model/trace-index/socket-steps.ts';
import {
  isFilled,
  socketsAt,
  type Queue,
  type SocketLink,
} from '../../../../model/trace-index/sockets.ts';
import type { SocketState, SocketsSnapshot } from '../../../../model/trace-index/sockets.ts';
import { computeCells, type Cell } from './cells.ts';
import { summarizeSockets } from './summary.ts';
import { formatCaption, describeQueue, formatLinkStatus } from './socket-text.ts';
import styles from './sockets.module.css';

export interface SocketsPanelProps {
  readonly run: OpenRecording;
  /** The event at the playhead, or -1 before the first. */
  readonly event: number;
}

export function SocketsPanel({ run: { trace, momentAt }, event }: SocketsPanelProps) {
  const until = findInputRange(trace, event).last;
  const now = useMemo(() => socketsAt(trace, momentAt(until)), [trace, momentAt, until]);
  const at: SocketsContext = { trace, until, now };
  return (
    <section className={styles['panel']} aria-label="Sockets">
      <header>
        <h2>{summarizeSockets(now, trace.data.guide?.words?.messages)}</h2>
        <Legend now={now} />
      </header>
      <div className={styles['groups']}>
        {groupLinks(now).map(({ to, links }) => (
          <div key={to.address} className={styles['group']}>
            {links.map((link) => (
              <Link key={link.from.address} at={at} link={link} />
            ))}
            <Box at={at} socket={to} rows={links.length} />
          </div>
        ))}
      </div>
    </section>
  );
}

/** The playhead position and the state of the sockets at that position. */
interface SocketsContext {
  readonly trace: Trace;
  readonly until: number;
  readonly now: SocketsSnapshot;
}

interface Group {
  readonly to: SocketState;
  readonly links: readonly SocketLink[];
}

/** Groups links by their bound socket. */
function groupLinks({ sockets, links }: SocketsSnapshot): readonly Group[] {
  return sockets.flatMap((to) => {
    const socketLinks = links.filter((link) => link.to === to);
    return socketLinks.length === 0 ? [] : [{ to, links: socketLinks }];
  });
}

function Link({ at, link }: { readonly at: SocketsContext; readonly link: SocketLink }) {
  return (
    <>
      <Box at={at} socket={link.from} />
      <div className={styles['link']} data-standing={link.standing}>
        {link.queues.map((queue) => (
          <QueueStrip key={queue.from.address} at={at} link={link} queue={queue} />
        ))}
      </div>
    </>
  );
}

interface BoxProps {
  readonly at: SocketsContext;
  readonly socket: SocketState;
  /** Number of connected sockets, for a bound socket. */
  readonly rows?: number;
}

function Box({ at, socket, rows = 0 }: BoxProps) {
  const { trace, until, now } = at;
  const { node, part, address, type, state } = socket;
  const isAlone = now.sockets.filter((one) => one.node === node).length === 1;
  const dropped = now.dropped.filter(({ by }) => by === address);
  const style: CSSProperties = rows === 0 ? {} : { gridRow: `1 / span ${rows}`, gridColumn: 3 };
  return (
    <button
      type="button"
      className={styles['socket']}
      style={style}
      data-state={state}
      {...jumpTo(trace, () => dropped.at(-1)?.event ?? findLastChange(trace, socket, '', until))}
    >
      <span>
        <b>{node}</b> <span>{isAlone ? '' : allowBreaks(part)}</span>
      </span>
      <span>
        <code>{type}</code> <span>{state === 'open' ? '' : state}</span>
      </span>
      {dropped.length > 0 && <em>{dropped.length} dropped</em>}
    </button>
  );
}

/** Allows line breaks inside a long name such as `unicast_sender#worker_1`. */
function allowBreaks(part: string): string {
  return part.replaceAll(/[_#]/g, '$&\u200B');
}

interface QueueStripProps {
  readonly at: SocketsContext;
  readonly link: SocketLink;
  readonly queue: Queue;
}

function QueueStrip({ at: { trace, until }, link, queue }: QueueStripProps) {
  const isFirst = queue === link.queues[0];
  const caption = formatCaption(queue) || (isFirst ? formatLinkStatus(link) : '');
  return (
    <button
      type="button"
      className={styles['way']}
      data-back={queue.from === link.to || undefined}
      data-tone={queue.dropped.length > 0 ? 'bad' : isFilled(queue) ? 'full' : undefined}
      aria-label={describeQueue(queue, link)}
      {...jumpTo(trace, () => findLastQueueChange(trace, queue, until))}
    >
      <span className={styles['strip']}>
        {countCells(computeCells(queue)).map(([cell, length]) => (
          <span key={cell} data-cell={cell}>
            {Array.from({ length }, (_, place) => (
              <i key={place} />
            ))}
          </span>
        ))}
      </span>
      {caption !== '' && <small>{caption}</small>}
    </button>
  );
}

/** Counts the cells of each kind. Cells of one kind are always adjacent. */
function countCells(cells: readonly Cell[]): readonly (readonly [Cell, number])[] {
  const runs = new Map<Cell, number>();
  for (const cell of cells) runs.set(cell, (runs.get(cell) ?? 0) + 1);
  return [...runs];
}

/** Legend for the kinds of cell that are in use. */
function Legend({ now }: { readonly now: SocketsSnapshot }) {
  const cells = new Set(now.links.flatMap(({ queues }) => queues.flatMap(computeCells)));
  return (
    <ul className={styles['signs']}>
      {[...cells].map((cell) => (
        <li key={cell} data-cell={cell}>
          <i />
          {CELL_LABELS[cell]}
        </li>
      ))}
    </ul>
  );
}

const CELL_LABELS: Readonly<Record<Cell, string>> = {
  'to be sent': 'to be sent',
  free: 'free',
  underway: 'in flight',
  'to be read': 'to be read',
  read: 'read, not yet freed',
};
