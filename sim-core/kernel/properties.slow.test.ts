/**
 * Property tests of the kernel over random worlds that use every feature. Each world runs twice.
 */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { keyedRng } from '../base/random/rng.ts';
import { canonical } from '../base/json.ts';
import { byDepth } from '../testing/depth.ts';
import { INSTANT, runTiny, type TinyWorld, type ObservedRun } from '../testing/tiny.ts';
import { runTinyTwice } from '../testing/twice.ts';
import { withDrift, monotonic, newClock, type Clock } from './world/clock.ts';
import type { TraceEvent } from './events/event.ts';
import type { Intervention } from './schedule/interventions.ts';
import type { Scheduler } from './schedule/scheduler.ts';
import { referenceStepper, standardStepper } from './parts/stepper.ts';
import { anyEditedWorld, nodeFault, anyFaultyWorld } from './testing/random-worlds.ts';
import { runWorld } from './run-world.ts';
import { BOUNDS } from './world/world.ts';

const options = { numRuns: byDepth(10, 25) };

describe('a run', () => {
  it('with interventions is deterministic, and the same under both steppers', async () => {
    await fc.assert(
      fc.property(anyEditedWorld(), (config) => {
        const run = runTinyTwice(config);
        const reference = runTiny({ ...config, stepper: referenceStepper() });
        expect(reference.fingerprint).toBe(run.fingerprint);
        expect(reference.states).toEqual(run.states);
      }),
      options,
    );
  });

  it('has the same fingerprint and states under both steppers', async () => {
    await checkProperty((config, run) => {
      const reference = runTiny({ ...config, stepper: referenceStepper() });
      expect(reference.fingerprint).toBe(run.fingerprint);
      expect(reference.states).toEqual(run.states);
    });
  });

  it('never has two pending actions with the same name', async () => {
    const order: Scheduler = {
      next(pending) {
        const names = pending.map(({ name }) => name);
        expect(new Set(names).size, names.join('\n')).toBe(names.length);
        return names.length > 0 ? 0 : null;
      },
    };
    const interventions = [0, 1].map((n) => ({ ...NO_OP_INTERVENTIONS[2]!, n }) as Intervention);
    await fc.assert(
      fc.property(anyEditedWorld(), (config) => {
        runTiny({
          ...config,
          interventions: [...(config.interventions ?? []), ...interventions],
          order,
        });
      }),
      options,
    );
  });

  it('has the same outcome without a recorder', async () => {
    await checkProperty((config, { outcome: watched }) =>
      expect(runWithoutRecorder(config)).toEqual(watched),
    );
  });

  it('reports node states in event order', async () => {
    await checkProperty((_, { states }) => {
      for (const node of new Set(states.map((one) => one.node))) {
        const steps = states.filter((one) => one.node === node).map(({ step }) => step);
        expect(steps).toEqual(steps.toSorted((a, b) => a - b));
      }
    });
  });
});

describe('a node', () => {
  it('does nothing between a crash and its restart', async () => {
    await checkProperty((_, { events }) => {
      const down = new Set<string>();
      for (const { kind, node } of events) {
        if (kind === 'crash') down.add(node);
        else if (kind === 'restart') down.delete(node);
        else if (NEEDS_RUNNING.has(kind)) expect(`${kind} ${down.has(node)}`).toBe(`${kind} false`);
      }
    });
  });

  it('takes no steps while paused, though timers fire and the disk syncs', async () => {
    await checkProperty((_, { events }) => {
      const paused = new Set<string>();
      for (const { kind, node } of events) {
        if (kind === 'pause') paused.add(node);
        else if (kind === 'resume' || kind === 'crash') paused.delete(node);
        else if (NEEDS_UNPAUSED.has(kind))
          expect(`${kind} ${paused.has(node)}`).toBe(`${kind} false`);
      }
    });
  });

  it('finds on disk what it persisted, plus at most a prefix of the changes', async () => {
    await checkProperty((_, run) => {
      for (const [found, allowed] of collectDiskImages(run)) expect(allowed).toContain(found);
    });
  });
});

describe('a timer', () => {
  it('fires once per setting, and never early by the node’s clock', async () => {
    await checkProperty((_, { events }) => {
      const clocks = collectClocks(events);
      const fired = new Set<number>();
      for (const { kind, cause, node, at } of events) {
        if (kind !== 'timerFired') continue;
        expect(fired.has(cause)).toBe(false);
        fired.add(cause);
        const set = events[cause]!;
        const { length } = set.data as { length: number };
        const ran = readClock(clocks, node, at) - readClock(clocks, node, set.at);
        expect(ran).toBeGreaterThanOrEqual(length);
      }
    });
  });

  it('that was cancelled causes no step', async () => {
    await checkProperty((_, { events }) => {
      const cancelled = new Set(
        events.filter(({ kind }) => kind === 'timerCancelled').map((e) => e.cause),
      );
      const steps = events.filter(
        ({ kind, cause }) => kind === 'step' && events[cause]?.kind === 'timerFired',
      );
      const late = steps.filter(({ cause }) => cancelled.has(events[cause]!.cause));
      expect(late).toEqual([]);
    });
  });
});

describe('a message', () => {
  it('is delivered or lost at most once per copy, and only after it is sent', async () => {
    await checkProperty((_, { events }) => {
      const begun = new Set(
        events.flatMap((e) => (CREATES_MESSAGE.has(e.kind) ? [messageId(e)] : [])),
      );
      const ended = events.filter(({ kind, cause }) => isEnd(kind, events[cause]?.kind));
      const names = ended.map(messageId);
      expect(new Set(names).size).toBe(names.length);
      expect(names.filter((name) => !begun.has(name))).toEqual([]);
    });
  });
});

describe('a thread', () => {
  it('serves one input at a time', async () => {
    await checkProperty((_, { events }) => {
      const busy = new Map<string, number>();
      for (const { kind, node, part, index, cause } of events) {
        const thread = `${node} ${part === 'diary' ? 'paper' : ''}`;
        if (kind === 'crash') ['paper', ''].forEach((name) => busy.delete(`${node} ${name}`));
        if (kind === 'take') {
          expect(busy.has(thread)).toBe(false);
          busy.set(thread, index);
        }
        if (kind === 'step') {
          expect(busy.get(thread) ?? cause).toBe(cause);
          busy.delete(thread);
        }
      }
    });
  });
});

describe('an intervention', () => {
  it('that matches nothing has no effect', async () => {
    await checkProperty((config, run) => {
      const other = runTiny({ ...config, interventions: NO_OP_INTERVENTIONS });
      expect([...other.outcome.acted]).toEqual([]);
      expect(other.fingerprint).toBe(run.fingerprint);
    });
  });

  it('does not change earlier events', async () => {
    await fc.assert(
      fc.property(anyFaultyWorld(), nodeFault, fc.nat(60_000), (config, fault, at) => {
        const before = runTinyTwice(config);
        const after = runTiny({ ...config, interventions: [{ do: 'fault', at, fault }] });
        expect(eventsBefore(after.events, at)).toEqual(eventsBefore(before.events, at));
      }),
      options,
    );
  });

  it('that fires a timer early does not change earlier events', async () => {
    await fc.assert(
      fc.property(anyFaultyWorld(), fc.nat(3), fc.nat(40_000), (config, n, at) => {
        const timer = { node: 'A', part: 'mouth', timer: 'tick', key: 'mouth.talking', n };
        const before = runTinyTwice(config);
        const after = runTiny({ ...config, interventions: [{ do: 'hurry', at, ...timer }] });
        expect(eventsBefore(after.events, at)).toEqual(eventsBefore(before.events, at));
        if (after.outcome.acted.size === 0) expect(after.fingerprint).toBe(before.fingerprint);
      }),
      options,
    );
  });
});

async function checkProperty(check: (config: TinyWorld, run: ObservedRun) => void): Promise<void> {
  await fc.assert(
    fc.property(anyFaultyWorld(), (config) => void check(config, runTinyTwice(config))),
    options,
  );
}

/** Events that require a running process. */
const NEEDS_RUNNING: ReadonlySet<string> = new Set([
  'take',
  'step',
  'call',
  'send',
  'deliver',
  'timerSet',
  'timerFired',
  'timerCancelled',
  'persist',
  'synced',
  'open',
  'close',
  'begin',
  'fact',
  'pause',
  'resume',
  'blocked',
]);

/** Events that also require the process not to be paused. */
const NEEDS_UNPAUSED: ReadonlySet<string> = new Set([
  'take',
  'step',
  'call',
  'send',
  'timerSet',
  'persist',
  'open',
  'close',
  'begin',
  'fact',
]);

const CREATES_MESSAGE: ReadonlySet<string> = new Set(['send', 'duplicate']);

/** Calls between a node's threads also have a `deliver` event, but they are not messages. */
function isEnd(kind: string, cause: string | undefined): boolean {
  return kind === 'lose' || (kind === 'deliver' && cause !== 'call');
}

function messageId({ kind, node, peer, type, n, copy }: TraceEvent): string {
  const [from, to] = kind === 'send' ? [node, peer] : [peer, node];
  return `${from}>${to} ${type} ${n} ${copy}`;
}

const NO_OP_INTERVENTIONS: readonly Intervention[] = [
  { do: 'fault', at: 0, fault: { type: 'restart', node: 'A' } },
  { do: 'fault', at: 5, fault: { type: 'crash', node: 'nobody' } },
  { do: 'hurry', at: 9, node: 'A', part: 'mouth', timer: 'tick', key: 'mouth.talking', n: 99 },
  { do: 'drop', from: 'A', to: 'B', type: 'ask', n: 99, copy: 0 },
  { do: 'when', when: { kind: 'bound' }, fault: { type: 'crash', node: 'A' } },
  { do: 'crashAfter', crashAfter: { node: 'A', part: 'mouth', effect: 'persist', n: 999 } },
];

function eventsBefore(events: readonly TraceEvent[], time: number): TraceEvent[] {
  return events.filter(({ at }) => at < time);
}

function runWithoutRecorder(config: TinyWorld) {
  const { nodes, network, script, interventions, bounds, seed, disks, ties } = config;
  return runWorld({
    nodes,
    network: network ?? INSTANT,
    script: script ?? [],
    interventions: interventions ?? [],
    bounds: { ...BOUNDS, ...bounds },
    choices: keyedRng(seed ?? 1),
    ...(disks ? { disks } : {}),
    ...(ties ? { ties } : {}),
    stepper: standardStepper(),
    recorder: null,
  });
}

// Clock drift, reconstructed from the events.

interface Drift {
  readonly at: number;
  readonly clock: Clock;
}

function collectClocks(events: readonly TraceEvent[]): Map<string, Drift[]> {
  const clocks = new Map<string, Drift[]>();
  const core = new Set<string>();
  for (const { kind, node, at, data } of events) {
    const names = kind === 'liveness' ? (data as { core: string[] }).core : [node];
    const ppm = kind === 'liveness' ? 0 : (data as { ppm?: number } | null)?.ppm;
    if ((kind !== 'clock' && kind !== 'liveness') || ppm === undefined) continue;
    for (const name of names) {
      const known = clocks.get(name) ?? [];
      const last = known.at(-1)?.clock ?? newClock();
      clocks.set(name, [...known, { at, clock: withDrift(last, ppm, at as never) }]);
      core.add(name);
    }
  }
  return clocks;
}

function readClock(clocks: Map<string, Drift[]>, node: string, at: number): number {
  const clock = clocks.get(node)?.findLast((one) => one.at <= at)?.clock ?? newClock();
  return monotonic(clock, at as never);
}

// Disks.

/** For each crash, returns the disk image that a part has and the images that are allowed. */
function collectDiskImages({ events, states }: ObservedRun): [string, string[]][] {
  const found: [string, string[]][] = [];
  const allowed = new Map<string, string[]>();
  const durables = new Map<string, string>();
  for (const { step, node, text } of states) {
    const { parts } = JSON.parse(text) as { parts: Record<string, { durable: object | null }> };
    const durable = canonical((parts['mouth']?.durable ?? null) as never);
    const event = events[step];
    const isUp = event?.kind !== 'crash';
    const previous = durables.get(node) ?? 'null';
    // A mid-step crash can leave an image that no completed step has shown.
    if (!isUp && !event.text.includes('"after"')) {
      found.push([durable, [previous, ...(allowed.get(node) ?? [])]]);
    }
    if (!isUp) allowed.delete(node);
    durables.set(node, durable);
    const context = parseContext(text);
    if (context) allowed.set(node, tornImages(durable, context));
  }
  return found;
}

type DurableFields = { readonly asked: number; readonly heard: number; readonly last: string };

function parseContext(text: string): DurableFields | null {
  const { parts } = JSON.parse(text) as {
    parts: Record<string, { context: DurableFields; value: unknown }>;
  };
  const mouth = parts['mouth'];
  return mouth && mouth.value !== null ? mouth.context : null;
}

/** Returns the images that a torn write of this context can leave, one per prefix of the fields. */
function tornImages(durable: string, { asked, heard, last }: DurableFields): string[] {
  const before = (JSON.parse(durable) as DurableFields | null) ?? { asked: 0, heard: 0, last: '' };
  const steps = [{ asked }, { asked, heard }, { asked, heard, last }];
  return steps.map((step) => canonical({ ...before, ...step }));
}
