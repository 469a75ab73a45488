import { describe, expect, it } from 'vitest';
import { recorded, type WrittenEvent } from '../../timeline/testing/recorded.ts';
import { lossesIn } from './losses.ts';

describe('lost log entries', () => {
  it('include overwritten entries, with whether they were committed', () => {
    const trace = recorded(['S1'], [has(1, ['1a', '1b'], 1), has(2, ['1a', '2c']), end]);
    expect(told(trace)).toEqual(['S1 lost b of term 1 at 2']);
    const committed = recorded(['S1'], [has(1, ['1a'], 1), has(2, ['2c']), end]);
    expect(told(committed)).toEqual(['S1 lost a of term 1 at 1, committed']);
  });

  it('include truncated entries', () => {
    expect(told(recorded(['S1'], [has(1, ['1a', '1b', '1c']), has(2, ['1a']), end]))).toEqual([
      'S1 lost b of term 1 at 2',
      'S1 lost c of term 1 at 3',
    ]);
  });

  it('include entries lost in a crash, once the server restarts', () => {
    const crash: WrittenEvent = { ms: 2, kind: 'crash', node: 'S1', state: null };
    const trace = recorded(['S1'], [has(1, ['1a', '1b']), crash, has(3, ['1a']), end]);
    expect(told(trace)).toEqual(['S1 lost b of term 1 at 2']);
  });

  it('exclude appended and compacted entries', () => {
    expect(told(recorded(['S1'], [has(1, ['1a']), has(2, ['1a', '1b']), end]))).toEqual([]);
    const packed = has(2, ['1b', '1c'], 2, 2);
    expect(told(recorded(['S1'], [has(1, ['1a', '1b'], 1), packed, end]))).toEqual([]);
    const all = has(2, ['1c'], 2, 3);
    expect(told(recorded(['S1'], [has(1, ['1a', '1b'], 2), all, end]))).toEqual([]);
  });

  it('exclude compacted entries if a recording uses lastIncludedIndex', () => {
    const first = has(1, ['1a', '1b'], 1);
    const { log } = has(2, ['1b', '1c']).context;
    const { log: before } = first.context;
    const said = (kept: object) => ({ commitIndex: 2, ...kept });
    const old = { ...first, context: said({ log: before, lastIncludedIndex: 0 }) };
    const packed = { ...first, ms: 2, context: said({ log, lastIncludedIndex: 1 }) };
    expect(told(recorded(['S1'], [old, packed, end]))).toEqual([]);
  });

  it('include entries that conflict with an installed snapshot', () => {
    const own = has(1, ['1a', '1b', '1c'], 1);
    const installed = [own, has(2, [], 4, 5, 2), end];
    expect(told(recorded(['S1'], installed))).toEqual([
      'S1 lost b of term 1 at 2',
      'S1 lost c of term 1 at 3',
    ]);
    const data = { index: 2, term: 1, command: null };
    const applied: WrittenEvent = { ms: 1, kind: 'fact', node: 'S2', type: 'applied', data };
    expect(told(recorded(['S1', 'S2'], [applied, ...installed]))).toEqual([
      'S1 lost c of term 1 at 3',
    ]);
  });

  it('exclude entries if the snapshot ends in their term', () => {
    const installed = [has(1, ['1a', '2b', '2c'], 1), has(2, [], 4, 5, 2), end];
    expect(told(recorded(['S1'], installed))).toEqual([]);
  });

  it('include entries after a snapshot that is installed again', () => {
    const later = has(1, ['1f'], 6, 6, 1);
    expect(told(recorded(['S1'], [later, has(2, [], 5, 6, 1), end]))).toEqual([
      'S1 lost f of term 1 at 6, committed',
    ]);
  });
});

function told(trace: ReturnType<typeof recorded>): string[] {
  return lossesIn(trace).map(({ lane, index, term, name, committed }) => {
    const where = `${trace.nodes[lane]?.name} lost ${name} of term ${term} at ${index}`;
    return committed ? `${where}, committed` : where;
  });
}

/** Entry `1a` is `write a` in term 1. Entries before `firstIndex` are in a snapshot. */
function has(ms: number, entries: string[], commitIndex = 0, firstIndex = 1, lastTerm = 1) {
  const log = entries.map((one) => {
    return { term: Number(one[0]), command: { op: 'write', value: one.slice(1) } };
  });
  const snapshot = firstIndex === 1 ? null : { lastIndex: firstIndex - 1, lastTerm };
  const context = { log, commitIndex, firstIndex, snapshot };
  return { ms, kind: 'step', node: 'S1', state: 'follower', context } as const;
}

const end: WrittenEvent = { ms: 9, kind: 'note', node: 'S1', data: 'the end' };
