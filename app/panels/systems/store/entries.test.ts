/** wrpme's entries at the playhead, on one server and in a hive. */
import { describe, expect, it } from 'vitest';
import { hashToId } from '../../../../scenarios/shared/circle.ts';
import type { Json } from '../../../../sim-core/base/json.ts';
import { openMoments } from '../../../../sim-core/trace/moment.ts';
import { computeSpans } from '../../../../sim-core/trace/spans.ts';
import type { OpenRun } from '../../../model/run/open-run.ts';
import { sampleRun } from '../../../testing/sample-run.ts';
import { buildTrace, type EventSpec } from '../../../timeline/testing/build-trace.ts';
import { computeEntries, type EntryRow } from './entries.ts';
import { computeStoreStep } from '../shared/store-step.ts';

describe('on one server', () => {
  const run = sampleRun({ seed: 1 });
  const [first = -1, second = -1] = findFacts(run, 'committed');

  it('lists an entry’s writes and marks its changes', () => {
    expect(rowsAt(run, run.trace.lastBefore(run.trace.at(first) - 1))).toEqual([]);
    expect(rowsAt(run, first)).toEqual(['car sedan 1 server* B']);
    expect(rowsAt(run, second)).toEqual(['car roadster 2 server* B A']);
    expect(rowsAt(run, run.trace.length - 1)).toEqual(['car roadster 2 server B A']);
  });

  it('still lists a removed entry', () => {
    const context = { entries: { car: entry('sedan', 1) }, versions: { car: 1 } };
    const removed = { entries: {}, versions: { car: 2 } };
    const steps = [step('N1', context), step('N1', removed)];
    expect(rowsAt(createRun(steps), 1)).toEqual(['car null 2 N1*']);
  });
});

it('reports a written entry as lost if it is in no memory and on no disk', () => {
  const context = { entries: {}, versions: {} };
  const steps = [step('N1', context), commit('N1', 'sedan', 'A#1'), step('N1', context)];
  expect(rowsAt(createRun(steps), 2)).toEqual(['car null 1  A']);
  const removed = [...steps, commit('N1', null, 'B#1')];
  expect(rowsAt(createRun(removed), 3)).toEqual([]);
});

describe('in a hive', () => {
  const place = hashToId('car');
  const ownerRange = { after: place - 10, upto: place + 10 };
  const otherRange = { after: place + 10, upto: place - 10 };
  const replica = (version: number) => ({
    copies: { car: { ...entry('sedan', version), of: 'N1' } },
  });

  it('shows an entry’s owner and replicas, including stale ones', () => {
    const steps = [
      step('N1', { owns: ownerRange, entries: { car: entry('coupe', 2) }, versions: { car: 2 } }),
      step('N2', { owns: otherRange, entries: {}, versions: {}, ...replica(1) }),
      step('N3', { owns: otherRange, entries: {}, versions: {}, ...replica(2) }),
    ];
    expect(rowsAt(createRun(steps), 2)).toEqual(['car coupe 2 N1 (N2 1 old, N3 2)']);
  });

  it('shows a migrating entry on two nodes, with one owner', () => {
    const held = { entries: { car: entry('sedan', 1) }, versions: { car: 1 } };
    const replicas = { copies: { car: { ...entry('sedan', 1), of: 'N2' } } };
    const steps = [
      step('N1', { owns: otherRange, ...held }),
      step('N2', { owns: ownerRange, ...held }),
      step('N3', { owns: otherRange, entries: {}, versions: {}, ...replicas }),
      step('N1', { owns: otherRange, entries: {}, versions: { car: 1 } }),
    ];
    const there = 'car sedan 1 N2 (N3 1)';
    expect(rowsAt(createRun(steps), 2)).toEqual(['car sedan 1 N1 of N2', there]);
    expect(rowsAt(createRun(steps), 3)).toEqual([there]);
  });

  it('links each entry to its own write when two rings write the same version', () => {
    const holds = (content: string) => ({
      owns: ownerRange,
      versions: { car: 1 },
      entries: { car: entry(content, 1) },
    });
    const steps = [
      step('N1', holds('sedan')),
      commit('N1', 'sedan', 'A#1'),
      step('N2', holds('coupe')),
      commit('N2', 'coupe', 'B#1'),
    ];
    const run = createRun(steps);
    const rows = computeEntries(run.trace, computeStoreStep(run, 3, 'store'));
    expect(rows.map(({ content, written: event }) => [content, event])).toEqual([
      ['sedan', 1],
      ['coupe', 3],
    ]);
  });
});

function entry(content: string, version: number) {
  return { content, version };
}

function step(node: string, context: { readonly [field: string]: Json }): EventSpec {
  return { ms: 1, kind: 'step', node, part: 'store', type: 'x', state: 'serving', context };
}

function commit(node: string, value: string | null, request: string): EventSpec {
  const data = { store: node, key: 'car', version: 1, value };
  return { ms: 1, kind: 'fact', node, part: 'store', type: 'committed', data, request };
}

function createRun(steps: readonly EventSpec[]) {
  const trace = buildTrace(['N1', 'N2', 'N3'], steps, ['ring', 'store']);
  return { trace, momentAt: openMoments(trace, computeSpans(trace)) };
}

function findFacts({ trace }: OpenRun, fact: string): readonly number[] {
  const all = Array.from({ length: trace.length }, (_, event) => event);
  return all.filter((event) => trace.kind(event) === 'fact' && trace.type(event) === fact);
}

type RunData = Parameters<typeof computeStoreStep>[0];

/**
 * Formats rows as "car roadster 2 server* B A (N2 1 old)": `*` marks a change, and B and A are the
 * writers.
 */
function rowsAt(run: RunData, event: number): readonly string[] {
  return computeEntries(run.trace, computeStoreStep(run, event, 'store')).map(formatRow);
}

function formatRow({
  alias,
  content,
  version,
  node,
  changed,
  strayFrom,
  writes,
  replicas,
}: EntryRow) {
  const kept = replicas.map((one) => `${one.node} ${one.version}${one.isOld ? ' old' : ''}`);
  return [
    alias,
    String(content),
    version,
    `${node}${changed ? '*' : ''}`,
    ...(strayFrom === null ? [] : [`of ${strayFrom}`]),
    ...writes.map(({ client }) => client),
    ...(kept.length === 0 ? [] : [`(${kept.join(', ')})`]),
  ].join(' ');
}
