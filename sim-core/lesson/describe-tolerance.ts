/** Wording of what a variant tolerates. */
import { formatList } from '../base/format.ts';
import { FAULT_KINDS, type FaultKind } from '../network/fault-kinds.ts';
import { NO_ERRORS } from '../base/no-errors.ts';
import { listToleratedFaults, type Guarantee, type Tolerance } from './tolerance.ts';

const FAULT_NAMES: Readonly<Record<FaultKind, string>> = {
  loss: 'message loss',
  duplication: 'duplicates',
  delay: 'delays',
  partition: 'partitions',
  pause: 'pauses',
  restart: 'restarts',
  crash: 'permanent crashes',
  'disk-loss': 'lost disks',
  clock: 'clock faults',
};

const MAX_NAMED = 2;

/**
 * Returns the text that follows "Safety" or "Progress": "tolerates delays and pauses."
 * @param getName returns a claim's display name, or null to leave the claim out
 */
export function describeTolerance(
  tolerance: Tolerance,
  guarantee: Guarantee,
  getName: (claim: string) => string | null,
): string {
  const claims = tolerance.claims[guarantee].filter((claim) => claim !== NO_ERRORS);
  if (claims.length === 0) return 'is not claimed in this variant.';
  const getFaultName = (kind: FaultKind) =>
    kind === 'partition' && guarantee === 'progress' ? 'partitions that heal' : FAULT_NAMES[kind];
  const list = (kinds: readonly FaultKind[]) => formatList(kinds.map(getFaultName));
  const [fully, partly] = [tolerance[guarantee], tolerance.partly[guarantee]];
  const excluded = FAULT_KINDS.filter((kind) => !fully.includes(kind) && !partly.includes(kind));
  const strongest = findStrongestClaims(tolerance, claims);
  const names = strongest.claims.flatMap((claim) => getName(claim) ?? []);
  const named = formatList(names.slice(0, MAX_NAMED).map((name) => `“${name}”`));
  const more = named === '' ? [] : strongest.kinds.filter((kind) => !fully.includes(kind));
  const restricted = partly.filter((kind) => !more.includes(kind));
  const sentences = [
    fully.length > 0 ? `tolerates ${list(fully)}.` : 'relies on assumptions for every fault.',
    more.length > 0 && `For some claims, such as ${named}, it also tolerates ${list(more)}.`,
    excluded.length > 0 && `The assumptions rule out ${list(excluded)}.`,
    restricted.length > 0 &&
      `${excluded.length > 0 ? 'They' : 'The assumptions'} restrict ${list(restricted)}.`,
  ];
  return sentences.filter(Boolean).join(' ');
}

/** Finds the claims that tolerate the most kinds of fault. */
function findStrongestClaims(
  tolerance: Tolerance,
  claims: readonly string[],
): { readonly claims: readonly string[]; readonly kinds: readonly FaultKind[] } {
  const tolerated = claims.map((claim) => listToleratedFaults(tolerance, claim));
  const [kinds = []] = tolerated.toSorted((a, b) => b.length - a.length);
  return { kinds, claims: claims.filter((_, index) => `${tolerated[index]}` === `${kinds}`) };
}
