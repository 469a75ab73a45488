/** Tests of the store's assumptions on a run. */
import type { TraceEvent } from '../../sim-core/kernel/events/event.ts';
import { citeEvent, selectEvents } from '../../sim-core/lesson/evidence/events.ts';
import type { FaultyRun } from '../../sim-core/lesson/evidence/faulty-run.ts';

const TIMEOUT = { kind: 'end', data: { error: 'timeout' } } as const;

/** Ignores writes, which the lesson's own crash interrupts, and clients that got their reply. */
export function findTimedOutRead(run: FaultyRun): string | null {
  const read = selectEvents(run, { ...TIMEOUT, type: 'get' }).findLast(
    ({ node }) => run.violation?.subjects?.includes(node) ?? true,
  );
  return citeEvent(read, ({ node }) => `${node}’s get timed out`);
}

/** Finds a write that its client never learned of: a put that stays, or else a remove. */
export function findUnacknowledgedWrite(run: FaultyRun): string | null {
  const calls = selectEvents(run, { kind: 'begin' });
  const timeouts = selectEvents(run, TIMEOUT);
  const ends = selectEvents(run, { kind: 'fact', type: 'committed' }).map(({ request }) => {
    const call = calls.find((one) => one.request === request);
    return timeouts.find(({ node, n }) => node === call?.node && n === call.n);
  });
  const end =
    ends.at(-1)?.type === 'put' ? ends.at(-1) : ends.find((one) => one?.type === 'remove');
  return citeEvent(
    end,
    ({ node, type }) => `${node} timed out on a ${type} that still took effect`,
  );
}

/** Finds a write whose reply never arrived, not even late. */
export function findLostReply(run: FaultyRun): string | null {
  const replies = selectEvents(run, { kind: 'deliver', type: 'reply' });
  const answered = new Set(replies.map(({ request }) => request));
  const write = selectEvents(run, { kind: 'fact', type: 'committed' }).findLast(
    ({ request }) => !answered.has(request),
  );
  const call = selectEvents(run, { kind: 'begin' }).find((one) => one.request === write?.request);
  return citeEvent(
    call,
    ({ node, type }) => `${node} began a ${type} that took effect but got no reply`,
  );
}

/** Finds the failed call that is itself the violation. */
export function findWitnessedFailure(run: FaultyRun): string | null {
  const { witness = [], subjects } = run.violation ?? {};
  // With subjects, the witness shows the progress of the other clients.
  if (subjects) return null;
  const failed = selectEvents(run, { kind: 'end', why: 'fail' });
  return citeEvent(
    failed.find(({ index }) => witness.includes(index)),
    ({ node }) => `a call of ${node} failed`,
  );
}

export function findUnsyncedWrite(run: FaultyRun): string | null {
  const crash = findCrashAfter(
    run,
    ({ kind }) => kind === 'persist',
    ({ kind }) => kind === 'synced',
  );
  return citeEvent(crash, ({ node }) => `${node} crashed before its disk had a write`);
}

export function findCrashWithLock(run: FaultyRun): string | null {
  const isUnlock = ({ kind, type, why }: TraceEvent) =>
    kind === 'end' && why === 'ok' && type.startsWith('remove');
  const crash = findCrashAfter(
    run,
    ({ kind, type }) => kind === 'begin' && type === 'put',
    isUnlock,
  );
  return citeEvent(
    crash,
    ({ node }) => `${node} stopped between asking for the lock and releasing it`,
  );
}

type EventTest = (event: TraceEvent) => boolean;

/** Finds a faulty node that stopped between the start and the end of some work. */
function findCrashAfter(
  { events, faults }: FaultyRun,
  starts: EventTest,
  ends: EventTest,
): TraceEvent | undefined {
  return events.find(({ kind, node, index }) => {
    if ((kind !== 'crash' && kind !== 'pause') || !faults.some((one) => one.node === node))
      return false;
    const own = events.slice(0, index).filter((one) => one.node === node);
    return own.findLastIndex(starts) > own.findLastIndex(ends);
  });
}
