/** Wording of what a variant tolerates. */
import { formatList } from '../../base/text/format.ts';
import type { FaultKind } from '../../network/fault-kinds.ts';
import { NO_ERRORS } from '../../conventions/no-errors.ts';
import { listToleratedFaults, type Guarantee, type Tolerance } from '../tolerance.ts';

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

/**
 * Describes the main claim about safety or progress, and the faults that it tolerates without any
 * assumption. Returns null if the variant has no such claim.
 * @param describeClaim returns what a claim guarantees
 */
export function describeTolerance(
  tolerance: Tolerance,
  guarantee: Guarantee,
  describeClaim: (claim: string) => string,
): string | null {
  const main = tolerance.claims[guarantee].find((claim) => claim !== NO_ERRORS);
  if (main === undefined) return null;
  const faults = listToleratedFaults(tolerance, main).map((kind) => {
    return kind === 'partition' && guarantee === 'progress'
      ? 'partitions that heal'
      : FAULT_NAMES[kind];
  });
  const extent =
    faults.length > 0 ? `despite ${formatList(faults)}` : 'under the assumptions below';
  return `“${describeClaim(main).replace(/\.$/, '')}” holds ${extent}.`;
}
