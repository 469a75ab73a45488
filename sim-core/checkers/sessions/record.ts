/** Session recording: the clients' operations, and the versions that stores report for them. */
import type { Json } from '../../base/json.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { createHistoryRecorder, type HistoryOperation } from '../histories/history.ts';
import { serializeState, projectMap, toKeySet } from '../claims/monitor-state.ts';
import { readFact } from '../claims/stated.ts';

/**
 * An operation in a session. A session belongs to one client. The session continues after a call
 * with an unknown outcome, and ends when the client's node crashes. It ends there because a
 * restarted client remembers nothing that a store could contradict, and Terry's sessions span one
 * execution of a program (section 2).
 *
 * A request outside any client operation also counts as an operation, from its send to its first
 * reply.
 */
export interface SessionOperation {
  readonly operation: SessionCall;
  /** Identifies the session. */
  readonly session: string;
  /**
   * Versions that the store read while the request was open, by key. Reads for a late copy of the
   * request do not reach the client.
   */
  readonly read: ReadonlyMap<string, VersionRange>;
  /**
   * Versions that the request wrote at any time, by key. A write may take effect after its reply.
   */
  readonly wrote: ReadonlyMap<string, VersionRange>;
}

type SessionCall = Pick<
  HistoryOperation,
  'node' | 'name' | 'request' | 'begun' | 'ended' | 'outcome'
>;

/** The lowest and highest version of a key. They differ if the request was executed twice. */
export interface VersionRange {
  readonly low: VersionStamp;
  readonly high: VersionStamp;
}

export interface VersionStamp {
  readonly version: number;
  /** Index of the event that reports the version. */
  readonly event: number;
}

interface MutableOperation extends SessionOperation {
  readonly read: Map<string, VersionRange>;
  readonly wrote: Map<string, VersionRange>;
}

/** Events that are relevant to sessions. */
export const SESSION_EVENTS = [
  'begin',
  'end',
  'send',
  'deliver',
  'crash',
  'committed',
  'read',
] as const;

export function createSessionRecorder() {
  const history = createHistoryRecorder();
  const operations: MutableOperation[] = [];
  const byRequest = new Map<string, MutableOperation>();
  /** Requests outside any client operation that have no reply yet, by request id. */
  const unawaited = new Map<string, SessionCall>();
  const crashes = new Map<string, number>();

  function begin(operation: SessionCall | undefined): void {
    if (!operation) return;
    const { node, request } = operation;
    const session = `${node} ${crashes.get(node) ?? 0}`;
    const open: MutableOperation = { operation, session, read: new Map(), wrote: new Map() };
    operations.push(open);
    if (request !== '') byRequest.set(request, open);
  }
  function onSend({ node, type: name, request, index: begun }: TraceEvent): void {
    if (request === '' || byRequest.has(request)) return;
    const operation: SessionCall = { node, name, request, begun, ended: Infinity, outcome: 'info' };
    unawaited.set(request, operation);
    begin(operation);
  }
  function onDeliver({ node, request, index: ended }: TraceEvent): void {
    const operation = unawaited.get(request);
    if (operation?.node !== node) return;
    Object.assign(operation, { ended, outcome: 'ok' });
    unawaited.delete(request);
  }
  function onFact(event: TraceEvent): void {
    const target = byRequest.get(event.request);
    if (!target) return;
    const committed = readFact(event, 'committed');
    if (committed) widen(target.wrote, committed, event.index);
    const read = event.index < target.operation.ended ? readFact(event, 'read') : null;
    if (read) widen(target.read, read, event.index);
  }
  return {
    /** In order of invocation. */
    operations: operations as readonly SessionOperation[],
    state: (): Json => [
      history.state(),
      serializeState(crashes),
      serializeState(toKeySet(unawaited)),
      groupBySession(operations, byRequest),
    ],
    see(event: TraceEvent): void {
      const { kind, node } = event;
      history.see(event);
      if (kind === 'begin') begin(history.operations.at(-1));
      if (kind === 'send') onSend(event);
      if (kind === 'deliver') onDeliver(event);
      if (kind === 'fact') onFact(event);
      if (kind === 'crash') crashes.set(node, (crashes.get(node) ?? 0) + 1);
    },
  };
}

/** Sessions are checked separately, so the state omits the order between sessions. */
function groupBySession(
  operations: readonly MutableOperation[],
  byRequest: ReadonlyMap<string, MutableOperation>,
): Json {
  const sessions: Record<string, Json[]> = {};
  for (const one of operations) {
    const { request, outcome, begun } = one.operation;
    const after: number[] = [];
    let index = 0;
    for (const { session, operation } of operations) {
      if (session !== one.session) continue;
      if (operation.ended < begun) after.push(index);
      index++;
    }
    const current = byRequest.get(request) === one ? request : '';
    const summary = `${current} ${outcome} ${after.join()}`;
    (sessions[one.session] ??= []).push(summary, listVersions(one.read), listVersions(one.wrote));
  }
  return sessions;
}

function listVersions(ranges: ReadonlyMap<string, VersionRange>): Json {
  if (ranges.size === 0) return 0;
  return serializeState(projectMap(ranges, ({ low, high }) => `${low.version} ${high.version}`));
}

type Versioned = { readonly key: string; readonly version: number };

function widen(spans: Map<string, VersionRange>, { key, version }: Versioned, event: number): void {
  const stamp = { version, event };
  const { low, high } = spans.get(key) ?? { low: stamp, high: stamp };
  spans.set(key, {
    low: version < low.version ? stamp : low,
    high: high.version < version ? stamp : high,
  });
}
