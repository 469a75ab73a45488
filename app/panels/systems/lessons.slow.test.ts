/**
 * Checks the state panels against every lesson that has one. The panels read parts by name, so a
 * guide that names the wrong part fails here.
 */
import { describe, expect, it } from 'vitest';
import { SCENARIOS } from '../../../scenarios/all.ts';
import { readFact } from '../../../sim-core/checkers/claims/stated.ts';
import { findStoredData } from '../../session/tabs.ts';
import type { OpenRun } from '../../model/run/open-run.ts';
import { socketsAt } from '../../model/trace-index/sockets.ts';
import { sampleRun } from '../../testing/sample-run.ts';
import { computeTables, type ConditionView } from './proxy/conditions-at.ts';
import { computeEntries } from './store/entries.ts';
import { commitsUpTo, storeFacts, type CommitFact } from '../../model/trace-index/store-facts.ts';
import { computeJobRing } from './ring/job-ring.ts';
import { computeRanks } from './kvs/ranks.ts';
import { computeStates } from './queries/states-at.ts';
import { computeTree } from './kvs/tree.ts';
import { computeStoreStep } from './shared/store-step.ts';
import { computeWatchers } from './kvs/watchers.ts';
import { getSockets } from '../../model/trace-index/socket-list.ts';

const RUNS = SCENARIOS.flatMap(({ lesson: { id, seed, variants } }): [string, OpenRun][] => {
  const run = sampleRun({ scenario: id, variant: variants[0]?.id ?? '', seed });
  return findStoredData(run.trace) === null ? [] : [[id, run]];
});

/** In this lesson, the first master exits before any message reaches its table. */
const GIVES_UP = 'proxy/discovery';

const last = ({ trace }: OpenRun) => trace.length - 1;

describe('every written entry has a row', () => {
  it.each(RUNS.filter(([, { trace }]) => findStoredData(trace)?.shape === 'entries'))(
    '%s',
    (_id, run) => {
      const rows = computeEntries(run.trace, computeStoreStep(run, last(run), 'store'));
      const written = [...getLastWrites(run)].filter(([, { value }]) => value !== null);
      const aliases = rows.map(({ alias }) => alias);
      expect(aliases.length).toBeGreaterThan(0);
      expect(aliases).toEqual(expect.arrayContaining(written.map(([alias]) => alias)));
    },
  );
});

describe('the leader’s tree has the latest commits, and every watcher is listed', () => {
  it.each(RUNS.filter(([, { trace }]) => findStoredData(trace)?.shape === 'tree'))(
    '%s',
    (_id, run) => {
      const { trace } = run;
      const step = computeStoreStep(run, last(run), 'kvs');
      expect(computeRanks(trace, step)[0]).toMatchObject({ standing: 'leader', behind: 0 });
      const held = new Map(
        computeTree(trace, step.stores[0]!, last(run)).map((row) => [row.key, row]),
      );
      for (const [key, { value }] of getLastWrites(run)) {
        if (typeof value === 'string') expect(held.get(key)?.value?.join('')).toBe(value);
      }
      const watchers = computeWatchers(trace, last(run)).map(({ name }) => name);
      const named = storeFacts(trace).flatMap((fact) => readFact(fact, 'watches')?.watcher ?? []);
      expect(watchers).toEqual(expect.arrayContaining(named));
    },
  );
});

describe('sockets connect to known addresses, and messages appear in their queues', () => {
  it.each(RUNS.filter(([, { trace }]) => findStoredData(trace)?.shape === 'sockets'))(
    '%s',
    (_id, run) => {
      const { trace, momentAt } = run;
      const addresses = getSockets(trace).map(({ address }) => address);
      for (const { type, connects } of getSockets(trace)) {
        expect(type).toMatch(/^[A-Z]{3,6}$/);
        expect(addresses).toEqual(expect.arrayContaining([...connects]));
      }
      const held = run.spans.messages.flatMap(({ sent }) => {
        const { links, dropped } = socketsAt(trace, momentAt(sent));
        return [
          ...dropped,
          ...links.flatMap(({ queues }) => queues.flatMap((one) => one.messages)),
        ];
      });
      expect(held.length).toBeGreaterThan(0);
    },
  );
});

describe('a ring’s clock face shows all its members and jobs', () => {
  it.each(RUNS.filter(([, { trace }]) => findStoredData(trace)?.shape === 'ring'))(
    '%s',
    (_id, run) => {
      const ring = computeJobRing(run.trace, run.momentAt(last(run)), {
        master: 'master',
        member: 'member',
      });
      expect(ring?.members.every(({ hour }) => hour > 0)).toBe(true);
      expect(ring?.lists[0]?.members.length).toBeGreaterThan(0);
      expect(ring?.jobs.some(({ done }) => done.length > 0)).toBe(true);
    },
  );
});

describe('queries have a state, and their threads and connections are counted', () => {
  it.each(RUNS.filter(([, { trace }]) => findStoredData(trace)?.shape === 'states'))(
    '%s',
    (_id, run) => {
      const table = findStoredData(run.trace);
      if (table?.shape !== 'states') throw new Error('other shapes are filtered out above');
      const { things, slots } = computeStates(run, last(run), table);
      const states = table.rows.flat();
      expect(things.length).toBeGreaterThan(0);
      for (const { state, by } of things) {
        expect(states).toContain(state);
        expect(run.trace.nodes.map(({ name }) => name)).toContain(by);
      }
      expect(slots.length).toBeGreaterThan(1);
      for (const { size, taken } of slots) expect(size).toBeGreaterThanOrEqual(taken.length);
      expect(slots.every(({ size }) => size > 0)).toBe(true);
    },
  );
});

describe('every message in a register table is batched, queued or unmatched', () => {
  it.each(RUNS.filter(([, { trace }]) => findStoredData(trace)?.shape === 'conditions'))(
    '%s',
    (id, run) => {
      const table = findStoredData(run.trace);
      if (table?.shape !== 'conditions') throw new Error('other shapes are filtered out above');
      const tables = computeTables(run, last(run), table.part);
      expect(tables.length).toBeGreaterThan(0);
      for (const { events, pushes, batches, unwanted } of tables) {
        expect(events.length).toBeGreaterThan(0);
        if (id !== GIVES_UP) expect(pushes.length).toBeGreaterThan(0);
        const seen = new Set([
          ...batches.flatMap(({ messages }) => messages.map(({ source }) => source)),
          ...events.flatMap(({ tree }) => (tree ? listSenders(tree) : [])),
          ...unwanted.map(({ message }) => message.source),
        ]);
        expect(seen).toEqual(new Set(pushes.map(({ message }) => message.source)));
      }
    },
  );
});

function listSenders(tree: ConditionView): readonly string[] {
  if ('parts' in tree) return tree.parts.flatMap(listSenders);
  return [...tree.taken, ...tree.waiting].map(({ message }) => message.source);
}

function getLastWrites(run: OpenRun): ReadonlyMap<string, CommitFact> {
  return new Map(commitsUpTo(run.trace, last(run)).map((commit) => [commit.key, commit]));
}
