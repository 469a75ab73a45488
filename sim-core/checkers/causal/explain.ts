/** Sentences about causal anomalies, and about the definitions of causal consistency. */
import {
  describeCall,
  describeKey,
  describePast,
  formatClient,
  MAX_HIGHLIGHTED,
} from '../linearizability/explain.ts';
import type { HistoryOperation } from '../histories/history.ts';
import type { AnyModel } from '../models/all.ts';
import type { CausalDefinitions, CausalRefutation } from './definitions.ts';
import type { Precedence } from './write-order.ts';

type Anomaly = CausalRefutation['anomaly'];

/** Says why a definition does not hold. */
export function describeRefutation(model: AnyModel, refutation: CausalRefutation): string {
  const sentence = describeAnomaly(model, refutation.anomaly);
  if (!refutation.isOneChoice) return sentence;
  return `${sentence} Values repeat, and every other way to match reads with writes fails too.`;
}

/** Returns the operations that show the anomaly. */
export function listInvolved(anomaly: Anomaly): readonly HistoryOperation[] {
  if (anomaly.kind === 'cycle') return anomaly.cycle;
  if (anomaly.kind === 'unwritten value') return [anomaly.read];
  const involved =
    anomaly.kind === 'conflict'
      ? anomaly.cycle.flatMap(({ first, read }) => [first, read])
      : [anomaly.source, anomaly.overwrite, anomaly.read];
  return [...new Set(involved.filter((one) => one !== null))];
}

/**
 * Says which definitions allow the history and which do not, and why not. Returns null if the
 * decided ones agree.
 */
export function describeDifference(model: AnyModel, found: CausalDefinitions): string | null {
  const named = [
    { name: 'weak causal consistency (CC)', decision: found.weak },
    { name: 'causal memory', decision: found.memory },
    { name: 'causal convergence', decision: found.convergence },
  ];
  const held = named.filter(({ decision }) => decision.answer === 'yes').map(({ name }) => name);
  const broken = named.flatMap(({ name, decision }) => {
    return decision.answer === 'no' ? [{ name, decision }] : [];
  });
  const [first] = broken;
  if (held.length === 0 || !first) return null;
  return [
    'The definitions of causal consistency differ on this history.',
    `It satisfies ${held.join(' and ')}, but not ${broken.map(({ name }) => name).join(' or ')}.`,
    describeRefutation(model, first.decision),
  ].join(' ');
}

function describeAnomaly(model: AnyModel, anomaly: Anomaly): string {
  if (anomaly.kind === 'conflict') {
    const { client, cycle } = anomaly;
    const subject =
      client === null
        ? 'No single order of the writes explains every read'
        : `No order of the writes explains the reads of ${formatClient(client)}`;
    const steps = cycle.map((step) => describePrecedence(model, step));
    return `${subject}: ${steps.slice(0, -1).join('; ')}; but ${steps.at(-1)}.`;
  }
  if (anomaly.kind === 'cycle') {
    const { cycle } = anomaly;
    const names = cycle.slice(0, MAX_HIGHLIGHTED).map((one) => describeCall(model, one));
    if (cycle.length > MAX_HIGHLIGHTED) names.push('…');
    return `The causal order has a cycle: ${[...names, names[0]].join(' → ')}.`;
  }
  const read = `${describePast(model, anomaly.read)}${describeKey(anomaly.read)}`;
  if (anomaly.kind === 'unwritten value') return `${read}, but no call wrote that value.`;
  const overwrite = describeCall(model, anomaly.overwrite);
  const replaced = anomaly.source ? describeCall(model, anomaly.source) : 'the initial value';
  return `${read}, but ${overwrite} causally precedes that read and replaces ${replaced}.`;
}

function describePrecedence(model: AnyModel, { first, second, read }: Precedence): string {
  const earlier = describeCall(model, first);
  const later = describeCall(model, second);
  if (read === null) return `${earlier} causally precedes ${later}`;
  if (read === first) return `${earlier} must precede ${later}`;
  return `${describeCall(model, read)} puts ${earlier} before ${later}`;
}
