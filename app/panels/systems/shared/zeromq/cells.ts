/**
 * Queue cells, from the sender to the receiver:
 *
 *     small queue      ▯▯□□□▨■■▫    to be sent, free, in flight, to be read, read but not reported
 *     large queue      ▯▯ ─ ▨ ─ ■■  the messages, and a line for the free space
 */
import type { Queue, QueuedMessage } from '../../../../model/trace-index/sockets.ts';

export type Cell = QueuedMessage['stage'] | 'free' | 'read';

/** Maximum number of cells. */
export const MAX_CELLS = 12;

/**
 * Returns the cells of a queue. If the messages do not fit, each stage gets a proportional number
 * of cells.
 */
export function computeCells({ messages, taken, places }: Queue): readonly Cell[] {
  const stages = messages.map(({ stage }) => stage).toReversed();
  if (places === 0 || places > MAX_CELLS) {
    const slot = (place: number) =>
      Math.floor((place * MAX_CELLS) / Math.max(MAX_CELLS, stages.length));
    return stages.filter((_, place) => place === 0 || slot(place) > slot(place - 1));
  }
  const free = Array.from({ length: Math.max(0, places - taken) }, (): Cell => 'free');
  const read = Array.from({ length: taken - messages.length }, (): Cell => 'read');
  const sent = stages.filter((stage) => stage !== 'to be sent');
  return [...stages.slice(0, stages.length - sent.length), ...free, ...sent, ...read];
}
