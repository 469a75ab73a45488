import { describe, expect, it } from 'vitest';
import { ms } from '../../../../../sim-core/base/time.ts';
import { at } from '../../../../../sim-core/kernel/schedule/script.ts';
import { runTiny } from '../../../../../sim-core/testing/tiny.ts';
import { programPart } from '../../../../shared/program/index.ts';
import { fluxClient, fluxInstance, listen, start } from '../index.ts';

const EVENTS = 6;

/** Publishes an event each millisecond. */
const publisher = programPart<{ readonly n: number }, { readonly type: 'response' }>({
  memory: { n: 0 },
  begins: 'telling',
  timers: { each: { low: ms(1), high: ms(1) } },
  states: {
    telling: {
      waits: {
        each: [
          { if: ({ n }) => n === EVENTS, go: 'over' },
          {
            learns: ({ n }) => ({ n: n + 1 }),
            asks: ({ n }) =>
              start(`${n}`, { topic: 'event.publish', payload: { topic: 'news', payload: { n } } }),
            go: 'telling',
          },
        ],
      },
    },
    over: {},
  },
});

interface News {
  readonly type: 'news';
  readonly n: number;
}

const listener = programPart<Record<never, never>, News>({
  memory: {},
  begins: 'listening',
  timers: {},
  states: {
    listening: {
      asks: () => listen('news'),
      on: { news: { states: (_memory, { n }) => ({ fact: 'believes', about: 'n', value: n }) } },
    },
  },
});

/**
 * Returns the events that a client receives at the end of a chain of three brokers, when the last
 * link of the chain breaks.
 */
function receiveEvents(resendsEvents: boolean): unknown[] {
  const { events } = runTiny({
    nodes: [
      ...fluxInstance({
        size: 3,
        fanout: 1,
        modules: () => [],
        resendsEvents,
        noticesBreaks: false,
      }),
      fluxClient('herald', { rank: 0, program: publisher }),
      fluxClient('listener', { rank: 2, program: listener }),
    ],
    network: {
      links: 'ordered',
      rules: [{ type: 'latency', latency: { shape: 'fixed', micros: 700 } }],
    },
    script: [at(ms(5), { type: 'reset', between: ['rank1', 'rank2'] })],
  });
  const beliefs = events.filter(({ kind, type }) => kind === 'fact' && type === 'believes');
  return beliefs.map(({ data }) => (data as unknown as { readonly value: number }).value);
}

describe('an event lost to a broken connection', () => {
  it('stays lost by default, as in flux-core', () => {
    const received = receiveEvents(false);
    expect(received.length).toBeLessThan(EVENTS);
    expect(received.at(-1)).toBe(EVENTS);
  });

  it('is resent in order if brokers request it', () => {
    expect(receiveEvents(true)).toEqual([1, 2, 3, 4, 5, 6]);
  });
});
