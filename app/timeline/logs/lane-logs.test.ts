import { describe, expect, it } from 'vitest';
import { layOutLaneLogs } from './lane-logs.ts';
import { logsWidth } from './width.ts';
import { calls } from '../testing/calls.ts';
import { buildTrace, type EventSpec } from '../testing/build-trace.ts';

const WIDTH = 190;
const end: EventSpec = { ms: 9, kind: 'note', node: 'S1', data: 'the end' };

/** S2 applies an entry that S1 does not have. That entry is later overwritten. S3 has no disk. */
const replaced = buildTrace(
  ['A', 'S1', 'S2', 'S3'],
  [
    logStep(1, 'S1', '3b'),
    logStep(2, 'S2', '2a', 1),
    logStep(3, 'S3', '2a'),
    { ms: 4, kind: 'crash', node: 'S3', state: null },
    logStep(5, 'S2', '3b 3c'),
    end,
  ],
);

describe('logs at the ends of lanes', () => {
  it('get space only if the diagram is wide and the run has logs', () => {
    expect(logsWidth(replaced, 684)).toBeGreaterThan(170);
    expect(logsWidth(replaced, 480)).toBe(0);
    expect(logsWidth(calls(), 1280)).toBe(0);
  });

  it('get little space if they are equal', () => {
    const equal = buildTrace(['S1', 'S2'], [logStep(1, 'S1', '1a'), logStep(2, 'S2', '1a'), end]);
    expect(logsWidth(equal, 1024)).toBeLessThan(1024 / 7);
  });

  it('show each server’s entries and their terms', () => {
    expect(describeLogs(3)).toEqual(['S1 b3', 'S2 a2*', 'S3 a2']);
  });

  it('show lost entries and whether they were committed', () => {
    expect(describeLogs(5)).toEqual(['S1 b3 -', 'S2 b3 c3, lost a2*']);
  });

  it('show the end of a long log and count the earlier entries', () => {
    const letters = [...'abcdefghij'].map((letter) => `1${letter}`).join(' ');
    const long = buildTrace(['S1', 'S2'], [logStep(1, 'S1', letters), logStep(2, 'S2', '1a'), end]);
    const { columns, before, logs } = layOutLaneLogs(long, 1, WIDTH);
    expect([before, columns.map(({ index }) => index)]).toEqual([7, [8, 9, 10]]);
    expect(logs.map(({ cells }) => cells.map((cell) => cell?.name ?? ''))).toEqual([
      ['h', 'i', 'j'],
      ['', '', ''],
    ]);
  });

  it('start with a snapshot if it covers the first entries', () => {
    const events = [logStep(1, 'S1', '1c 1d', 0, 3), logStep(2, 'S2', '1d', 0, 4), end];
    const both = buildTrace(['S1', 'S2'], events);
    const { columns, before, logs } = layOutLaneLogs(both, 1, 2 * WIDTH);
    expect([before, ...columns.map(({ label }) => label)]).toEqual([0, '#1–2', '#3', '#4']);
    expect(logs.map(({ snapshot }) => [snapshot?.last, snapshot?.width])).toEqual([
      [2, 52],
      [3, 52 + 3 + 52],
    ]);
    // The snapshot is omitted if the start of the log does not fit.
    expect(layOutLaneLogs(both, 1, 90).logs.map(({ snapshot }) => snapshot)).toEqual([null, null]);
    const only = buildTrace(['S1'], [logStep(1, 'S1', '', 0, 3), end]);
    expect(layOutLaneLogs(only, 0, WIDTH).columns.map(({ label }) => label)).toEqual(['#1–2']);
  });

  it('give long names more space, up to a limit', () => {
    const long = buildTrace(['S1'], [logStep(1, 'S1', `1a 1${'long'.repeat(9)}`), end]);
    const widths = layOutLaneLogs(long, 0, WIDTH).columns.map(({ width }) => width);
    expect(widths).toEqual([51, 116]);
  });
});

function describeLogs(ms: number): string[] {
  const { logs } = layOutLaneLogs(replaced, replaced.lastBefore(ms * 1000), WIDTH);
  return logs.map(({ name, cells, lost }) => {
    const entries = cells.map((cell) => (cell ? entry(cell) : '-'));
    const gone = lost.map(entry);
    return `${name} ${entries.join(' ')}${gone.length > 0 ? `, lost ${gone.join(' ')}` : ''}`;
  });
}

function entry({ name, term, committed }: { name: string; term: number; committed: boolean }) {
  return `${name}${term}${committed ? '*' : ''}`;
}

/** Builds a step with a log. `1a` stands for the entry `write a` in term 1. */
function logStep(ms: number, node: string, entries: string, commitIndex = 0, firstIndex = 1) {
  const list = entries === '' ? [] : entries.split(' ');
  const log = list.map((one) => {
    return { term: Number(one[0]), command: { op: 'write', value: one.slice(1) } };
  });
  const snapshot = firstIndex === 1 ? null : { lastIndex: firstIndex - 1, lastTerm: 1 };
  const context = { log, commitIndex, firstIndex, snapshot };
  return { ms, kind: 'step', node, state: 'follower', context } as const;
}
