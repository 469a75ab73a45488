/** Breaches: the assumptions of a claim that a run has broken. */
import { sum } from '../../base/lists.ts';
import type { TraceEvent } from '../../kernel/events/event.ts';
import { matchesName, type ObservedRun } from '../../lesson/evidence/faulty-run.ts';
import type { Assumption } from '../../lesson/fault-model.ts';
import { listNeededAssumptions, type Tolerance } from '../../lesson/tolerance.ts';
import type { FaultKind } from '../../network/fault-kinds.ts';
import type { Link } from '../../trace/faults/harm.ts';
import type { UserFault } from './user-faults.ts';

export interface Breach {
  readonly assumption: Assumption;
  readonly faults: readonly UserFault[];
  /** Omitted if the faults are the whole evidence. */
  readonly evidence?: string;
}

/** Every fault model includes this assumption. */
export const FAULTS_END: Assumption = {
  sentence: 'Progress assumes that partitions, pauses, delays and losses end.',
  source: 'Dwork, Lynch and Stockmeyer, Consensus in the Presence of Partial Synchrony (1988)',
  neededFor: 'progress',
  faults: ['partition', 'pause', 'delay', 'loss'],
  isLasting: true,
  lesson: 'classics/consistency-models',
};

/** Returns no breach if the claim must hold in this run. */
export function findBreaches(
  tolerance: Tolerance,
  claim: string,
  faults: readonly UserFault[],
  run: ObservedRun,
): Breach[] {
  return listPossibleBreaches(tolerance, claim, faults).flatMap((possible): Breach[] => {
    const { assumption } = possible;
    const isMasked = assumption === FAULTS_END && tolerance.isAvailable?.(run);
    const effective = possible.faults.filter((fault) => {
      return !(isMasked && isOutage(fault)) && hasEffect(assumption, fault, run);
    });
    const breach = { assumption, faults: effective };
    if (!exceedsLimits(breach)) return [];
    if (!assumption.findEvidence) return [breach];
    const sends = run.events.filter(({ kind, node: from, peer: to, type }) => {
      return (
        kind === 'send' &&
        isListed(assumption.messages, type) &&
        isOnLinks(assumption, { from, to })
      );
    });
    const evidence = assumption.findEvidence({ ...run, faults: effective, sends });
    return evidence === null ? [] : [{ ...breach, ...(evidence !== '' && { evidence }) }];
  });
}

/** Lists the assumptions that faults of these kinds can break, without looking at a run. */
export function listPossibleBreaches(
  tolerance: Tolerance,
  claim: string,
  faults: readonly UserFault[],
): Breach[] {
  const implicit = tolerance.claims.safety.includes(claim) ? [] : [FAULTS_END];
  return [...listNeededAssumptions(tolerance, claim), ...implicit]
    .map((assumption) => ({
      assumption,
      faults: faults.filter((one) => isRuledOut(assumption, one)),
    }))
    .filter(exceedsLimits);
}

/** True if the fault stops a node or a link altogether. */
export function isOutage({ kinds, edit }: UserFault): boolean {
  const isHeld = edit.do === 'hold' || ('fault' in edit && edit.fault.type === 'clog');
  return isHeld || kinds.includes('partition') || kinds.includes('crash');
}

function isRuledOut(assumption: Assumption, fault: UserFault): boolean {
  const { faults, nodes, links, messages, isSilent, isLoyal, isLasting } = assumption;
  if (!fault.kinds.some((kind) => faults.includes(kind))) return false;
  if ((isSilent && !fault.isSilent) || (isLoyal && fault.isOnTraitor)) return false;
  if (fault.isRepair && !assumption.findEvidence) return false;
  if (isLasting && fault.lasts !== Infinity) return false;
  if (fault.message !== undefined && !isListed(messages, fault.message)) return false;
  if (fault.node !== undefined) return isListed(nodes, fault.node);
  if (!fault.links || (!nodes && !links)) return true;
  return fault.links.some((link) => isOnLinks(assumption, link));
}

function isOnLinks({ nodes, links }: Assumption, { from, to }: Link): boolean {
  const isOnLink = (link: string) => {
    const [sender = '', receiver = ''] = link.split('>');
    return matchesName(sender, from) && matchesName(receiver, to);
  };
  return (isListed(nodes, from) || isListed(nodes, to)) && (links?.some(isOnLink) ?? true);
}

/** The events that show a kind of fault at work. A slower link leaves no event of its own. */
const EFFECTS: Partial<Record<FaultKind, (event: TraceEvent) => boolean>> = {
  loss: ({ kind, why }) => kind === 'linkDown' || (kind === 'lose' && why !== 'partition'),
  duplication: ({ kind }) => kind === 'duplicate',
  // A partition also keeps a broken connection from coming back.
  partition: ({ kind, why }) => kind === 'linkDown' || why === 'partition' || why === 'reset',
};

/** A fault of whole links counts only if it hit a message that the assumption is about. */
function hasEffect(assumption: Assumption, fault: UserFault, { events }: ObservedRun): boolean {
  const { links, message, kinds, edit } = fault;
  if (!links || message !== undefined || edit.do === 'crashAfter') return true;
  // A lasting partition also prevents the connections on which messages would be sent.
  if (assumption.isLasting) return true;
  const own = links.filter((link) => isOnLinks(assumption, link));
  const isConcerned = ({ kind, node, peer, type }: TraceEvent): boolean =>
    own.some(({ from, to }) => from === peer && to === node) &&
    (kind === 'linkDown' || isListed(assumption.messages, type));
  return kinds
    .filter((kind) => assumption.faults.includes(kind))
    .some((kind) => {
      const isEffect = EFFECTS[kind];
      return !isEffect || events.some((event) => isEffect(event) && isConcerned(event));
    });
}

function exceedsLimits({ assumption: { upTo = 0, longerThan }, faults }: Breach): boolean {
  const isCountable = !faults.some(({ isRepeated }) => isRepeated);
  if (isCountable && new Set(faults.map((fault) => fault.node ?? fault)).size <= upTo) return false;
  return longerThan === undefined || sum(faults.map(({ lasts = Infinity }) => lasts)) > longerThan;
}

function isListed(patterns: readonly string[] | undefined, name: string): boolean {
  return patterns?.some((pattern) => matchesName(pattern, name)) ?? true;
}
