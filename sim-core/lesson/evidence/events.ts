/** Evidence from single events, their order, and the fates of messages and calls. */
import { getFields } from '../../base/text/fields.ts';
import { formatRoundedTime, type Micros } from '../../base/time.ts';
import { isHoldReason, isLeftOpen, type TraceEvent } from '../../kernel/events/event.ts';
import { matchesFields, type Pattern } from '../../kernel/events/pattern.ts';
import type { EvidenceFinder, FaultyRun, ObservedRun } from './faulty-run.ts';

export function selectEvents({ events }: ObservedRun, pattern: Pattern): TraceEvent[] {
  return events.filter((event) => matchesFields(pattern, event));
}

/** Returns "At 12 ms, A gave up.", or null without an event. */
export function citeEvent(
  event: TraceEvent | undefined,
  describe: (event: TraceEvent) => string,
): string | null {
  return event ? `At ${formatRoundedTime(event.at)}, ${describe(event)}.` : null;
}

/** Prefers the nodes and requests that the violation is about, and the last event before it. */
function chooseEvent(
  { events, violation }: ObservedRun,
  all: readonly TraceEvent[],
): TraceEvent | undefined {
  const { witness = [], subjects = [] } = violation ?? {};
  const select = (nodes: readonly unknown[]) => all.filter(({ node }) => nodes.includes(node));
  const witnessed = witness.flatMap((index) => events[index] ?? []);
  const requests = witnessed
    .map(({ request, data }) => String(getFields(data)['request'] ?? request))
    .filter((request) => request !== '');
  const groups = [
    select(subjects),
    all.filter(({ request }) => requests.includes(request)),
    // A request's id starts with its client: `A#2`.
    select(requests.map((request) => request.split('#')[0])),
    select(witnessed.map(({ node }) => node)),
    all,
  ];
  const best = groups.find(({ length }) => length > 0) ?? [];
  return best.findLast(({ index }) => index <= (witness.at(-1) ?? -1)) ?? best[0];
}

/** `nth` skips the earlier matches. */
export function findEvent(
  pattern: Pattern,
  describe: (event: TraceEvent) => string,
): EvidenceFinder {
  return (run) =>
    citeEvent(chooseEvent(run, selectEvents(run, pattern).slice((pattern.nth ?? 1) - 1)), describe);
}

/** Finds an event that occurred before the one that it relies on. */
export function findEarlyEvent(early: Pattern, needed: Pattern, clause: string): EvidenceFinder {
  return (run) => {
    const [first, second] = [needed, early].map(
      (one) => selectEvents(run, one)[(one.nth ?? 1) - 1],
    );
    return first && second && first.index < second.index ? null : citeEvent(second, () => clause);
  };
}

/** Returns the step that first handled each message, by the index of its send. */
export function mapHandlers({ events }: ObservedRun): Map<number, TraceEvent> {
  const handlers = new Map<number, TraceEvent>();
  for (const step of events.filter(({ kind }) => kind === 'step')) {
    const send = findSend(events, step);
    if (send && !handlers.has(send.index)) handlers.set(send.index, step);
  }
  return handlers;
}

const ON_THE_WAY: readonly string[] = ['take', 'deliver', 'delay', 'duplicate'];

/** Returns the send of the message that an event handles, delays or loses. */
function findSend(events: readonly TraceEvent[], event: TraceEvent): TraceEvent | null {
  let cause = events[event.cause];
  while (cause && ON_THE_WAY.includes(cause.kind)) cause = events[cause.cause];
  return cause?.kind === 'send' ? cause : null;
}

/** Finds the slowest message that took longer than the limit to be handled, or else a lost one. */
export function findLateMessage(limit: Micros): EvidenceFinder {
  return (run) => {
    const handlers = mapHandlers(run);
    const measure = ({ index, at }: TraceEvent): Micros => (handlers.get(index)?.at ?? at) - at;
    const [slowest] = run.sends.toSorted((a, b) => measure(b) - measure(a));
    if (slowest && measure(slowest) > limit) {
      const time = formatRoundedTime(measure(slowest));
      return `${slowest.peer} handled a message from ${slowest.node} only after ${time}.`;
    }
    const ends = run.events.at(-1)?.at ?? 0;
    const lost = new Set(
      run.events.flatMap((event) => {
        return event.kind === 'lose' || isHoldReason(event.why)
          ? (findSend(run.events, event) ?? [])
          : [];
      }),
    );
    const missed = run.sends.filter((one) => {
      const isOverdue = lost.has(one) || ends - one.at > limit || run.end.isPaused(one.peer);
      return isOverdue && !handlers.has(one.index);
    });
    // The lesson's own crash also loses messages, which says nothing about the edits.
    const crashed = selectEvents(run, { kind: 'crash' })
      .map(({ node }) => node)
      .filter((node) => !run.faults.some((fault) => fault.node === node));
    return citeEvent(
      missed.find(({ peer }) => !crashed.includes(peer)) ?? missed[0],
      ({ node, peer }) => `${node} sent a message that ${peer} never handled`,
    );
  };
}

/** Finds a call that timed out, or that was still open after this long. */
export function findTimedOutCall(limit: Micros): EvidenceFinder {
  return (run) => {
    const ends = selectEvents(run, { kind: 'end' }).filter(({ node }) =>
      run.sends.some((send) => send.node === node),
    );
    const timedOut = chooseEvent(
      run,
      ends.filter(({ data }) => getFields(data)['error'] === 'timeout'),
    );
    if (timedOut) return citeEvent(timedOut, ({ node }) => `a call of ${node} timed out`);
    for (const end of ends.filter(isLeftOpen)) {
      const { node, at } = end;
      const begin = findBegin(run, end);
      if (begin && at - begin.at > limit && run.end.isRunning(node))
        return `A call of ${node} had no result after ${formatRoundedTime(at - begin.at)}.`;
    }
    return null;
  };
}

/** Finds a call that ended without a result, or that still waits after a loss or a crash. */
export function findAbortedCall(run: FaultyRun): string | null {
  const hasStopped = run.nodes.some((node) => !run.end.isRunning(node));
  const unanswered = selectEvents(run, { kind: 'end', why: 'info' }).filter((end) => {
    return (
      !isLeftOpen(end) ||
      hasStopped ||
      run.events
        .slice(findBegin(run, end)?.index)
        .some(({ kind }) => kind === 'lose' || kind === 'linkDown')
    );
  });
  const end = chooseEvent(run, unanswered);
  return citeEvent(
    end && findBegin(run, end),
    ({ node }) => `${node} began a call that got no result`,
  );
}

export function findFailedCall(run: FaultyRun): string | null {
  const failed = selectEvents(run, { kind: 'end' }).filter(
    (one) => one.why !== 'ok' && !isLeftOpen(one),
  );
  const answered = failed.filter(({ data }) => getFields(data)['error'] !== 'crashed');
  return citeEvent(chooseEvent(run, answered), ({ node }) => `a call of ${node} failed`);
}

function findBegin({ events }: ObservedRun, end: TraceEvent): TraceEvent | undefined {
  return events.find(({ kind, node, n }) => kind === 'begin' && node === end.node && n === end.n);
}

/** Lists how far each drawn clock reading was ahead of true time. */
export function listClockErrors(run: ObservedRun): { event: TraceEvent; error: Micros }[] {
  return selectEvents(run, { kind: 'fact', data: { shape: 'clock' } }).map((event) => {
    return { event, error: Number(getFields(event.data)['reading']) - event.at };
  });
}
