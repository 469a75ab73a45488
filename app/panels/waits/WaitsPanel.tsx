/** Wait-for graph panel. Shows the graph at the playhead. */
import { useMemo, type CSSProperties } from 'react';
import { useStore } from 'zustand';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import type { OpenRecording } from '../../run/open-run.ts';
import { jumpTo } from '../../session/navigate.ts';
import { currentEvent, player } from '../../session/player.ts';
import { handlingOf } from '../../survey/changes.ts';
import { lengthWords } from '../../words/wording.ts';
import { boxFor, pathOf, spotsOf, TALL, WIDE, type Box, type Spot } from './lay-out.ts';
import { pastWaits, thingsOf, waitsAt, type Arrow, type Thing, type WaitsAt } from './waits-at.ts';
import { findingOf, sentencesOf } from './waits-words.ts';
import beside from '../../style/beside.module.css';
import styles from './waits.module.css';

export default function WaitsPanel({ run: { trace } }: { readonly run: OpenRecording }) {
  const event = useStore(player, (state) => currentEvent(state, trace));
  const until = event < 0 ? event : handlingOf(trace, event).last;
  const waits = useMemo(() => waitsAt(trace, until), [trace, until]);
  return (
    <section className={`${beside['panel']} ${styles['panel']}`} aria-label="Who waits for whom">
      <h2 data-stuck={waits.stuck.length > 0 || undefined}>{findingOf(waits)}</h2>
      {waits.vertices.length > 0 && <Picture trace={trace} waits={waits} />}
      <div className={`${beside['told']} ${styles['told']}`}>
        <ol>
          {sentencesOf(waits).map(({ event: began, text }) => (
            <li key={`${began} ${text}`}>
              <button type="button" {...jumpTo(trace, began)}>
                {text}
              </button>
            </li>
          ))}
        </ol>
        {waits.arrows.some(({ relation }) => relation === 'waits') ? (
          <Signs waits={waits} />
        ) : (
          <Past trace={trace} until={until} />
        )}
      </div>
    </section>
  );
}

/** Lists earlier waits, with links to them. Shown when nothing is waiting. */
function Past({ trace, until }: { readonly trace: Trace; readonly until: number }) {
  const waits = pastWaits(trace, until);
  if (waits.length === 0) return <p className={styles['signs']}>There were no earlier waits.</p>;
  return (
    <>
      <p className={styles['signs']}>Longest earlier waits:</p>
      <ol>
        {waits.map(({ event, by, of, took }) => (
          <li key={event}>
            <button type="button" {...jumpTo(trace, event)}>
              {by} waited for {of}, {lengthWords(took)}
            </button>
          </li>
        ))}
      </ol>
    </>
  );
}

interface PictureProps {
  readonly trace: Trace;
  readonly waits: WaitsAt;
}

function Picture({ trace, waits: { vertices, arrows, stuck } }: PictureProps) {
  const spots = useMemo(() => spotsOf(thingsOf(trace), vertices), [trace, vertices]);
  const isStuck = ({ id }: Thing) =>
    stuck.includes(id) || arrows.some((arrow) => arrow.isStuck && arrow.to === id);
  return (
    <div className={`${beside['picture']} ${styles['picture']}`}>
      <svg viewBox={`0 0 ${WIDE} ${TALL}`} aria-hidden>
        <Heads />
        {arrows.map((arrow) => (
          <path
            key={`${arrow.from}>${arrow.to}`}
            d={pathOf(arrow, spots, arrows.some(isOpposite(arrow)))}
            data-says={arrow.relation}
            data-stuck={arrow.isStuck || undefined}
            markerEnd={`url(#${arrow.isStuck ? 'waits-stuck' : 'waits-plain'})`}
          />
        ))}
      </svg>
      {vertices.map((thing) => (
        <button
          key={thing.id}
          type="button"
          className={styles['thing']}
          data-resource={thing.isResource || undefined}
          data-stuck={isStuck(thing) || undefined}
          style={placeAt(spots.get(thing.id), boxFor(spots.size))}
          title={thing.name}
          {...jumpTo(trace, lastAbout(thing, arrows))}
        >
          <b>{thing.name}</b>
          {thing.system && <span>{thing.system}</span>}
        </button>
      ))}
    </div>
  );
}

/** One arrowhead per colour, because a marker cannot inherit its path's colour in every browser. */
function Heads() {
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

function Signs({ waits: { arrows } }: { readonly waits: WaitsAt }) {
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
function lastAbout({ id }: Thing, arrows: readonly Arrow[]): number {
  const own = arrows.filter(({ from, to }) => from === id || to === id);
  return Math.max(...own.map(({ event }) => event));
}

/** Uses percentages, because the diagram scales to the available space. */
function placeAt(spot: Spot | undefined, box: Box): CSSProperties {
  const { x, y } = spot ?? { x: 0, y: 0 };
  const [width, height] = [`${(100 * box.width) / WIDE}cqw`, `${(100 * box.height) / WIDE}cqw`];
  return { left: `${(100 * x) / WIDE}%`, top: `${(100 * y) / TALL}%`, width, height };
}
