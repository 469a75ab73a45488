/** Tests of the socket queues that the page reads from a trace of real sockets. */
import { describe, expect, it } from 'vitest';
import { ms } from '../../../sim-core/base/time.ts';
import type { ScriptedFault } from '../../../sim-core/kernel/schedule/script.ts';
import { at } from '../../../sim-core/kernel/schedule/script.ts';
import type { NodeSpec } from '../../../sim-core/kernel/parts/part.ts';
import { crash, restart } from '../../../sim-core/network/faults.ts';
import { recvFrom, sendTo, socket } from '../../../scenarios/shared/zeromq/index.ts';
import { isFull, type Pipe } from '../../../scenarios/shared/zeromq/pipe.ts';
import { getMarks, type Socket } from '../../../scenarios/shared/zeromq/socket.ts';
import { puppet } from '../../../scenarios/shared/zeromq/testing/puppet.ts';
import { runTiny } from '../../../sim-core/testing/tiny.ts';
import { openMoments } from '../../../sim-core/trace/moment.ts';
import { computeSpans } from '../../../sim-core/trace/spans.ts';
import { socketsAt, type Queue, type SocketLink, type SocketsSnapshot } from './sockets.ts';

describe('a request', () => {
  const { atMs } = simulate(
    [
      puppet('C', [socket('req', 'REQ', { connects: ['S/rep'] })], [[10, sendRequest('C#1')]]),
      puppet('S', [socket('rep', 'REP')], [[30, recvFrom('rep')]]),
    ],
    [at(ms(5), crash('S')), at(ms(20), restart('S'))],
  );

  it('waits in the client’s queue while the server is down', () => {
    expect(formatQueues(atMs(15))).toEqual([
      'C to S connecting: C#1 to be sent, 1 of 1000',
      'S to C connecting: 0 of 1000',
    ]);
    expect(atMs(15).sockets.map(({ type, state }) => `${type} ${state}`)).toEqual([
      'REQ waiting',
      'REP down',
    ]);
  });

  it('is delivered after the restart and occupies a slot even once it is read', () => {
    const delivered = atMs(200);
    expect(formatQueues(delivered)[0]).toBe('C to S up: 1 of 2000');
    expect(delivered.sockets[1]).toMatchObject({ state: 'working', about: 'C#1' });
  });
});

describe('a publication for a slow subscriber', () => {
  const marks = { sndhwm: 1, rcvhwm: 2 };
  const news = (time: number) => {
    return [time, sendTo('pub', { as: 'news', body: 0, envelope: ['a'] })] as const;
  };
  const { atMs, trace, momentAt } = simulate([
    puppet('P', [socket('pub', 'PUB', marks)], [0.5, 10, 11, 12, 13, 14, 40, 41, 42].map(news)),
    puppet(
      'S',
      [socket('sub', 'SUB', { connects: ['P/pub'], topics: ['a'], ...marks })],
      [20, 21, 50].map((time) => [time, recvFrom('sub')] as const),
    ),
  ]);

  it('flows one way and is dropped if the queue is full or has no subscriber', () => {
    expect(formatQueues(atMs(11.5))).toEqual(['P to S up: to be read, underway, 2 of 3']);
    const full = atMs(18);
    expect(formatQueues(full)).toEqual([
      'P to S up: to be read, to be read, to be read, 3 of 3, 2 dropped',
    ]);
    expect(full.dropped.map(({ by, why }) => `${by} ${why}`)).toEqual(['P/pub no subscriber']);
  });

  it('fills the queue exactly when the socket considers it full', () => {
    let times = 0;
    for (let event = 0; event < trace.length; event++) {
      const [queue] = socketsAt(trace, momentAt(event)).links[0]?.queues ?? [];
      const pub = trace.stateAt(0, event)?.parts.find(({ name }) => name === 'pub');
      const context = pub?.context as unknown as Socket | undefined;
      const pipe = context?.pipes[0] as Pipe | undefined;
      if (!queue || !pipe || !context) continue;
      const isFilled = queue.taken >= queue.places;
      expect([event, isFilled]).toEqual([event, isFull(pipe, getMarks(context))]);
      times += Number(isFilled);
    }
    expect(times).toBeGreaterThan(3);
  });
});

function sendRequest(about: string) {
  return sendTo('req', { as: 'request', body: 0, about });
}

/** Messages have a latency of 1 ms. */
function simulate(nodes: readonly NodeSpec[], script: readonly ScriptedFault[] = []) {
  const { trace } = runTiny({
    nodes,
    script,
    ends: ms(300),
    network: {
      links: 'ordered',
      rules: [{ type: 'latency', latency: { shape: 'fixed', micros: ms(1) } }],
    },
  });
  const momentAt = openMoments(trace, computeSpans(trace));
  const atMs = (time: number) => socketsAt(trace, momentAt(trace.lastBefore(time * 1000)));
  return { trace, momentAt, atMs };
}

function formatQueues({ links }: SocketsSnapshot): readonly string[] {
  return links.flatMap((link) => link.queues.map((queue) => formatQueue(link, queue)));
}

function formatQueue({ standing }: SocketLink, queue: Queue): string {
  const { from, to, messages, taken, places, dropped } = queue;
  const entries = messages.map(({ request, stage }) => `${request} ${stage}`.trim());
  const lost = dropped.length === 0 ? [] : [`${dropped.length} dropped`];
  const all = [...entries, `${taken} of ${places}`, ...lost];
  return `${from.node} to ${to.node} ${standing}: ${all.join(', ')}`;
}
