/**
 * Property tests of the kernel over random worlds that use every feature. Each world runs twice.
 */
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { keyedLuck } from '../base/luck.ts';
import { canonical } from '../base/json.ts';
import { INSTANT, watch, type Tiny, type Watched } from '../testing/tiny.ts';
import { watchTwice } from '../testing/twice.ts';
import { drifting, monotonic, newClock, type Clock } from './clock.ts';
import type { TraceEvent } from './event.ts';
import type { Intervention } from './interventions.ts';
import type { Order } from './order.ts';
import { referenceStepper, standardStepper } from './stepper.ts';
import { handled, nodeFault, troubled } from './testing/trouble.ts';
import { runWorld } from './run-world.ts';
import { BOUNDS } from './world.ts';

const options = { numRuns: 25 };

describe('a run', () => {
  it('with interventions is deterministic, and the same under both steppers', () => {
    fc.assert(
      fc.property(handled(), (tiny) => {
        const run = watchTwice(tiny);
        const reference = watch({ ...tiny, stepper: referenceStepper() });
        expect(reference.fingerprint).toBe(run.fingerprint);
        expect(reference.states).toEqual(run.states);
      }),
      options,
    );
  });

  it('has the same fingerprint and states under both steppers', () => {
    law((tiny, run) => {
      const reference = watch({ ...tiny, stepper: referenceStepper() });
      expect(reference.fingerprint).toBe(run.fingerprint);
      expect(reference.states).toEqual(run.states);
    });
  });

  it('never has two pending actions with the same name', () => {
    const order: Order = {
      next(pending) {
        const names = pending.map(({ name }) => name);
        expect(new Set(names).size, names.join('\n')).toBe(names.length);
        return names.length > 0 ? 0 : null;
      },
    };
    const interventions = [0, 1].map((n) => ({ ...NOTHING[2]!, n }) as Intervention);
    fc.assert(
      fc.property(handled(), (tiny) => {
        watch({ ...tiny, interventions: [...(tiny.interventions ?? []), ...interventions], order });
      }),
      options,
    );
  });

  it('has the same outcome without a recorder', () => {
    law((tiny, { outcome: watched }) => expect(unwatched(tiny)).toEqual(watched));
  });

  it('reports node states in event order', () => {
    law((_, { states }) => {
      for (const node of new Set(states.map((one) => one.node))) {
        const steps = states.filter((one) => one.node === node).map(({ step }) => step);
        expect(steps).toEqual(steps.toSorted((a, b) => a - b));
      }
    });
  });
});

describe('a node', () => {
  it('does nothing between a crash and its restart', () => {
    law((_, { events }) => {
      const down = new Set<string>();
      for (const { kind, node } of events) {
        if (kind === 'crash') down.add(node);
        else if (kind === 'restart') down.delete(node);
        else if (ITS_OWN.has(kind)) expect(`${kind} ${down.has(node)}`).toBe(`${kind} false`);
      }
    });
  });

  it('takes no steps while paused, though timers fire and the disk syncs', () => {
    law((_, { events }) => {
      const still = new Set<string>();
      for (const { kind, node } of events) {
        if (kind === 'pause') still.add(node);
        else if (kind === 'resume' || kind === 'crash') still.delete(node);
        else if (ACTIVE.has(kind)) expect(`${kind} ${still.has(node)}`).toBe(`${kind} false`);
      }
    });
  });

  it('finds on disk what it persisted, plus at most a prefix of the changes', () => {
    law((_, run) => {
      for (const [found, mayFind] of restartsOf(run)) expect(mayFind).toContain(found);
    });
  });
});

describe('a timer', () => {
  it('fires once per setting, and never early by the node’s clock', () => {
    law((_, { events }) => {
      const clocks = clocksOf(events);
      const fired = new Set<number>();
      for (const { kind, cause, node, at } of events) {
        if (kind !== 'timerFired') continue;
        expect(fired.has(cause)).toBe(false);
        fired.add(cause);
        const set = events[cause]!;
        const { length } = set.data as { length: number };
        const ran = reading(clocks, node, at) - reading(clocks, node, set.at);
        expect(ran).toBeGreaterThanOrEqual(length);
      }
    });
  });

  it('that was cancelled causes no step', () => {
    law((_, { events }) => {
      const over = new Set(
        events.filter(({ kind }) => kind === 'timerCancelled').map((e) => e.cause),
      );
      const steps = events.filter(
        ({ kind, cause }) => kind === 'step' && events[cause]?.kind === 'timerFired',
      );
      const late = steps.filter(({ cause }) => over.has(events[cause]!.cause));
      expect(late).toEqual([]);
    });
  });
});

describe('a message', () => {
  it('is delivered or lost at most once per copy, and only after it is sent', () => {
    law((_, { events }) => {
      const begun = new Set(events.flatMap((e) => (BEGUN.has(e.kind) ? [nameOf(e)] : [])));
      const ended = events.filter(({ kind, cause }) => isEnd(kind, events[cause]?.kind));
      const names = ended.map(nameOf);
      expect(new Set(names).size).toBe(names.length);
      expect(names.filter((name) => !begun.has(name))).toEqual([]);
    });
  });
});

describe('a thread', () => {
  it('serves one input at a time', () => {
    law((_, { events }) => {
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
  it('that matches nothing has no effect', () => {
    law((tiny, run) => {
      const other = watch({ ...tiny, interventions: NOTHING });
      expect([...other.outcome.acted]).toEqual([]);
      expect(other.fingerprint).toBe(run.fingerprint);
    });
  });

  it('does not change earlier events', () => {
    fc.assert(
      fc.property(troubled(), nodeFault, fc.nat(60_000), (tiny, fault, at) => {
        const before = watchTwice(tiny);
        const after = watch({ ...tiny, interventions: [{ do: 'fault', at, fault }] });
        expect(earlier(after.events, at)).toEqual(earlier(before.events, at));
      }),
      options,
    );
  });

  it('that fires a timer early does not change earlier events', () => {
    fc.assert(
      fc.property(troubled(), fc.nat(3), fc.nat(40_000), (tiny, n, at) => {
        const timer = { node: 'A', part: 'mouth', timer: 'tick', key: 'mouth.talking', n };
        const before = watchTwice(tiny);
        const after = watch({ ...tiny, interventions: [{ do: 'hurry', at, ...timer }] });
        expect(earlier(after.events, at)).toEqual(earlier(before.events, at));
        if (after.outcome.acted.size === 0) expect(after.fingerprint).toBe(before.fingerprint);
      }),
      options,
    );
  });
});

function law(holds: (tiny: Tiny, run: Watched) => void): void {
  fc.assert(
    fc.property(troubled(), (tiny) => void holds(tiny, watchTwice(tiny))),
    options,
  );
}

/** Events that require a running process. */
const ITS_OWN: ReadonlySet<string> = new Set([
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
const ACTIVE: ReadonlySet<string> = new Set([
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

const BEGUN: ReadonlySet<string> = new Set(['send', 'duplicate']);

/** Calls between a node's threads also have a `deliver` event, but they are not messages. */
function isEnd(kind: string, cause: string | undefined): boolean {
  return kind === 'lose' || (kind === 'deliver' && cause !== 'call');
}

function nameOf({ kind, node, peer, type, n, copy }: TraceEvent): string {
  const [from, to] = kind === 'send' ? [node, peer] : [peer, node];
  return `${from}>${to} ${type} ${n} ${copy}`;
}

const NOTHING: readonly Intervention[] = [
  { do: 'fault', at: 0, fault: { type: 'restart', node: 'A' } },
  { do: 'fault', at: 5, fault: { type: 'crash', node: 'nobody' } },
  { do: 'hurry', at: 9, node: 'A', part: 'mouth', timer: 'tick', key: 'mouth.talking', n: 99 },
  { do: 'drop', from: 'A', to: 'B', type: 'ask', n: 99, copy: 0 },
  { do: 'when', when: { kind: 'bound' }, fault: { type: 'crash', node: 'A' } },
  { do: 'crashAfter', crashAfter: { node: 'A', part: 'mouth', effect: 'persist', n: 999 } },
];

function earlier(events: readonly TraceEvent[], than: number): TraceEvent[] {
  return events.filter(({ at }) => at < than);
}

function unwatched(tiny: Tiny) {
  const { nodes, network, script, interventions, bounds, seed, disks, ties } = tiny;
  return runWorld({
    nodes,
    network: network ?? INSTANT,
    script: script ?? [],
    interventions: interventions ?? [],
    bounds: { ...BOUNDS, ...bounds },
    choices: keyedLuck(seed ?? 1),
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

function clocksOf(events: readonly TraceEvent[]): Map<string, Drift[]> {
  const clocks = new Map<string, Drift[]>();
  const core = new Set<string>();
  for (const { kind, node, at, data } of events) {
    const names = kind === 'liveness' ? (data as { core: string[] }).core : [node];
    const ppm = kind === 'liveness' ? 0 : (data as { ppm?: number } | null)?.ppm;
    if ((kind !== 'clock' && kind !== 'liveness') || ppm === undefined) continue;
    for (const name of names) {
      const known = clocks.get(name) ?? [];
      const last = known.at(-1)?.clock ?? newClock();
      clocks.set(name, [...known, { at, clock: drifting(last, ppm, at as never) }]);
      core.add(name);
    }
  }
  return clocks;
}

function reading(clocks: Map<string, Drift[]>, node: string, at: number): number {
  const clock = clocks.get(node)?.findLast((one) => one.at <= at)?.clock ?? newClock();
  return monotonic(clock, at as never);
}

// Disks.

/** For each crash, returns the disk image that a part has and the images that are allowed. */
function restartsOf({ events, states }: Watched): [string, string[]][] {
  const found: [string, string[]][] = [];
  const mayFind = new Map<string, string[]>();
  const durables = new Map<string, string>();
  for (const { step, node, text } of states) {
    const { parts } = JSON.parse(text) as { parts: Record<string, { durable: object | null }> };
    const durable = canonical((parts['mouth']?.durable ?? null) as never);
    const event = events[step];
    const isUp = event?.kind !== 'crash';
    const kept = durables.get(node) ?? 'null';
    // A mid-step crash can leave an image that no completed step has shown.
    if (!isUp && !event.text.includes('"after"')) {
      found.push([durable, [kept, ...(mayFind.get(node) ?? [])]]);
    }
    if (!isUp) mayFind.delete(node);
    durables.set(node, durable);
    const context = contextOf(text);
    if (context) mayFind.set(node, beginnings(durable, context));
  }
  return found;
}

type Kept = { readonly asked: number; readonly heard: number; readonly last: string };

function contextOf(text: string): Kept | null {
  const { parts } = JSON.parse(text) as {
    parts: Record<string, { context: Kept; value: unknown }>;
  };
  const mouth = parts['mouth'];
  return mouth && mouth.value !== null ? mouth.context : null;
}

/** Returns the images that a torn write of this context can leave, one per prefix of the fields. */
function beginnings(durable: string, { asked, heard, last }: Kept): string[] {
  const before = (JSON.parse(durable) as Kept | null) ?? { asked: 0, heard: 0, last: '' };
  const steps = [{ asked }, { asked, heard }, { asked, heard, last }];
  return steps.map((step) => canonical({ ...before, ...step }));
}
