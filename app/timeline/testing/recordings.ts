/** Recordings for tests: traces with annotations, and the fixture of a log. */
import { packAnnotations } from '../../../sim-core/trace/annotation-columns.ts';
import type { Content } from '../../../sim-core/trace/annotations.ts';
import { openTrace, type Trace } from '../../../sim-core/trace/trace.ts';
import type { DisplayState } from '../plot/drawing.ts';
import { buildTrace, type EventSpec } from './build-trace.ts';

/** Nodes whose names start with `c` are clients. A log has logical time, one step per `ms`. */
export function buildRecording(
  content: Content,
  names: readonly string[],
  events: readonly EventSpec[],
): Trace {
  const { data } = buildTrace(names, events);
  const nodes = data.nodes.map((node) => {
    return { ...node, group: node.name.startsWith('c') ? 'clients' : 'servers' };
  });
  const none = events.map(() => ({}));
  const annotations = packAnnotations({ content, isLogical: content === 'log' }, none, () => -1);
  return openTrace({ ...data, nodes, annotations });
}

/** Two entries with an edge between them, and three at one step. */
export function buildLog(): Trace {
  return buildRecording(
    'log',
    ['n1', 'n2'],
    [
      { ms: 1, kind: 'note', node: 'n1', data: 'Sending the first request' },
      { ms: 1, kind: 'send', node: 'n1', peer: 'n2', type: 'message', cause: 0 },
      { ms: 2, kind: 'deliver', node: 'n2', peer: 'n1', type: 'message', cause: 1 },
      { ms: 2, kind: 'note', node: 'n2', data: 'Received it' },
      ...['a', 'b', 'c'].map((data): EventSpec => ({ ms: 3, kind: 'note', node: 'n1', data })),
    ],
  );
}

/** Two concurrent transactions, each of which must precede the other. The second is selected. */
export function buildWriteSkew(): { trace: Trace; shown: Partial<DisplayState> } {
  const call = { type: 'txn', data: { key: '', args: {}, process: 0 } };
  const trace = buildRecording(
    'history',
    ['c1', 'c2'],
    [
      { ...call, ms: 1, kind: 'begin', node: 'c1' },
      { ...call, ms: 2, kind: 'begin', node: 'c2' },
      { ms: 8, kind: 'end', node: 'c1', type: 'txn', why: 'ok', data: {}, cause: 0 },
      { ms: 9, kind: 'end', node: 'c2', type: 'txn', why: 'ok', data: {}, cause: 1 },
    ],
  );
  const cycle = [
    { from: 0, to: 1, name: 'T1', label: 'rw x', sentence: '' },
    { from: 1, to: 0, name: 'T2', label: 'rw y', sentence: '' },
  ];
  const witness = [0, 1];
  const failure = { kind: 'always', outcome: 'violated', tone: 'violated', premises: 1 } as const;
  const verdicts = [{ ...failure, claim: 'G2-item', sentence: 'G2-item', witness, cycle }];
  return { trace, shown: { verdicts, witness, tone: 'violated', selection: 1 } };
}

/** Ten bursts of operations, too many to draw. Some fail or time out, and messages are lost. */
export function buildBusyRun(): Trace {
  const events: EventSpec[] = [];
  for (let n = 0; n < 400; n++) {
    const burst = Math.floor(n / 40);
    const cause = events.length;
    const why = n % 120 === 50 ? 'fail' : n % 200 === 90 ? 'info' : 'ok';
    const call = { ms: 10 * burst, node: 'c1', type: 'put', n };
    events.push({ ...call, kind: 'begin', data: { key: 'x', args: {}, process: 0 } });
    events.push({ ...call, kind: 'end', why, data: {}, cause });
    if (burst < 4) continue;
    events.push({ ...call, kind: 'send', node: 'n1', peer: 'c1' });
    events.push({ ...call, kind: 'lose', peer: 'n1', cause: cause + 2 });
  }
  return buildRecording('messages', ['c1', 'n1'], events);
}
