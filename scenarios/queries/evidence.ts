/** Evidence that a run has broken one of FlowKit's assumptions. */
import { getFields } from '../../sim-core/base/text/fields.ts';
import { parseAddress } from '../../sim-core/base/names.ts';
import { readFact } from '../../sim-core/checkers/claims/stated.ts';
import type { TraceEvent } from '../../sim-core/kernel/events/event.ts';
import { citeEvent, mapHandlers, selectEvents } from '../../sim-core/lesson/evidence/events.ts';
import type { FaultyRun } from '../../sim-core/lesson/evidence/faulty-run.ts';

/** The server behind each client library. */
const SERVERS: Readonly<Record<string, string>> = { redis: 'Redis', database: 'FlowDB' };

/** Leases also expire in the unedited lesson, but there the query has a new owner in time. */
export function findUnmarkedQuery(run: FaultyRun): string | null {
  const query = findViolatedQuery(run);
  const changes = selectEvents(run, { kind: 'fact', data: { key: `${query}-state` } });
  const own = selectEvents(run, { kind: 'send', type: 'SELECT', data: { query } }).find((send) => {
    const states = changes
      .filter(({ index }) => index < send.index)
      .map((change) => readFact(change, 'committed')?.value);
    return states.findLast((state) => state === 'known' || state === 'errored') === 'known';
  });
  return citeEvent(own, ({ node }) => `${node} found no mark on ${query} and began to compute it`);
}

/** Finds a computation that no commit followed before the next one. */
export function findRollback(run: FaultyRun): string | null {
  const [first = 0, second = 0] = run.violation?.witness ?? [];
  const handlers = mapHandlers(run);
  const query = findViolatedQuery(run);
  const isCommitted = selectEvents(run, { kind: 'send', type: 'COMMIT' }).some(
    ({ index, data }) => {
      // The job "A: P" commits only P.
      const [, own = query] = String(getFields(data)['by']).split(': ');
      const handled = handlers.get(index)?.index ?? Infinity;
      return own === query && first < handled && handled < second;
    },
  );
  return isCommitted
    ? null
    : citeEvent(run.events[first], () => 'FlowDB computed a result that was not committed');
}

/**
 * A client library passes the error to the thread that made the call. Some lessons make a first
 * attempt fail, so the latest job says more.
 */
export function findFailedStatement(run: FaultyRun): string | null {
  const last = selectEvents(run, { kind: 'end', node: 'C' }).at(-1);
  const givenUp = last?.why === 'fail' ? last.index : Infinity;
  const all = selectEvents(run, { kind: 'call' }).filter(
    ({ part, data }) => part in SERVERS && getFields(data)['error'],
  );
  const own = all.filter(({ part }) => run.faults.some(({ node }) => node === SERVERS[part]));
  const breaks = selectEvents(run, { kind: 'linkDown' }).filter(
    ({ cause }) => run.events[cause]?.why === 'you',
  );
  const broken = all.filter((call) =>
    breaks.some(({ node, at }) => node === call.node && at === call.at),
  );
  const failed = [own, broken].find(({ length }) => length > 0) ?? all;
  const query = findViolatedQuery(run);
  const jobs = failed.filter((call) => call.index < givenUp && getJobQuery(call) !== undefined);
  // A job's later failures, such as that of its rollback, follow from its first.
  const job = jobs.at(-1);
  const latest = jobs.find(({ node, peerPart }) => node === job?.node && peerPart === job.peerPart);
  const chosen = jobs.find((call) => getJobQuery(call) === query) ?? latest ?? failed[0];
  return citeEvent(chosen, (call) => {
    const purpose = jobs.includes(call) ? ` for ${getJobQuery(call)}` : '';
    return `${call.node}’s call to ${SERVERS[call.part]}${purpose} failed`;
  });
}

/** A restarted C submits the query again, so only the requests of its last process count. */
export function findLostRequest(run: FaultyRun): string | null {
  const since = selectEvents(run, { kind: 'restart', node: 'C' }).at(-1)?.index ?? 0;
  const events = run.events.slice(since);
  const failed = events.findLast(
    ({ kind, data }) => kind === 'end' && getFields(data)['error'] === 'FlowclientConnectionError',
  );
  if (failed) return citeEvent(failed, () => 'C’s request failed with a connection error');
  const last = events.findLast(({ kind, node }) => kind === 'send' && node === 'C')?.request;
  const lost = events.findLast((event) => {
    const to = readFact(event, 'dropped')?.to;
    if (event.request !== last || (event.kind !== 'lose' && to === undefined)) return false;
    const other = to === undefined ? event.peer : parseAddress(to).node;
    return run.sends.some(({ node, peer }) => node === other && peer === event.node);
  });
  return citeEvent(lost, ({ kind, node, peer }) =>
    kind === 'lose'
      ? `a message from ${peer} to ${node} was lost`
      : `${node} dropped a reply whose connection had closed`,
  );
}

/** Returns the query of the violation's first request or computation, or ''. */
function findViolatedQuery({ events, violation }: FaultyRun): string {
  const first = events[violation?.witness[0] ?? -1];
  if (first?.kind === 'begin') return String(getFields(first.data)['key']);
  return (first && readFact(first, 'executed')?.request) ?? '';
}

/** The thread `job#Q.1` stores Q. */
function getJobQuery({ peerPart }: TraceEvent): string | undefined {
  return /^job#([^.]+)/.exec(peerPart)?.[1];
}
