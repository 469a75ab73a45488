/** Formats a scene as text, for golden files. */
import type { Point } from '../../../canvas/geometry.ts';
import { nodeSentence, nodeWords } from '../node-words.ts';
import { groundOf, trafficAt, type Stage } from '../scene.ts';

export function toldScene(world: Stage, at: number): string {
  const { trace, layout, moment } = world;
  const name = (lane: number) => trace.nodes[lane]?.name ?? '?';
  const ground = groundOf(world);
  const { messages, losses, timers } = trafficAt(world, at);
  const lines = [
    `${layout.shape}, ${layout.size.name} nodes`,
    ...trace.nodes.map(
      (node, lane) =>
        `  ${place(layout.at[lane])} ${nodeSentence(node.name, nodeWords(moment, lane), [])}`,
    ),
    'links',
    ...ground.links.map(({ lanes: [a, b], state }) => `  ${name(a)} - ${name(b)} ${state}`),
    ...ground.partitions.map(({ from, to, blocks }) => {
      return `partition ${place(from)} to ${place(to)}${blocks ? ' one way' : ''}`;
    }),
    ...ground.queues.map(({ at: here, words }) => `  ${place(here)} ${words}`),
    'in flight',
    ...messages.map(({ lane, peer, at: here, fraction, shape, words, held }) => {
      const way = `${name(lane)} -> ${name(peer)} ${Math.round(fraction * 100)} %`;
      return `  ${place(here)} ${shape} ${words[0] ?? ''}, ${way}${held && `, ${held}`}`;
    }),
    ...losses.map(({ at: here, words }) => `  ${place(here)} ✕ ${words}`),
    'timers',
    ...timers.map(({ lane, name: timer, ring, fraction }) => {
      return `  ${name(lane)} ${timer} on ring ${ring}, ${Math.round(fraction * 100)} % left`;
    }),
  ];
  return `${lines.join('\n')}\n`;
}

function place(point: Point | undefined): string {
  return point ? `${Math.round(point.x)},${Math.round(point.y)}` : 'nowhere';
}
