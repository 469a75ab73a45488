/**
 * Checks the state panels against every lesson that has one. The panels read parts by name, so a
 * part that changes shape fails here.
 */
import { describe, expect, it } from 'vitest';
import { SCENARIOS } from '../../../scenarios/all.ts';
import { stated } from '../../../sim-core/checkers/stated.ts';
import { keptIn } from '../../session/tabs.ts';
import type { OpenRun } from '../../run/open-run.ts';
import { socketsAt, socketsOf } from '../../survey/sockets.ts';
import { sampleRun } from '../../testing/sample-run.ts';
import { tablesAt, type TreeNow } from './conditions/conditions-at.ts';
import { entriesAt } from './entries.ts';
import { commitsUpTo, storeFacts, type CommitFact } from '../../survey/store-facts.ts';
import { jobRingAt } from './job-ring/job-ring.ts';
import { ranksAt } from './ranks.ts';
import { statesAt } from './states/states-at.ts';
import { treeOf } from './tree.ts';
import { turnAt } from './turn.ts';
import { watchersAt } from './watchers.ts';

const RUNS = SCENARIOS.flatMap(({ lesson: { id, seed, variants } }): [string, OpenRun][] => {
  const run = sampleRun({ scenario: id, variant: variants[0]?.id ?? '', seed });
  return keptIn(run.trace) === null ? [] : [[id, run]];
});

/** In this lesson, the first master exits before any message reaches its table. */
const GIVES_UP = 'proxy/discovery';

const last = ({ trace }: OpenRun) => trace.length - 1;

describe('every written entry has a row', () => {
  it.each(RUNS.filter(([, { trace }]) => keptIn(trace)?.shape === 'entries'))('%s', (_id, run) => {
    const rows = entriesAt(run.trace, turnAt(run, last(run), 'store'));
    const written = [...lastWrites(run)].filter(([, { value }]) => value !== null);
    const aliases = rows.map(({ alias }) => alias);
    expect(aliases.length).toBeGreaterThan(0);
    expect(aliases).toEqual(expect.arrayContaining(written.map(([alias]) => alias)));
  });
});

describe('the leader’s tree has the latest commits, and every watcher is listed', () => {
  it.each(RUNS.filter(([, { trace }]) => keptIn(trace)?.shape === 'tree'))('%s', (_id, run) => {
    const { trace } = run;
    const turn = turnAt(run, last(run), 'kvs');
    expect(ranksAt(trace, turn)[0]).toMatchObject({ standing: 'leader', behind: 0 });
    const held = new Map(treeOf(trace, turn.keepers[0]!, last(run)).map((row) => [row.key, row]));
    for (const [key, { value }] of lastWrites(run)) {
      if (typeof value === 'string') expect(held.get(key)?.value?.join('')).toBe(value);
    }
    const watchers = watchersAt(trace, last(run)).map(({ name }) => name);
    const named = storeFacts(trace).flatMap((fact) => stated(fact, 'watches')?.watcher ?? []);
    expect(watchers).toEqual(expect.arrayContaining(named));
  });
});

describe('sockets connect to known addresses, and messages appear in their queues', () => {
  it.each(RUNS.filter(([, { trace }]) => keptIn(trace)?.shape === 'sockets'))('%s', (_id, run) => {
    const { trace, momentAt } = run;
    const addresses = socketsOf(trace).map(({ address }) => address);
    for (const { type, connects } of socketsOf(trace)) {
      expect(type).toMatch(/^[A-Z]{3,6}$/);
      expect(addresses).toEqual(expect.arrayContaining([...connects]));
    }
    const held = run.spans.messages.flatMap(({ sent }) => {
      const { links, dropped } = socketsAt(trace, momentAt(sent));
      return [...dropped, ...links.flatMap(({ queues }) => queues.flatMap((one) => one.messages))];
    });
    expect(held.length).toBeGreaterThan(0);
  });
});

describe('a ring’s clock face shows all its members and jobs', () => {
  it.each(RUNS.filter(([, { trace }]) => keptIn(trace)?.shape === 'ring'))('%s', (_id, run) => {
    const ring = jobRingAt(run.trace, run.momentAt(last(run)), {
      master: 'master',
      member: 'member',
    });
    expect(ring?.members.every(({ hour }) => hour > 0)).toBe(true);
    expect(ring?.lists[0]?.members.length).toBeGreaterThan(0);
    expect(ring?.jobs.some(({ done }) => done.length > 0)).toBe(true);
  });
});

describe('queries have a state, and their threads and connections are counted', () => {
  it.each(RUNS.filter(([, { trace }]) => keptIn(trace)?.shape === 'states'))('%s', (_id, run) => {
    const kept = keptIn(run.trace);
    if (kept?.shape !== 'states') throw new Error('other shapes are filtered out above');
    const { things, slots } = statesAt(run, last(run), kept);
    const states = kept.rows.flat();
    expect(things.length).toBeGreaterThan(0);
    for (const { state, by } of things) {
      expect(states).toContain(state);
      expect(run.trace.nodes.map(({ name }) => name)).toContain(by);
    }
    expect(slots.length).toBeGreaterThan(1);
    for (const { size, taken } of slots) expect(size).toBeGreaterThanOrEqual(taken.length);
    expect(slots.every(({ size }) => size > 0)).toBe(true);
  });
});

describe('every message in a register table is batched, queued or unmatched', () => {
  it.each(RUNS.filter(([, { trace }]) => keptIn(trace)?.shape === 'conditions'))(
    '%s',
    (id, run) => {
      const kept = keptIn(run.trace);
      if (kept?.shape !== 'conditions') throw new Error('other shapes are filtered out above');
      const tables = tablesAt(run, last(run), kept.part);
      expect(tables.length).toBeGreaterThan(0);
      for (const { events, pushes, batches, unwanted } of tables) {
        expect(events.length).toBeGreaterThan(0);
        if (id !== GIVES_UP) expect(pushes.length).toBeGreaterThan(0);
        const seen = new Set([
          ...batches.flatMap(({ messages }) => messages.map(({ source }) => source)),
          ...events.flatMap(({ tree }) => (tree ? heldIn(tree) : [])),
          ...unwanted.map(({ message }) => message.source),
        ]);
        expect(seen).toEqual(new Set(pushes.map(({ message }) => message.source)));
      }
    },
  );
});

function heldIn(tree: TreeNow): readonly string[] {
  if ('parts' in tree) return tree.parts.flatMap(heldIn);
  return [...tree.taken, ...tree.waiting].map(({ message }) => message.source);
}

function lastWrites(run: OpenRun): ReadonlyMap<string, CommitFact> {
  return new Map(commitsUpTo(run.trace, last(run)).map((commit) => [commit.key, commit]));
}
