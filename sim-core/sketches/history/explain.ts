/** The reason for a verdict on a history: a valid order, or why there is none. */
import { getItem } from '../../base/checked.ts';
import { formatAlternatives, formatList } from '../../base/text/format.ts';
import { findAnomaly } from './anomalies.ts';
import { nameCalls, shortenName } from './call-names.ts';
import type { CausalViolation, DeadEnd, Verdict } from './decide.ts';
import { explainAnomaly, type Explanation, type Wording } from './explain-anomaly.ts';
import { explainQueue } from './explain-queue.ts';
import type {
  Consistency,
  Filling,
  History,
  HistoryFocus,
  ProcessView,
} from '../notation/history.ts';
import { Precedences } from './precedence.ts';
import { formatLabel } from './terms.ts';

interface Case {
  readonly history: History;
  readonly filling: Filling;
  readonly consistency: Consistency;
}

interface Reason {
  readonly reason: string;
  readonly focus: HistoryFocus;
}

export function explainVerdict(
  subject: Case,
  verdict: Exclude<Verdict, { answer: 'unknown' }>,
): Reason {
  const { history, filling, consistency } = subject;
  const labels = history.calls.map((call) => formatLabel(call, filling));
  const names = nameCalls(history, labels);
  const { reason, evidence } =
    verdict.answer === 'yes'
      ? explainProof(verdict.proof, history, names)
      : explainRefutation(verdict.refutation, subject, names);
  return { reason, focus: { ...evidence, consistency, filling, labels } };
}

function explainProof(
  evidence: Extract<Verdict, { answer: 'yes' }>['proof'],
  history: History,
  names: readonly string[],
): Explanation {
  if (evidence.on === 'views') {
    const views = evidence.views.map((view) => describeView(view, history, names));
    const rule = 'Each process can see the writes in an order that respects causality.';
    return { reason: [rule, ...views].join(' '), evidence };
  }
  const { order } = evidence;
  if (order.length === 0) return { reason: 'No call returns, so none needs an order.', evidence };
  const omitted = [...history.calls.keys()].filter((call) => !order.includes(call));
  const list = formatList(omitted.map((call) => getItem(names, call)));
  const remark = omitted.length === 0 ? '' : ` It leaves out ${list}.`;
  return { reason: `A valid order is ${formatOrder(order, names)}.${remark}`, evidence };
}

function describeView(view: ProcessView, history: History, names: readonly string[]): string {
  const process = getItem(history.processes, view.process);
  const short = names.map((name) => shortenName(name, process));
  return `${process} sees ${formatOrder(view.order, short)}.`;
}

function explainRefutation(
  refutation: DeadEnd | CausalViolation,
  { history, filling, consistency }: Case,
  names: readonly string[],
): Explanation {
  const toWording = (): Wording => {
    return { known: new Precedences(history, filling, consistency), names };
  };
  if ('anomaly' in refutation) {
    const { reason, evidence } = explainAnomaly(refutation.anomaly, toWording());
    const remark = ' Values repeat, and every other way to match reads with writes fails too.';
    return { reason: refutation.isOneChoice ? reason + remark : reason, evidence };
  }
  const wording = toWording();
  const anomaly = history.model === 'register' ? findAnomaly(wording.known) : null;
  if (anomaly) return explainAnomaly(anomaly, wording);
  const simple = history.model === 'queue' ? explainQueue(wording) : null;
  return simple ?? explainDeadEnd(refutation, wording);
}

function explainDeadEnd(deadEnd: DeadEnd, wording: Wording): Explanation {
  const { searched, order, next, state } = deadEnd;
  const { names } = wording;
  const calls = formatAlternatives(next.map((call) => getItem(names, call)));
  const evidence = { on: 'dead-end', order, stuck: getItem(next, 0) } as const;
  const rule = searched === 'linearizable' ? 'real time' : 'each process’s own order';
  const times = searched === 'linearizable' ? describeTimes(deadEnd, wording) : '';
  if (order.length === 0) {
    const reason = `No order that respects ${rule} gives the result of ${calls}.${times}`;
    return { reason, evidence };
  }
  const furthest = `One that gets furthest is ${formatOrder(order, names)}.`;
  const start = `Every order that respects ${rule} gets stuck. ${furthest}`;
  const cause = state === '' ? 'Then' : `Then ${state}, so`;
  const effect = next.length === 1 ? `${calls} cannot` : `none of ${calls} can`;
  return { reason: `${start} ${cause} ${effect} follow.${times}`, evidence };
}

/** Names the nearest calls of other processes that real time puts around the stuck call. */
function describeTimes({ order, next }: DeadEnd, { known, names }: Wording): string {
  const { calls } = known.history;
  const stuck = getItem(next, 0);
  const { key, process } = getItem(calls, stuck);
  const others = calls.flatMap((one, call) => {
    return one.key === key && one.process !== process ? call : [];
  });
  const before = order.findLast((call) => others.includes(call) && known.isInOrder(call, stuck));
  const after = others.find((call) => known.isInOrder(stuck, call));
  const facts = [
    ...(before === undefined ? [] : [`starts after ${names[before]} ends`]),
    ...(after === undefined ? [] : [`ends before ${names[after]} starts`]),
  ];
  return facts.length === 0 ? '' : ` That call ${facts.join(', and ')}.`;
}

function formatOrder(order: readonly number[], names: readonly string[]): string {
  return order.map((call) => names[call]).join(', ');
}
