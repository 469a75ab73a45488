/** Recordings for tests: traces with annotations, and the fixture of a log. */
import { packAnnotations, type Content } from '../../../sim-core/trace/annotations.ts';
import { openTrace, type Trace } from '../../../sim-core/trace/trace.ts';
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
