/** Assumptions: facts that a history leaves open, and that its user can state with `--assume`. */
import { formatAlternatives } from '../../base/text/format.ts';
import { suggest } from '../../base/text/nearest.ts';
import { quoted } from '../../base/text/quoted.ts';
import { err, ok, type Result } from '../../base/result.ts';
import { advise } from './remedies.ts';

/** Each text completes "if …". */
export const ASSUMPTIONS = {
  'file-order': 'the entries happened in the order of the file',
  'time-order': 'the entries happened in the order of their times',
  'index-order': 'the entries happened in the order of their indexes',
  'keyed-pairs': 'each pair is a key and a value',
  'plain-pairs': 'the pairs are the values of one object',
  'separate-locks': 'the values name separate locks',
  'one-lock': 'the values name the owners of one lock',
  'invoked-values': 'a write has the value of its invocation',
  'completed-values': 'a write has the value of its completion',
  'failed-timeouts': 'a call that failed with a timeout had no effect',
  'open-timeouts': 'a call that failed with a timeout may have taken effect',
  'state-errors': 'an unknown error reports the object’s state',
  'other-errors': 'an unknown error says nothing about the object',
  'visible-text': 'texts that look alike are the same',
  'exact-text': 'texts that look alike differ by their Unicode spelling',
  overdrafts: 'a balance may be negative',
  'no-overdrafts': 'no balance may be negative',
  'final-reads': 'each client’s last read came after the system had recovered',
  'stale-reads': 'reads before the final ones may be stale',
  'stored-writes': 'you know that the store keeps and replicates its writes',
  'latest-offset': 'new consumers start at the latest offset',
  'drawn-times': 'the columns show the real times of the calls',
  'harmless-gaps': 'the part that was not checked does not matter',
} as const;

export type Assumption = keyof typeof ASSUMPTIONS;

const RIVALS: readonly (readonly Assumption[])[] = [
  ['file-order', 'time-order', 'index-order'],
  ['keyed-pairs', 'plain-pairs'],
  ['separate-locks', 'one-lock'],
  ['invoked-values', 'completed-values'],
  ['failed-timeouts', 'open-timeouts'],
  ['state-errors', 'other-errors'],
  ['visible-text', 'exact-text'],
  ['overdrafts', 'no-overdrafts'],
];

export function parseAssumptions(names: readonly string[]): Result<readonly Assumption[]> {
  const unknown = names.find((name) => !isAssumption(name));
  if (unknown !== undefined) {
    const hint = suggest(unknown, Object.keys(ASSUMPTIONS));
    return err(`There is no assumption ${quoted(unknown)}. ${hint}`);
  }
  for (const rivals of RIVALS) {
    const stated = rivals.filter((name) => names.includes(name));
    if (stated.length > 1) return err(`Assume either ${formatAlternatives(stated)}.`);
  }
  return ok(names.filter(isAssumption));
}

function isAssumption(name: string): name is Assumption {
  return Object.hasOwn(ASSUMPTIONS, name);
}

/** "Pass --assume a if …, or --assume b if …." */
export function adviseAssuming(choices: readonly Assumption[]): string {
  const conditions = choices.map((name) => `${name} if ${ASSUMPTIONS[name]}`);
  return `${advise('assume')} ${conditions.join(`, ${advise('orAssume')} `)}.`;
}
