/** Sockets panel: the title and the queue cells. */
import { describe, expect, it } from 'vitest';
import type { OpenRun } from '../../../../model/run/open-run.ts';
import { findInputRange } from '../../../../model/trace-index/changes.ts';
import { sampleRun } from '../../../../testing/sample-run.ts';
import { findLastChange } from '../../../../model/trace-index/field-steps.ts';
import { findLastQueueChange } from '../../../../model/trace-index/socket-steps.ts';
import {
  socketsAt,
  type Queue,
  type QueuedMessage,
} from '../../../../model/trace-index/sockets.ts';
import { computeCells, MAX_CELLS } from './cells.ts';
import { summarizeSockets } from './summary.ts';

const BLOCKED = sampleRun({ scenario: 'rpc/blocked-forever', variant: 'no-time-out', seed: 5 });
/** With this seed, the server crashes before it receives a request. */
const EARLY_CRASH = sampleRun({
  scenario: 'rpc/blocked-forever',
  variant: 'no-time-out',
  seed: 11,
});

it('narrates the progress of requests in its titles', () => {
  expect(listTitles(BLOCKED)).toMatchInlineSnapshot(`
    [
      "C is not connected to S",
      "All queues are empty",
      "C’s request is in flight to S",
      "C waits while S processes its request",
      "C waits for a reply that will never arrive",
    ]
  `);
  expect(listTitles(EARLY_CRASH)).toMatchInlineSnapshot(`
    [
      "C is not connected to S",
      "All queues are empty",
      "C is not connected to S",
      "C’s request waits for S, which is down",
      "C’s request waits for S, which is not connected",
      "D’s request waits for S, which is not connected",
      "C waits while S processes its request",
      "D’s request waits until S has replied to C",
      "The reply is in flight to C",
      "D waits while S processes its request",
      "The reply is in flight to D",
      "All queues are empty",
    ]
  `);
});

it('links a queue or a socket to the step that last changed it', () => {
  const { trace, momentAt } = BLOCKED;
  const last = trace.length - 1;
  const { sockets, links } = socketsAt(trace, momentAt(last));
  const [client] = sockets;
  const waits = findLastChange(trace, client!, '', last) ?? -1;
  expect(trace.event(waits)).toMatchObject({ node: 'C', part: 'req', type: 'send' });
  const toD = links.find(({ from }) => from.node === 'D')?.queues[1];
  expect(trace.event(findLastQueueChange(trace, toD!, last) ?? -1)).toMatchObject({
    type: 'reply',
  });
  expect(findLastChange(trace, client!, '', -1)).toBeNull();
});

describe('a queue', () => {
  it('has one cell per slot, from the sender to the receiver', () => {
    const queue = createQueue(
      { 'to be read': 1, underway: 1, 'to be sent': 2 },
      { taken: 5, places: 7 },
    );
    expect(computeCells(queue)).toEqual([
      'to be sent',
      'to be sent',
      'free',
      'free',
      'underway',
      'to be read',
      'read',
    ]);
  });

  it('shows each stage in proportion when the messages do not fit', () => {
    const queue = createQueue(
      { 'to be read': 600, 'to be sent': 300 },
      { taken: 900, places: 2000 },
    );
    const cells = computeCells(queue);
    expect(cells).toHaveLength(MAX_CELLS);
    expect(cells.filter((cell) => cell === 'to be sent')).toHaveLength(4);
  });
});

/** Returns the successive distinct titles of a run. */
function listTitles({ trace, momentAt }: OpenRun): readonly string[] {
  const titles = Array.from({ length: trace.length }, (_, event) => {
    return summarizeSockets(socketsAt(trace, momentAt(findInputRange(trace, event).last)));
  });
  return titles.filter((title, event) => title !== titles[event - 1]);
}

type Stages = { readonly [stage in QueuedMessage['stage']]?: number };

function createQueue(stages: Stages, filled: Pick<Queue, 'taken' | 'places'>) {
  const messages = Object.entries(stages).flatMap(([stage, many]) =>
    Array.from({ length: many }, () => ({ stage, name: 'job', request: '' })),
  );
  return { messages, ...filled } as unknown as Queue;
}
