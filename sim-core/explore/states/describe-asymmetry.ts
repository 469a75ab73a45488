/** Messages that report a declared symmetry that does not hold. */
import type { Json } from '../../base/json.ts';
import { formatList } from '../../base/text/format.ts';
import type { Fault } from '../../spec/spec.ts';
import { describeFault } from '../../lesson/words/describe-fault.ts';
import type { Move } from './moves.ts';
import type { Renaming } from './symmetry.ts';

/**
 * @param renaming the renaming that shows the difference, or null if no check was possible
 * @param difference a clause
 */
export function describeAsymmetry(renaming: Renaming | null, difference: string): string {
  const moved = [...(renaming?.names ?? [])].filter(([name, other]) => name !== other);
  const nodes = renaming ? formatList(moved.map(([name]) => name)) : 'Some nodes';
  return `${nodes} are declared symmetric, but ${difference}. The search ran without symmetry.`;
}

const OUTCOME_NOUNS = { deliver: 'delivery', lose: 'loss', duplicate: 'duplication' } as const;

/** A noun phrase: "the delivery of RequestVote from S1/raft to S3/raft". */
export function describeMove({ does, text }: Move): string {
  if ('fault' in does) return `the fault “${describeFault(does.fault)}”`;
  // `identifyAction` wrote this text, from `describeMessage`, `describeEntry` or
  // `describeEnvironmentAction`.
  const subject = JSON.parse(text) as Json;
  if ('fate' in does) {
    const [from, to, type] = subject as readonly string[];
    return `the ${OUTCOME_NOUNS[does.fate]} of ${type} from ${from} to ${to}`;
  }
  if (typeof subject === 'string') return `the timeout ${subject}`;
  if (Array.isArray(subject)) return `the step ${text}`;
  const fields = subject as object;
  if ('type' in fields) return `the fault “${describeFault(fields as Fault)}”`;
  return `the reconnection of ${formatList(Object.keys(fields).map((name) => name.slice(1, -1)))}`;
}
