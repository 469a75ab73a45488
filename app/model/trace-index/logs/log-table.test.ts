import { describe, expect, it } from 'vitest';
import { sampleRun } from '../../../testing/sample-run.ts';
import { buildTrace, type EventSpec } from '../../../timeline/testing/build-trace.ts';
import { hasLogs } from './log-parts.ts';
import { logTableAt } from './log-table.ts';
import { formatLogTable } from './testing/format-log-table.ts';

const REPLICATION = sampleRun({ scenario: 'raft/replication', variant: 'after-one' });
const { trace } = REPLICATION;

describe('the log table', () => {
  it('matches the golden file just after an entry arrives', async () => {
    const event = findAppend(3);
    await expect(formatLogTable(logTableAt(trace, event))).toMatchFileSnapshot('testdata/logs.txt');
  });

  it('shows the durable log of a crashed server, with nothing committed', () => {
    const crash = REPLICATION.spans.intervals.find(({ kind }) => kind === 'down')!;
    const row = logTableAt(trace, crash.from).rows.find(
      ({ lane }) => lane === trace.lane(crash.from),
    )!;
    expect(row.state).toBe('down, on its disk');
    expect(row.cells.filter((cell) => cell?.committed)).toEqual([]);
    expect(row.cells.filter((cell) => cell !== null).length).toBeGreaterThan(0);
  });

  it('marks what an event changed, and nothing at the next event', () => {
    const event = findAppend(3);
    const changed = (at: number) =>
      logTableAt(trace, at).rows.flatMap(({ name, cells }) =>
        cells.flatMap((cell, column) => (cell?.changed ? [`${name} ${column + 1}`] : [])),
      );
    expect(changed(event)).toEqual([`${trace.event(event).node} 3`]);
    const later = trace.lastBefore(trace.at(event) + 900);
    expect(changed(later)).toEqual([]);
  });

  it('shows the leader’s nextIndex in the other rows', () => {
    const { rows, leader } = logTableAt(trace, findAppend(3));
    const marked = rows.filter(({ nextIndex }) => nextIndex !== null);
    expect(leader).not.toBeNull();
    expect(marked.map(({ name }) => name)).toEqual(
      rows.map(({ name }) => name).filter((name) => name !== leader),
    );
  });

  it('exists only in lessons that have logs', () => {
    expect(hasLogs(trace)).toBe(true);
    expect(hasLogs(sampleRun().trace)).toBe(false);
  });
});

it('reads wait for a majority to acknowledge the next heartbeat round', () => {
  const summarise = (
    acknowledged: { readonly [server: string]: number },
    reads: number,
    round = 3,
  ) => {
    const waiting = Array.from({ length: reads }, () => ({
      request: 'A#1',
      readIndex: 1,
      round,
    }));
    const reading = { round: 3, acknowledged, waiting, ended: 2 };
    const context = { log: [{ term: 1, command: null }], reading };
    const trace = buildTrace(
      ['S1'],
      [{ ms: 1, kind: 'step', node: 'S1', state: 'leader', context }],
    );
    return logTableAt(trace, 0).rows[0]?.reading;
  };
  expect([
    summarise({ S2: 2 }, 0),
    summarise({ S2: 2 }, 2),
    summarise({ S2: 3, S3: 2 }, 1),
  ]).toEqual([
    null,
    'heartbeat round 3: no server has replied; 2 reads wait for a majority',
    'heartbeat round 3: S2 has replied; 1 read waits for a majority',
  ]);
  expect(summarise({}, 1, 0)).toBe('1 read waits for the leader’s first entry to commit');
});

describe('compacted logs', () => {
  /** S1 has entry 1, S2 a snapshot up to entry 2, S3 one up to entry 3, and S4 nothing. */
  const begun = [
    logStep('S1', 'abcde', 1),
    logStep('S2', 'cde', 3),
    logStep('S3', 'de', 4),
    logStep('S4', '', 1),
  ];
  const summarise = (events: EventSpec[]) => {
    const table = logTableAt(buildTrace(['S1', 'S2', 'S3', 'S4'], events), events.length - 1);
    const rows = table.rows.map(({ snapshot, cells }) => {
      const { last = 0, term = 0, columns = 0 } = snapshot ?? {};
      const own = cells.map((cell) => cell?.name ?? '.').join('');
      return snapshot ? `${own} 1 to ${last} of term ${term} over ${columns}` : own;
    });
    return { columns: table.columns, packed: table.packed, rows };
  };

  it('show a snapshot where other servers still have entries', () => {
    expect(summarise(begun)).toEqual({
      columns: [1, 2, 3, 4, 5],
      packed: 0,
      rows: ['abcde', '..cde 1 to 2 of term 7 over 2', '...de 1 to 3 of term 7 over 3', '.....'],
    });
  });

  it('share one column for the entries that every server has compacted', () => {
    expect(summarise(begun.slice(1))).toEqual({
      columns: [2, 3, 4, 5],
      packed: 2,
      rows: ['.cde 1 to 2 of term 7 over 1', '..de 1 to 3 of term 7 over 2', '....'],
    });
    expect(summarise([logStep('S1', '', 6)])).toMatchObject({ columns: [5, 6], packed: 5 });
  });

  function logStep(node: string, entries: string, firstIndex: number): EventSpec {
    const log = [...entries].map((value) => ({ term: 7, command: { op: 'write', value } }));
    const snapshot = firstIndex === 1 ? null : { lastIndex: firstIndex - 1, lastTerm: 7 };
    return { ms: 1, kind: 'step', node, state: 'follower', context: { log, firstIndex, snapshot } };
  }
});

/** Returns the first event at which a server reports an entry at this index. */
function findAppend(index: number): number {
  for (let event = 0; event < trace.length; event++) {
    if (trace.kind(event) !== 'fact' || trace.type(event) !== 'appended') continue;
    const { data } = trace.event(event);
    if ((data as { readonly index: number }).index === index) return event;
  }
  return -1;
}
