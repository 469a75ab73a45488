/** Formats a scene as text, for golden files. */
import type { Point } from '../../../../model/canvas/geometry.ts';
import { describeNode, getNodeCaption } from '../node-text.ts';
import { computeGround, computeTraffic, type Stage } from '../scene.ts';

export function formatScene(world: Stage, at: number): string {
  const { trace, layout, moment } = world;
  const name = (lane: number) => trace.nodes[lane]?.name ?? '?';
  const ground = computeGround(world);
  const { messages, losses, timers } = computeTraffic(world, at);
  const lines = [
    layout.shape,
    ...trace.nodes.map(
      (node, lane) =>
        `  ${formatPoint(layout.at[lane])} ` +
        describeNode(node.name, getNodeCaption(moment, lane), []),
    ),
    'notes',
    ...ground.notes.flatMap((note) => note.lines.map((one) => `  ${formatPoint(one)} ${one.text}`)),
    'links',
    ...ground.links.map(({ lanes: [a, b], state }) => `  ${name(a)} - ${name(b)} ${state}`),
    ...ground.partitions.map(({ from, to, blocks }) => {
      return `partition ${formatPoint(from)} to ${formatPoint(to)}${blocks ? ' one way' : ''}`;
    }),
    ...ground.queues.map(({ at: here, words }) => `  ${formatPoint(here)} ${words}`),
    'in flight',
    ...messages.map(({ lane, peer, at: here, fraction, shape, words, held }) => {
      const progress = `${name(lane)} -> ${name(peer)} ${Math.round(fraction * 100)} %`;
      return `  ${formatPoint(here)} ${shape} ${words[0] ?? ''}, ${progress}${held && `, ${held}`}`;
    }),
    ...losses.map(({ at: here, words }) => `  ${formatPoint(here)} ✕ ${words}`),
    'timers',
    ...timers.map(({ lane, name: timer, ring, fraction }) => {
      return `  ${name(lane)} ${timer} on ring ${ring}, ${Math.round(fraction * 100)} % left`;
    }),
  ];
  return `${lines.join('\n')}\n`;
}

function formatPoint(point: Point | undefined): string {
  return point ? `${Math.round(point.x)},${Math.round(point.y)}` : 'nowhere';
}
