/** Tests of the Flux KVS's assumptions on a run. */
import { getFields } from '../../sim-core/base/text/fields.ts';
import type { TraceEvent } from '../../sim-core/kernel/events/event.ts';
import { citeEvent, mapHandlers, selectEvents } from '../../sim-core/lesson/evidence/events.ts';
import type { EvidenceFinder, FaultyRun } from '../../sim-core/lesson/evidence/faulty-run.ts';

const SETROOT = 'kvs.namespace-primary-setroot';

function getVersion({ data }: TraceEvent): number {
  return Number(getFields(data)['rootseq']);
}

/** Finds a version that reached a broker after it had fetched the root and before it subscribed. */
export function findMissedVersion(run: FaultyRun): string | null {
  for (const { node, index } of selectEvents(run, { kind: 'step', type: 'subscribed' })) {
    const findLast = (type: string) =>
      selectEvents(run, { kind: 'deliver', node, type }).findLast((one) => one.index < index);
    const root = findLast('kvs.getroot response');
    const newest = findLast(SETROOT);
    if (!root || !newest || newest.index < root.index || getVersion(newest) <= getVersion(root))
      continue;
    return citeEvent(
      newest,
      () => `version ${getVersion(newest)} reached ${node} while it subscribed`,
    );
  }
  return null;
}

/** Finds a notification that reached a broker before its client's subscription did. */
export function findLateSubscription(notifications: readonly string[]): EvidenceFinder {
  return (run) => {
    const handlers = mapHandlers(run);
    for (const { index, node, peer } of run.sends) {
      const early = run.events.slice(0, handlers.get(index)?.index).find((event) => {
        return (
          event.node === peer && event.kind === 'deliver' && notifications.includes(event.type)
        );
      });
      if (early)
        return citeEvent(
          early,
          () => `a notification reached ${peer} before ${node} was listening`,
        );
    }
    return null;
  };
}

/** Finds a lost announcement that no other follows, or another message that was lost with it. */
export function findUnnoticedLoss(run: FaultyRun): string | null {
  const last = selectEvents(run, { kind: 'send', type: SETROOT }).at(-1);
  const times = selectEvents(run, { kind: 'lose', type: SETROOT }).map(({ at }) => at);
  const loss = selectEvents(run, { kind: 'lose' }).find(({ type, n, at }) =>
    type === SETROOT ? n === last?.n : times.includes(at),
  );
  return citeEvent(loss, ({ type }) =>
    type === SETROOT
      ? 'the last announcement was lost'
      : 'another message was lost with the announcement',
  );
}

export function findRestartDuringPause(run: FaultyRun): string | null {
  const restart = selectEvents(run, { kind: 'restart', node: 'clerk' }).find(({ index }) => {
    return selectEvents(run, { kind: 'pause', node: 'rank0' }).some((one) => one.index < index);
  });
  const handlers = mapHandlers(run);
  const isPending = selectEvents(run, { kind: 'send' }).some(({ type, index }) => {
    const isCommit = type === 'kvs.commit' || type === 'kvs.relaycommit';
    const applied = run.events
      .slice(handlers.get(index)?.index ?? index)
      .find((one) => one.type === 'committed');
    return (
      isCommit && restart && index < restart.index && restart.index < (applied?.index ?? Infinity)
    );
  });
  return isPending
    ? citeEvent(restart, () => 'the clerk restarted while a commit was pending')
    : null;
}

/** A restart before the first commit loses nothing. */
export function findLostCommit(run: FaultyRun): string | null {
  const [commit] = selectEvents(run, { kind: 'fact', type: 'committed' });
  const crash = selectEvents(run, { kind: 'crash', node: 'rank0' }).at(-1);
  return commit && crash && commit.index < crash.index ? '' : null;
}
