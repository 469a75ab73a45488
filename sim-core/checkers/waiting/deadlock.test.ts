import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { crashes, executes, reports } from '../../testing/events/request-events.ts';
import { event, judgeEvents, type EventBuilder } from '../../testing/events/event-builder.ts';
import { awaits, has, releases, resumes, uses, wants } from '../../testing/events/waiting.ts';
import type { ClaimInfo } from '../claims/claim.ts';
import { readFact } from '../claims/stated.ts';
import { deadlockFree } from './deadlock.ts';
import { WaitForGraph, type WaitForOptions } from './wait-for.ts';

const WORDS: ClaimInfo = {
  name: 'deadlock-free',
  kind: 'always',
  sentence: 'There is no cycle of waits.',
  source: 'Coffman, Elphick and Shoshani, System Deadlocks, 1971',
};

function verdict(story: readonly EventBuilder[], options?: WaitForOptions) {
  return judgeEvents(deadlockFree(WORDS, options), story);
}

describe('a deadlock', () => {
  it('occurs when two clients each hold what the other wants', () => {
    const story = [has('A', 'x'), has('B', 'y'), wants('A', 'y'), wants('B', 'x')];
    expect(verdict([...story, releases('A', 'y')])).toEqual({
      outcome: 'violated',
      sentence: 'B holds y and wants x; A holds x and wants y.',
      witness: [0, 1, 2, 3],
      premises: 2,
    });
    expect(verdict(story.slice(0, 3))).toMatchObject({ outcome: 'holds', premises: 1 });
  });

  it('occurs when two clients both try to upgrade a shared lock', () => {
    const shared = [has('A', 'x', 'shared'), has('B', 'x', 'shared')];
    expect(verdict([...shared, wants('A', 'x'), wants('B', 'x')])).toMatchObject({
      sentence: 'B shares x and wants it exclusively; A shares x and wants it exclusively.',
      witness: [0, 1, 2, 3],
    });
    const oneGivesUp = [wants('A', 'x'), releases('A', 'x'), wants('B', 'x')];
    expect(verdict([...shared, ...oneGivesUp]).outcome).toBe('holds');
    const oneLeaves = [wants('A', 'x'), releases('B', 'x', 'shared'), wants('B', 'x')];
    expect(verdict([...shared, ...oneLeaves]).outcome).toBe('holds');
    // A client that abandons its upgrade still has the shared lock.
    const stillShares = [has('B', 'y'), ...oneGivesUp, wants('A', 'y')];
    expect(verdict([...shared, ...stillShares]).sentence).toBe(
      'A shares x and wants y; B holds y and wants x.',
    );
  });

  it('can be completed by an acquisition as well as by a request', () => {
    const story = [wants('A', 'x'), has('A', 'y'), wants('B', 'y'), has('B', 'x')];
    expect(verdict(story)).toMatchObject({
      sentence: 'B holds x and wants y; A holds y and wants x.',
      witness: [0, 1, 2, 3],
    });
  });

  it('does not occur if all locks are shared', () => {
    const story = [has('A', 'x', 'shared'), has('B', 'y', 'shared'), wants('A', 'y', 'shared')];
    expect(verdict([...story, wants('B', 'x', 'shared')]).outcome).toBe('holds');
  });

  it('is reported as its shortest cycle', () => {
    const long = [has('A', 'x'), has('B', 'y'), has('C', 'z'), wants('B', 'z'), wants('C', 'x')];
    const both = [...long, awaits('B', 'B#1', 'A'), wants('A', 'y')];
    expect(verdict(both).sentence).toBe("A wants y; B holds y and waits for A's reply to B#1.");
  });

  it('excludes clients that only wait for the cycle', () => {
    const held = [has('A', 'a'), has('B', 'b'), has('C', 'c'), has('D', 'd')];
    const waits = [wants('C', 'b'), wants('B', 'd'), wants('D', 'a'), wants('A', 'e')];
    const both = [has('B', 'e'), wants('A', 'b'), wants('A', 'c')];
    expect(verdict([...held, ...waits, ...both]).sentence).toBe(
      'B holds e and wants d; D holds d and wants a; A holds a and wants e.',
    );
    const graph = new WaitForGraph();
    [...held, wants('A', 'b'), wants('A', 'c'), ...waits.slice(0, 3)].forEach((build, index) =>
      graph.see(build(index)),
    );
    expect(graph.cycleThrough('A')?.map(({ from }) => from)).toEqual(['A', 'B', 'D']);
  });

  it('can include both calls and locks', () => {
    const story = [has('A', 'x'), awaits('A', 'A#1', 'B/worker'), wants('B', 'x')];
    expect(verdict(story)).toMatchObject({
      sentence: "B wants x; A holds x and waits for B/worker's reply to A#1.",
      witness: [0, 1, 2],
    });
    expect(verdict([...story.slice(0, 2), resumes('A', 'A#1'), wants('B', 'x')]).outcome).toBe(
      'holds',
    );
  });

  it('does not occur if the reply is already in flight', () => {
    const calls = [awaits('A', 'A#1', 'B'), awaits('B', 'B#1', 'A')];
    expect(verdict(calls).outcome).toBe('violated');
    expect(verdict([calls[0]!, executes('B', 'A#1'), calls[1]!]).outcome).toBe('holds');
    expect(verdict([calls[0]!, executes('B', 'A#0'), calls[1]!]).outcome).toBe('violated');
  });

  it('can include the lock’s queue, if it has one', () => {
    // A shares x, B wants it exclusively, and C queues behind B for a shared lock.
    const queue = [
      has('A', 'x', 'shared'),
      has('C', 'y'),
      wants('B', 'x'),
      wants('C', 'x', 'shared'),
    ];
    const story = [...queue, wants('A', 'y')];
    expect(verdict(story).outcome).toBe('holds');
    expect(verdict(story, { queue: 'first come, first served' })).toMatchObject({
      sentence: 'A shares x and wants y; C holds y and wants x; B wants x.',
      outcome: 'violated',
    });
  });

  it('ends when a client crashes, although its locks stay held', () => {
    const story = [has('A', 'x'), has('B', 'y'), wants('A', 'y'), crashes('A')];
    expect(verdict([...story, wants('B', 'x')]).outcome).toBe('holds');
    const restarted = [...story, wants('A', 'y'), wants('B', 'x')];
    expect(verdict(restarted).outcome).toBe('violated');
    expect(verdict(restarted, { onCrash: 'freed' }).outcome).toBe('holds');
  });

  it('drops the waits of a crashed node, whichever node reported them', () => {
    const mode = 'exclusive';
    const reportedByServer = (fact: 'wants' | 'holds', by: string, resource: string) =>
      reports('S', { fact, resource, mode, by });
    const held = [
      reportedByServer('holds', 'A', 'x'),
      reportedByServer('holds', 'B/t', 'y'),
      reportedByServer('wants', 'A', 'y'),
    ];
    const last = reportedByServer('wants', 'B/t', 'x');
    const nodes = ['A', 'B', 'S'].map((node) => event('start', { node }));
    expect(verdict([...nodes, ...held, crashes('S'), last]).outcome).toBe('violated');
    expect(verdict([...nodes, ...held, crashes('A'), last]).outcome).toBe('holds');
    expect(verdict([...nodes, ...held, last]).sentence).toBe(
      'B/t holds y and wants x; A holds x and wants y.',
    );
    // A thread whose name has no node prefix is on the node that reports it.
    const threads = [
      reportedByServer('holds', 't1', 'x'),
      reportedByServer('holds', 't2', 'y'),
      reportedByServer('wants', 't1', 'y'),
    ];
    expect(
      verdict([...nodes, ...threads, crashes('S'), reportedByServer('wants', 't2', 'x')]).outcome,
    ).toBe('holds');
  });

  it('ends when the lock server crashes, if its locks are volatile', () => {
    const mode = 'exclusive';
    const reportedByServer = (fact: 'wants' | 'holds', by: string, resource: string) =>
      reports('S', { fact, resource, mode, by });
    const nodes = ['A', 'B', 'S'].map((node) => event('start', { node }));
    // The crash removes everything that S reported about A, both holds and requests.
    const held = [
      reportedByServer('holds', 'A', 'x'),
      crashes('S'),
      reportedByServer('holds', 'B', 'y'),
    ];
    const story = [
      reportedByServer('holds', 'B', 'y'),
      reportedByServer('wants', 'A', 'y'),
      crashes('S'),
      has('B', 'y'),
    ];
    const stories = [
      [...held, reportedByServer('wants', 'A', 'y'), reportedByServer('wants', 'B', 'x')],
      [...story, reportedByServer('holds', 'A', 'x'), reportedByServer('wants', 'B', 'x')],
    ];
    for (const story of stories) {
      expect(verdict([...nodes, ...story]).outcome).toBe('violated');
      expect(verdict([...nodes, ...story], { onCrash: 'freed' }).outcome).toBe('holds');
    }
    // A request that A reported itself survives.
    const own = [has('B', 'y'), wants('A', 'y'), crashes('S'), has('A', 'x'), wants('B', 'x')];
    expect(verdict([...nodes, ...own], { onCrash: 'freed' }).outcome).toBe('violated');
  });

  it('includes only the thread that a call names, not the others on its node', () => {
    const worker = reports('A', { fact: 'awaits', request: 'A#1', of: 'B', by: 'A/w' });
    // Another thread of A may reply.
    expect(verdict([worker, awaits('B', 'B#1', 'A')]).outcome).toBe('holds');
    expect(verdict([worker, awaits('B', 'B#1', 'A/other')]).outcome).toBe('holds');
    expect(verdict([worker, awaits('B', 'B#1', 'A/w')])).toMatchObject({
      outcome: 'violated',
      sentence: "B waits for A/w's reply to B#1; A/w waits for B's reply to A#1.",
    });
  });

  it('does not occur when a client requests a lock that it already holds', () => {
    const queue = { queue: 'first come, first served' } as const;
    const shared = [has('A', 'x', 'shared'), wants('B', 'x'), wants('A', 'x', 'shared')];
    expect(verdict(shared, queue)).toMatchObject({ outcome: 'holds', premises: 1 });
    const alone = [has('A', 'x'), wants('B', 'x'), wants('A', 'x'), wants('A', 'x', 'shared')];
    expect(verdict(alone, queue)).toMatchObject({ outcome: 'holds', premises: 1 });
    // A requests an upgrade, behind a client that waits for A.
    expect(verdict([...shared.slice(0, 2), wants('A', 'x')], queue).sentence).toBe(
      'A shares x and wants it exclusively; B wants x.',
    );
    // A replaces its upgrade with a request for the mode that it already has.
    const two = [has('A', 'x', 'shared'), has('B', 'x', 'shared'), wants('A', 'x')];
    expect(verdict([...two, wants('A', 'x', 'shared'), wants('B', 'x')]).outcome).toBe('holds');
  });

  it('can involve a single thread if the lock is not reentrant', () => {
    const again = (who: string, mode: 'shared' | 'exclusive', behind?: 'writers'): EventBuilder =>
      reports(who, {
        fact: 'wants',
        resource: 'x',
        mode,
        again: true,
        ...(behind ? { behind } : {}),
      });
    expect(verdict([has('A', 'x'), again('A', 'exclusive')])).toMatchObject({
      outcome: 'violated',
      sentence: 'A holds x and wants it again.',
    });
    const reads = [has('R', 'x', 'shared'), wants('W', 'x')];
    expect(verdict([...reads, again('R', 'shared')]).outcome).toBe('holds');
    expect(verdict([...reads, again('R', 'shared', 'writers')]).sentence).toBe(
      'R shares x and wants it again; W wants x.',
    );
  });

  it('occurs in a pool only if all of its holders are stuck', () => {
    const wantsAny = (who: string): EventBuilder =>
      reports(who, { fact: 'wants', resource: 'threads', mode: 'exclusive', pool: true });
    const pool = [has('Q1', 'threads'), has('Q2', 'threads'), wantsAny('D')];
    expect(verdict([...pool, awaits('Q1', 'D', 'D')]).outcome).toBe('holds');
    expect(verdict([...pool, awaits('Q1', 'D', 'D'), awaits('Q2', 'D', 'D')])).toMatchObject({
      outcome: 'violated',
      sentence: "Q2 holds threads and waits for D's reply to D; D wants threads.",
    });
  });

  it('check keeps the queue position of a client that repeats its request', () => {
    const queue = { queue: 'first come, first served' } as const;
    const story = [has('A', 'x'), wants('B', 'x'), wants('C', 'x'), wants('B', 'x')];
    // B is ahead of C, so C waits for B but B does not wait for C.
    expect(verdict([...story, has('C', 'y'), wants('B', 'y')], queue).outcome).toBe('violated');
    expect(verdict([...story, has('B', 'y'), wants('C', 'y')], queue).outcome).toBe('holds');
  });

  it('check is vacuous if no client waited', () => {
    expect(verdict([])).toMatchObject({ outcome: 'holds', premises: 0 });
    expect(verdict(uses('A', 'x')).sentence).toBe('1 wait, and no deadlock.');
  });
});

describe('for any sequence of facts', () => {
  it.each<WaitForOptions>([{}, { queue: 'first come, first served' }])(
    'a cycle is found at the fact that closes it: $queue',
    async (options) => {
      await fc.assert(
        fc.property(fc.array(anyFact, { maxLength: 40 }), (story) => {
          const graph = new WaitForGraph(options);
          story.every((build, index) => {
            const change = graph.see(build(index));
            const found = change !== null && graph.cycleThrough(change.by) !== null;
            const closed = isCyclic(PARTIES, (one) => graph.edgesFrom(one).map(({ to }) => to));
            expect(found).toBe(closed);
            return !closed;
          });
        }),
        { numRuns: 150 },
      );
    },
  );
});

const PARTIES = ['A', 'B', 'C', 'D'];

const anyFact: fc.Arbitrary<EventBuilder> = fc
  .record({
    who: fc.constantFrom(...PARTIES),
    what: fc.constantFrom(wants, wants, has, has, releases),
    resource: fc.constantFrom('x', 'y', 'z'),
    mode: fc.constantFrom('shared' as const, 'exclusive' as const),
    of: fc.constantFrom(null, null, null, ...PARTIES),
  })
  .map(({ who, what, resource, mode, of }) =>
    of === null ? what(who, resource, mode) : awaits(who, resource, of),
  );

/**
 * Five philosophers sit around a table (Dijkstra, "Hierarchical Ordering of Sequential Processes",
 * 1971). Each takes one fork, then the other, eats, and puts both down.
 */
describe('dining philosophers', () => {
  const FORKS = 5;
  // Rounds that up to two philosophers skip. In a fully random order, it is rare for all five to
  // hold one fork each.
  const anyOrder = fc
    .array(fc.shuffledSubarray([0, 1, 2, 3, 4], { minLength: 3 }), { maxLength: 16 })
    .map((rounds) => rounds.flat());

  it('are reported as deadlocked exactly when there is a cycle', async () => {
    let cycles = 0;
    await fc.assert(
      fc.property(anyOrder, (order) => {
        const story = dine(order, (seat) => [seat, (seat + 1) % FORKS]);
        const graph = new WaitForGraph();
        const closed = story.findIndex((_, last) => hasCycle(story.slice(0, last + 1)));
        const found = story.findIndex((build, index) => {
          const change = graph.see(build(index));
          return change !== null && graph.cycleThrough(change.by) !== null;
        });
        expect(found).toBe(closed);
        if (found >= 0) cycles++;
      }),
      { numRuns: 120 },
    );
    expect(cycles).toBeGreaterThan(10);
  });

  it('are all five named in the verdict', () => {
    const left = [0, 1, 2, 3, 4].flatMap((seat) => [seat, seat]);
    const { sentence, witness } = verdict(
      dine([...left, ...left], (seat) => [seat, (seat + 1) % 5]),
    );
    expect(sentence.split('; ').length).toBe(FORKS);
    expect(sentence).toContain('P4 holds fork 4 and wants fork 0');
    expect(witness.length).toBe(2 * FORKS);
  });

  it('never deadlock if each takes the lower-numbered fork first', async () => {
    await fc.assert(
      fc.property(anyOrder, (order) => {
        const story = dine(order, (seat) => [
          Math.min(seat, (seat + 1) % FORKS),
          Math.max(seat, (seat + 1) % FORKS),
        ]);
        expect(verdict(story).outcome).toBe('holds');
      }),
      { numRuns: 60 },
    );
  });
});

/** Returns the facts for this order of moves. A blocked philosopher skips the move. */
function dine(
  order: readonly number[],
  getForks: (seat: number) => readonly number[],
): EventBuilder[] {
  const story: EventBuilder[] = [];
  const holder = new Map<number, number>();
  const done = new Map<number, number>();
  for (const seat of order) {
    const step = done.get(seat) ?? 0;
    const fork = getForks(seat)[step < 2 ? 0 : 1] ?? 0;
    const who = `P${seat}`;
    const what = `fork ${fork}`;
    if (step === 4) {
      story.push(...getForks(seat).map((one) => releases(who, `fork ${one}`)));
      for (const one of getForks(seat)) holder.delete(one);
    } else if (step % 2 === 0) story.push(wants(who, what));
    else if (holder.has(fork)) continue;
    else {
      story.push(has(who, what));
      holder.set(fork, seat);
    }
    done.set(seat, (step + 1) % 5);
  }
  return story;
}

/** Brute force: rebuilds the wait-for relation from all facts, then takes its closure. */
function hasCycle(story: readonly EventBuilder[]): boolean {
  const holder = new Map<string, string>();
  const wanted = new Map<string, string>();
  story.forEach((build, index) => {
    const factEvent = build(index);
    const fact =
      readFact(factEvent, 'wants') ??
      readFact(factEvent, 'holds') ??
      readFact(factEvent, 'releases');
    if (factEvent.type === 'wants') wanted.set(factEvent.node, fact?.resource ?? '');
    if (factEvent.type === 'holds') wanted.delete(factEvent.node);
    if (factEvent.type === 'holds') holder.set(fact?.resource ?? '', factEvent.node);
    if (factEvent.type === 'releases') holder.delete(fact?.resource ?? '');
  });
  const who = ['P0', 'P1', 'P2', 'P3', 'P4'];
  return isCyclic(who, (one) => [holder.get(wanted.get(one) ?? '') ?? '']);
}

/** True if a party reaches itself (Warshall's algorithm). */
function isCyclic(who: readonly string[], next: (one: string) => readonly string[]): boolean {
  const reached = new Map(who.map((one) => [one, new Set(next(one))]));
  for (const by of who) {
    for (const from of reached.values()) {
      if (from.has(by)) for (const to of reached.get(by) ?? []) from.add(to);
    }
  }
  return who.some((one) => reached.get(one)?.has(one));
}
