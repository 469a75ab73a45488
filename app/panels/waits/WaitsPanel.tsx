/** Wait-for graph panel. Shows the graph at the playhead. */
import { useMemo, type CSSProperties } from 'react';
import { useStore } from 'zustand';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import type { OpenRecording } from '../../model/run/open-run.ts';
import { jumpTo } from '../../session/navigate.ts';
import { currentEvent, player } from '../../session/player.ts';
import { findInputRange } from '../../model/trace-index/changes.ts';
import {
  getBoxSize,
  arrowPath,
  placeVertices,
  HEIGHT,
  WIDTH,
  type Box,
  type Spot,
} from './layout.ts';
import {
  listPastWaits,
  listVertices,
  computeWaits,
  type Arrow,
  type WaitVertex,
  type WaitsView,
} from '../../model/trace-index/waits/waits-at.ts';
import { summarizeWaits, describeWaits } from '../../model/trace-index/waits/waits-text.ts';
import beside from '../../ui/style/beside.module.css';
import styles from './waits.module.css';
import { formatRoundedTime } from '../../../sim-core/base/time.ts';

export default function WaitsPanel({ run: { trace } }: { readonly run: OpenRecording }) {
  const event = useStore(player, (state) => currentEvent(state, trace));
  const until = findInputRange(trace, event).last;
  const waits = useMemo(() => computeWaits(trace, until), [trace, until]);
  return (
    <section className={`${beside['panel']} ${styles['panel']}`} aria-label="Who waits for whom">
      <h2 data-stuck={waits.stuck.length > 0 || undefined}>{summarizeWaits(waits)}</h2>
      {waits.vertices.length > 0 && <Graph trace={trace} waits={waits} />}
      <div className={`${beside['told']} ${styles['told']}`}>
        <ol>
          {describeWaits(waits).map(({ event: began, text }) => (
            <li key={`${began} ${text}`}>
              <button type="button" {...jumpTo(trace, began)}>
                {text}
              </button>
            </li>
          ))}
        </ol>
        {waits.arrows.some(({ relation }) => relation === 'waits') ? (
          <Legend waits={waits} />
        ) : (
          <PastWaits trace={trace} until={until} />
        )}
      </div>
    </section>
  );
}

/** Lists earlier waits, with links to them. Shown when nothing is waiting. */
function PastWaits({ trace, until }: { readonly trace: Trace; readonly until: number }) {
  const waits = listPastWaits(trace, until);
  if (waits.length === 0) return <p className={styles['signs']}>There were no earlier waits.</p>;
  return (
    <>
      <p className={styles['signs']}>Longest earlier waits:</p>
      <ol>
        {waits.map(({ event, by, of, took }) => (
          <li key={event}>
            <button type="button" {...jumpTo(trace, event)}>
              {by} waited for {of}, {formatRoundedTime(took)}
            </button>
          </li>
        ))}
      </ol>
    </>
  );
}

interface GraphProps {
  readonly trace: Trace;
  readonly waits: WaitsView;
}

function Graph({ trace, waits: { vertices, arrows, stuck } }: GraphProps) {
  const spots = useMemo(() => placeVertices(listVertices(trace), vertices), [trace, vertices]);
  const isStuck = ({ id }: WaitVertex) =>
    stuck.includes(id) || arrows.some((arrow) => arrow.isStuck && arrow.to === id);
  return (
    <div className={`${beside['picture']} ${styles['picture']}`}>
      <svg viewBox={`0 0 ${WIDTH} ${HEIGHT}`} aria-hidden>
        <Arrowheads />
        {arrows.map((arrow) => (
          <path
            key={`${arrow.from}>${arrow.to}`}
            d={arrowPath(arrow, spots, arrows.some(isOpposite(arrow)))}
            data-says={arrow.relation}
            data-stuck={arrow.isStuck || undefined}
            markerEnd={`url(#${arrow.isStuck ? 'waits-stuck' : 'waits-plain'})`}
          />
        ))}
      </svg>
      {vertices.map((vertex) => (
        <button
          key={vertex.id}
          type="button"
          className={styles['thing']}
          data-resource={vertex.isResource || undefined}
          data-stuck={isStuck(vertex) || undefined}
          style={placeAt(spots.get(vertex.id), getBoxSize(spots.size))}
          title={vertex.name}
          {...jumpTo(trace, findLastEvent(vertex, arrows))}
        >
          <b>{vertex.name}</b>
          {vertex.system && <span>{vertex.system}</span>}
        </button>
      ))}
    </div>
  );
}

/** One arrowhead per colour, because a marker cannot inherit its path's colour in every browser. */
function Arrowheads() {
  return (
    <defs>
      {['plain', 'stuck'].map((kind) => (
        <marker
          key={kind}
          id={`waits-${kind}`}
          viewBox="0 0 8 8"
          refX="5"
          refY="4"
          markerWidth="6"
          markerHeight="6"
          orient="auto-start-reverse"
        >
          <path
            className={styles['tip']}
            data-stuck={kind === 'stuck' || undefined}
            d="M0 0L8 4L0 8z"
          />
        </marker>
      ))}
    </defs>
  );
}

function Legend({ waits: { arrows } }: { readonly waits: WaitsView }) {
  return (
    <p className={styles['signs']}>
      <span data-says="waits">waits for</span>
      {arrows.some(({ relation }) => relation === 'in hands') && (
        <span data-says="in hands">held by</span>
      )}
    </p>
  );
}

function isOpposite({ from, to }: Arrow) {
  return (other: Arrow): boolean => other.from === to && other.to === from;
}

/** Returns the latest event that involves a vertex. */
function findLastEvent({ id }: WaitVertex, arrows: readonly Arrow[]): number {
  const vertexArrows = arrows.filter(({ from, to }) => from === id || to === id);
  return Math.max(...vertexArrows.map(({ event }) => event));
}

/** Uses percentages, because the diagram scales to the available space. */
function placeAt(spot: Spot | undefined, box: Box): CSSProperties {
  const { x, y } = spot ?? { x: 0, y: 0 };
  const width = `${(100 * box.width) / WIDTH}cqw`;
  const height = `${(100 * box.height) / WIDTH}cqw`;
  return { left: `${(100 * x) / WIDTH}%`, top: `${(100 * y) / HEIGHT}%`, width, height };
}
