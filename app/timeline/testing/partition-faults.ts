/** Checks of a scene's strips and cut links against the run's partitions, and random partitions. */
import { cross } from 'd3-array';
import type { Draw } from '../../../scenarios/shared/live/testing/play.ts';
import { asPartition, separates, type Partition } from '../../../sim-core/spec/spec.ts';
import type { Spans } from '../../../sim-core/trace/spans.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { crossesBox } from '../../model/canvas/geometry.ts';
import type { Scene } from '../scene.ts';

/** Lists what the scene gets wrong. It reads the partitions without the diagram's own periods. */
export function listPartitionFaults(
  { plot, arrows, partitions: strips, cuts }: Scene,
  { trace, spans }: { readonly trace: Trace; readonly spans: Spans },
): string[] {
  const faults = arrows
    .filter(({ points }) =>
      strips.some((one) =>
        crossesBox(points, { ...one, left: one.left + 1, right: one.right - 1 }),
      ),
    )
    .map(({ sent }) => `the message of event ${sent} crosses a strip`);
  const lanes = plot.rows.flatMap(({ members, y }) => members.map((lane) => ({ lane, y })));
  const changes = spans.partitions.flatMap(({ started, healed }) => [started, healed]);
  // Nothing changes until the microsecond after a change is over.
  const times = changes.flatMap((event) => (event < 0 ? [] : trace.at(event) + 0.5));
  for (const at of [plot.visible.from + 0.5, ...times]) {
    if (at < plot.visible.from || at > Math.min(plot.visible.until, trace.ends)) continue;
    const standing = spans.partitions.filter(({ started, healed }) => {
      return trace.at(started) < at && (healed < 0 || at < trace.at(healed));
    });
    const isNow = ({ from, until }: { from: number; until: number }) => from < at && at < until;
    for (const [a, b] of cross(lanes, lanes).filter(([one, other]) => one.lane !== other.lane)) {
      const [from = '', to = ''] = [a, b].map(({ lane }) => trace.nodes[lane]?.name);
      const isCut = standing.some(({ wall }) => separates(asPartition(wall), from, to));
      const isDrawn =
        strips.filter(isNow).some(({ top }) => a.y < top !== b.y < top) ||
        cuts.filter(isNow).some(({ lane, peers, blocks }) => {
          if (lane === a.lane) return blocks !== 'incoming' && peers.includes(b.lane);
          return lane === b.lane && blocks !== 'outgoing' && peers.includes(a.lane);
        });
      if (isCut !== isDrawn)
        faults.push(`${from} to ${to} is drawn as ${isDrawn ? 'cut' : 'open'} at ${at}`);
    }
  }
  return faults;
}

/** Draws a partition of any kind. It may leave nodes out, and ignores the order of the lanes. */
export function drawPartition(names: readonly string[], draw: Draw): Partition {
  const left = [...names];
  const [node = '', ...others] = names.flatMap(() => left.splice(draw(left.length), 1));
  const split = draw(others.length);
  const near = [node, ...others.slice(0, split)];
  const far = others.slice(split);
  const gap = 1 + draw(others.length);
  const kinds: Partition[] = [
    { type: 'isolate', node },
    { type: 'groups', groups: [near, far] },
    { type: 'groups', groups: [names.slice(0, gap), names.slice(gap)] },
    { type: 'groups', groups: [[node], far.slice(0, 1)] },
    { type: 'oneWay', from: near, to: far.slice(draw(far.length)) },
  ];
  if (split > 0) {
    kinds.push(
      { type: 'groups', groups: [[node], near.slice(1), far] },
      { type: 'bridge', node, sides: [near.slice(1), far] },
      { type: 'majorityRing', ring: [node, ...others] },
    );
  }
  return kinds[draw(kinds.length)]!;
}
