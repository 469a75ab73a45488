/**
 * Property tests of the guarantees in RFC 3 and RFC 6, over random trees, requests, latencies and
 * faults.
 */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { keyedRng } from '../../../../sim-core/base/random/rng.ts';
import { ms } from '../../../../sim-core/base/time.ts';
import type { TraceEvent } from '../../../../sim-core/kernel/events/event.ts';
import { runWorld } from '../../../../sim-core/kernel/run-world.ts';
import { at, type ScriptedFault } from '../../../../sim-core/kernel/schedule/script.ts';
import { standardStepper } from '../../../../sim-core/kernel/parts/stepper.ts';
import { BOUNDS } from '../../../../sim-core/kernel/world/world.ts';
import { crash, restart } from '../../../../sim-core/network/faults.ts';
import { fluxClient, fluxInstance, rankName, start } from './index.ts';
import { echoService } from './testing/echo.ts';
import { timedProgram } from '../../../../sim-core/testing/timed.ts';
import { childrenOf, childToward, parentOf } from './nodes/tree.ts';

const options = { numRuns: 100 };

const anyTree = fc.record({
  size: fc.integer({ min: 1, max: 40 }),
  fanout: fc.constantFrom(1, 2, 3, 8),
});

describe('a tree', () => {
  it('gives every non-root rank one parent and reaches every descendant', async () => {
    await fc.assert(
      fc.property(anyTree, (tree) => {
        const ranks = Array.from({ length: tree.size }, (_, rank) => rank);
        expect(ranks.flatMap((rank) => childrenOf(tree, rank))).toEqual(ranks.slice(1));
        for (const rank of ranks) {
          for (const child of childrenOf(tree, rank)) expect(parentOf(tree, child)).toBe(rank);
          const below = ranks.filter((other) => childToward(tree, rank, other) !== null);
          const found = descendants(tree, rank).toSorted((a, b) => a - b);
          expect(below).toEqual(found);
        }
      }),
      options,
    );
  });
});

function descendants(tree: Parameters<typeof childrenOf>[0], rank: number): number[] {
  return childrenOf(tree, rank).flatMap((child) => [child, ...descendants(tree, child)]);
}

const anyRun = fc.record({
  size: fc.integer({ min: 1, max: 9 }),
  fanout: fc.integer({ min: 1, max: 3 }),
  seed: fc.nat(),
  /** Rank of each client. */
  clients: fc.array(fc.nat(), { minLength: 1, maxLength: 3 }),
  asked: fc.array(fc.record({ client: fc.nat(), nodeid: fc.nat(), at: fc.nat(40) }), {
    minLength: 1,
    maxLength: 12,
  }),
});

type Run = typeof anyRun extends fc.Arbitrary<infer T> ? T : never;

function simulate(
  { size, fanout, seed, clients, asked }: Run,
  script: readonly ScriptedFault[] = [],
) {
  const requests = asked.map((entry, n) => ({
    client: entry.client % clients.length,
    nodeid: entry.nodeid % size,
    at: ms(entry.at),
    words: `words ${n}`,
  }));
  const events: TraceEvent[] = [];
  runWorld({
    nodes: [
      ...fluxInstance({ size, fanout, modules: () => [echoService()] }),
      ...clients.map((rank, client) =>
        fluxClient(`C${client}`, {
          rank: rank % size,
          program: timedProgram(
            requests
              .filter((entry) => entry.client === client)
              .map(({ at: moment, nodeid, words }) => ({
                at: moment,
                call: start(words, { topic: 'echo.say', nodeid, payload: { words } }),
              })),
          ),
        }),
      ),
    ],
    network: {
      links: 'ordered',
      rules: [{ type: 'latency', latency: { shape: 'uniform', low: ms(1), high: ms(10) } }],
    },
    script,
    interventions: [],
    bounds: BOUNDS,
    choices: keyedRng(seed),
    stepper: standardStepper(),
    recorder: { event: (event) => void events.push(event) },
  });
  return { events, requests };
}

/** Lists the responses that programs received, as "request text: errnum, response text". */
function listResponses(events: readonly TraceEvent[]): string[] {
  return events
    .filter(
      ({ kind, peerPart, type }) =>
        kind === 'call' && peerPart === 'program' && type === 'response',
    )
    .map(({ data }) => data as { future: string; errnum: number; payload: { words?: string } })
    .map(({ future, errnum, payload }) => `${future}: ${errnum}, ${payload.words}`);
}

describe('an RPC', () => {
  it('gets exactly one response, which echoes the request', async () => {
    await fc.assert(
      fc.property(anyRun, (run) => {
        const { events, requests } = simulate(run);
        const expected = requests.map(({ words }) => `${words}: 0, ${words}`);
        expect(listResponses(events).toSorted()).toEqual(expected.toSorted());
      }),
      options,
    );
  });

  it('reaches its service in the order in which the client sent it', async () => {
    await fc.assert(
      fc.property(anyRun, (run) => {
        const { events, requests } = simulate(run);
        const served = events.filter(
          ({ kind, peerPart }) => kind === 'call' && peerPart === 'echo',
        );
        for (const nodeid of new Set(requests.map((entry) => entry.nodeid))) {
          for (const client of new Set(requests.map((entry) => entry.client))) {
            const clientRequests = requests.filter(
              (entry) => entry.nodeid === nodeid && entry.client === client,
            );
            const sent = events
              .filter(({ kind, node }) => kind === 'send' && node === `C${client}`)
              .map(({ data }) => (data as { readonly words: string }).words)
              .filter((words) => clientRequests.some((entry) => entry.words === words));
            const received = served
              .filter(({ node }) => node === rankName(nodeid))
              .map(({ data }) => (data as { readonly words: string }).words)
              .filter((words) => sent.includes(words));
            expect(received).toEqual(sent);
          }
        }
      }),
      options,
    );
  });

  it('gets exactly one response or error despite crashes and broken connections', async () => {
    const anyFault = fc.record({ rank: fc.nat(), at: fc.nat(60), reset: fc.boolean() });
    let errors = 0;
    await fc.assert(
      fc.property(anyRun, fc.array(anyFault, { maxLength: 4 }), (run, faults) => {
        const { events, requests } = simulate(
          run,
          faults.flatMap((entry) => createFaults(run, entry)),
        );
        const responses = listResponses(events);
        const names = responses.map((line) => line.split(':')[0]);
        expect(names.toSorted()).toEqual(requests.map(({ words }) => words).toSorted());
        errors += responses.filter((line) => !line.includes(': 0,')).length;
      }),
      options,
    );
    expect(errors).toBeGreaterThan(50);
  });
});

/** Breaks a broker's connection to its parent, or crashes and restarts the broker. */
function createFaults(
  { size, fanout }: Run,
  fault: { rank: number; at: number; reset: boolean },
): ScriptedFault[] {
  const rank = fault.rank % size;
  const parent = parentOf({ size, fanout }, rank);
  const moment = ms(fault.at);
  if (!fault.reset || parent === null) {
    return [at(moment, crash(rankName(rank))), at(moment + ms(20), restart(rankName(rank)))];
  }
  return [at(moment, { type: 'reset', between: [rankName(rank), rankName(parent)] })];
}
