/**
 * Hash ring diagram of a cluster of store nodes (a hive), with a text alternative for screen
 * readers.
 */
import { useRef } from 'react';
import { useSize, type Size } from '../../../ui/page/use-size.ts';
import { layOutRing, type RingPoint, type LabelledPoint } from './ring-layout.ts';
import type { HiveRing, RingNode } from './ring.ts';
import styles from './ring.module.css';
import controls from '../../../ui/style/controls.module.css';

export function RingDiagram({ ring }: { readonly ring: HiveRing }) {
  const room = useRef<HTMLElement>(null);
  const size = useSize(room);
  return (
    <section ref={room} className={styles['ring']} aria-label="Ring">
      {size && <Drawing ring={ring} size={size} />}
      <ul className={controls['hidden']}>
        {ring.nodes.map((node) => (
          <li key={node.name}>{describeNode(node)}</li>
        ))}
      </ul>
    </section>
  );
}

function Drawing({ ring, size }: { readonly ring: HiveRing; readonly size: Size }) {
  const { ranges, nodes, entries } = layOutRing(ring, size);
  return (
    <svg {...size} aria-hidden>
      {ranges.map(({ node: { name, state }, path }) => (
        <path key={name} className={styles['range']} data-state={state} d={path} />
      ))}
      {nodes.map(({ node: { name, state }, ...spot }) => (
        <g key={name} className={styles['node']} data-state={state}>
          <Marker state={state} at={spot} />
          <Label spot={spot} />
        </g>
      ))}
      {entries.map(({ entry: { alias, node, isStray }, store, ...spot }) => (
        <g key={`${alias} ${node}`} data-stray={isStray || undefined}>
          {store && <HolderLine from={spot} to={store} />}
          <circle className={styles['entry']} cx={spot.x} cy={spot.y} r={3.5} />
          <Label spot={spot} />
        </g>
      ))}
    </svg>
  );
}

function Label({ spot: { label, words } }: { readonly spot: LabelledPoint }) {
  return (
    <text x={label.x} y={label.y} textAnchor={label.anchor}>
      {words}
    </text>
  );
}

/** Line from an entry's position on the ring to the node that stores it. */
function HolderLine({ from, to }: { readonly from: RingPoint; readonly to: RingPoint }) {
  return <line className={styles['way']} x1={from.x} y1={from.y} x2={to.x} y2={to.y} />;
}

/** Node marker: filled if healthy, a cross if down, and hollow otherwise. */
function Marker({ state, at: { x, y } }: { readonly state: string; readonly at: RingPoint }) {
  if (state === 'down') return <path d={`M ${x - 4} ${y - 4} l 8 8 m 0 -8 l -8 8`} />;
  return <circle cx={x} cy={y} r={5.5} />;
}

function describeNode({ name, state, owns, id }: RingNode): string {
  const range = owns ? `owns the range after ${owns.after} up to ${owns.upto}` : 'owns no range';
  return `${name}, at ${id}: ${state}, ${range}.`;
}
