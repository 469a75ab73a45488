import { describe, expect, it } from 'vitest';
import { buildTrace, type EventSpec } from '../../../timeline/testing/build-trace.ts';
import { getLogLosses } from './losses.ts';

describe('lost log entries', () => {
  it('include overwritten entries, with whether they were committed', () => {
    const trace = buildTrace(['S1'], [logStep(1, ['1a', '1b'], 1), logStep(2, ['1a', '2c']), end]);
    expect(listLosses(trace)).toEqual(['S1 lost b of term 1 at 2']);
    const committed = buildTrace(['S1'], [logStep(1, ['1a'], 1), logStep(2, ['2c']), end]);
    expect(listLosses(committed)).toEqual(['S1 lost a of term 1 at 1, committed']);
  });

  it('include truncated entries', () => {
    expect(
      listLosses(buildTrace(['S1'], [logStep(1, ['1a', '1b', '1c']), logStep(2, ['1a']), end])),
    ).toEqual(['S1 lost b of term 1 at 2', 'S1 lost c of term 1 at 3']);
  });

  it('include entries lost in a crash, once the server restarts', () => {
    const crash: EventSpec = { ms: 2, kind: 'crash', node: 'S1', state: null };
    const trace = buildTrace(['S1'], [logStep(1, ['1a', '1b']), crash, logStep(3, ['1a']), end]);
    expect(listLosses(trace)).toEqual(['S1 lost b of term 1 at 2']);
  });

  it('exclude appended and compacted entries', () => {
    expect(
      listLosses(buildTrace(['S1'], [logStep(1, ['1a']), logStep(2, ['1a', '1b']), end])),
    ).toEqual([]);
    const compacted = logStep(2, ['1b', '1c'], 2, 2);
    expect(listLosses(buildTrace(['S1'], [logStep(1, ['1a', '1b'], 1), compacted, end]))).toEqual(
      [],
    );
    const all = logStep(2, ['1c'], 2, 3);
    expect(listLosses(buildTrace(['S1'], [logStep(1, ['1a', '1b'], 2), all, end]))).toEqual([]);
  });

  it('exclude compacted entries if a recording uses lastIncludedIndex', () => {
    const first = logStep(1, ['1a', '1b'], 1);
    const { log } = logStep(2, ['1b', '1c']).context;
    const { log: before } = first.context;
    const withCommit = (fields: object) => ({ commitIndex: 2, ...fields });
    const old = { ...first, context: withCommit({ log: before, lastIncludedIndex: 0 }) };
    const compacted = { ...first, ms: 2, context: withCommit({ log, lastIncludedIndex: 1 }) };
    expect(listLosses(buildTrace(['S1'], [old, compacted, end]))).toEqual([]);
  });

  it('include entries that conflict with an installed snapshot', () => {
    const own = logStep(1, ['1a', '1b', '1c'], 1);
    const installed = [own, logStep(2, [], 4, 5, 2), end];
    expect(listLosses(buildTrace(['S1'], installed))).toEqual([
      'S1 lost b of term 1 at 2',
      'S1 lost c of term 1 at 3',
    ]);
    const data = { index: 2, term: 1, command: null };
    const applied: EventSpec = { ms: 1, kind: 'fact', node: 'S2', type: 'applied', data };
    expect(listLosses(buildTrace(['S1', 'S2'], [applied, ...installed]))).toEqual([
      'S1 lost c of term 1 at 3',
    ]);
  });

  it('exclude entries if the snapshot ends in their term', () => {
    const installed = [logStep(1, ['1a', '2b', '2c'], 1), logStep(2, [], 4, 5, 2), end];
    expect(listLosses(buildTrace(['S1'], installed))).toEqual([]);
  });

  it('include entries after a snapshot that is installed again', () => {
    const later = logStep(1, ['1f'], 6, 6, 1);
    expect(listLosses(buildTrace(['S1'], [later, logStep(2, [], 5, 6, 1), end]))).toEqual([
      'S1 lost f of term 1 at 6, committed',
    ]);
  });
});

function listLosses(trace: ReturnType<typeof buildTrace>): string[] {
  return getLogLosses(trace).map(({ lane, index, term, name, committed }) => {
    const where = `${trace.nodes[lane]?.name} lost ${name} of term ${term} at ${index}`;
    return committed ? `${where}, committed` : where;
  });
}

/** Entry `1a` is `write a` in term 1. Entries before `firstIndex` are in a snapshot. */
function logStep(ms: number, entries: string[], commitIndex = 0, firstIndex = 1, lastTerm = 1) {
  const log = entries.map((one) => {
    return { term: Number(one[0]), command: { op: 'write', value: one.slice(1) } };
  });
  const snapshot = firstIndex === 1 ? null : { lastIndex: firstIndex - 1, lastTerm };
  const context = { log, commitIndex, firstIndex, snapshot };
  return { ms, kind: 'step', node: 'S1', state: 'follower', context } as const;
}

const end: EventSpec = { ms: 9, kind: 'note', node: 'S1', data: 'the end' };
