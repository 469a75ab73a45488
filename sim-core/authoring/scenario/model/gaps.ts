/**
 * What model checking leaves out of a protocol, and which claims depend on it.
 *
 * The search delays any message for any time. For a safety claim about node states, that already
 * covers pauses, drift, partitions and the loss of datagrams: a lost message is one that has not
 * arrived yet. It does not cover them for a claim about the end of a run or about messages in
 * flight, on a `fifo` link, or if long timers wait for all messages.
 */
import { formatTimer } from '../../../conventions/timer-names.ts';
import { CALLS_RETURN } from '../../../conventions/calls-return.ts';
import { formatList, formatNumber, formatTimes } from '../../../base/text/format.ts';
import { MAX_DRAWN_COMBINATIONS, MAX_DRAWN_VALUES } from '../../../kernel/parts/effects.ts';
import { getMaxTimeouts, type Budgets } from '../../../lesson/budgets.ts';
import { describeConstraints } from '../../../lesson/derived-model.ts';
import type { Gap, LimitsMet } from '../../../lesson/derived-model.ts';
import type { Declaration } from '../../program/declaration.ts';
import { inLine } from '../../program/errors.ts';
import { countOccurrences } from '../../program/fault-rounds.ts';
import { describeLine } from '../../../base/source-line.ts';

export interface SearchedClaim {
  readonly declaration: Declaration;
  /** The budgets that were derived from the declaration. */
  readonly budgets: Budgets;
  readonly claim: string;
  readonly readsMessages: boolean;
}

const READINGS =
  'a node reads a clock, calls Math.random, or calls me.random with more than ' +
  `${MAX_DRAWN_VALUES} values or ${formatNumber(MAX_DRAWN_COMBINATIONS)} combinations in one ` +
  'step. The search tries only one value there';

const ONLY_AT_REST = 'Only runs that come to rest without a fault are checked.';

export function findGap(searched: SearchedClaim, limits: LimitsMet): Gap | null {
  if (searched.claim !== CALLS_RETURN) return findAnyGap(searched, limits);
  // No fault matters to this claim, so only the timers can leave a gap.
  const declaration = { ...searched.declaration, faults: [] };
  const gap = findAnyGap({ ...searched, declaration }, limits);
  if (gap && !gap.isDeclared) return gap;
  return { ...gap, why: `${ONLY_AT_REST} ${gap?.why ?? ''}`.trimEnd(), isDeclared: true };
}

/** Selects the budgets that the protocol does not declare, and that the claim may depend on. */
export function listDefaultLimits(searched: SearchedClaim, usedUp: readonly string[]): string[] {
  return listRelevant(searched, usedUp).filter((one) => !isChosen(searched, searched.budgets, one));
}

function listRelevant(searched: SearchedClaim, usedUp: readonly string[]): string[] {
  return [...new Set(usedUp)]
    .filter((budget) => (searched.claim === CALLS_RETURN ? budget.includes('/') : budget !== ''))
    .filter((budget) => !(budget === 'losses' && isCoveredByDelay(searched)))
    .sort();
}

function findAnyGap(searched: SearchedClaim, limits: LimitsMet): Gap | null {
  const why =
    findUnmodelledJump(searched.declaration, limits) ??
    (limits.hasReadings ? READINGS : findUnmodelledFault(searched, limits.budgets));
  if (why !== null) return { why: `No violation was found, but ${why}.`, isDeclared: false };
  const usedUp = listRelevant(searched, limits.usedUp);
  const unchosen = usedUp.filter((budget) => !isChosen(searched, limits.budgets, budget));
  if (unchosen.length > 0 && !limits.acceptsDefaults) {
    const ended = describeBudgets(unchosen, limits.budgets);
    const cause = `a default budget ended some runs early: ${ended}`;
    return { why: `No violation was found, but ${cause}.`, isDeclared: false, isPartial: true };
  }
  const bounds = [
    ...(usedUp.length > 0 ? [describeBudgets(usedUp, limits.budgets)] : []),
    ...listAssumptions(searched.declaration, limits.budgets),
  ];
  const { constraints = [] } = limits;
  const isConstrained = constraints.length > 0;
  const sentences = [
    isConstrained && `The result holds within ${describeConstraints(constraints)}.`,
    bounds.length > 0 && `States beyond these bounds are not checked: ${bounds.join('; ')}.`,
  ].filter((sentence) => sentence !== false);
  if (sentences.length === 0) return null;
  return { why: sentences.join(' '), isDeclared: true, ...(isConstrained && { isConstrained }) };
}

/** A timer may fire at any point of a search, which covers a jump unless the timer is long. */
function findUnmodelledJump({ faults, budgets }: Declaration, limits: LimitsMet): string | null {
  const fault = faults.find(
    ({ jump, chance }) =>
      jump &&
      chance.num > 0 &&
      (limits.hasReadings || (jump.movesTimers && budgets.longTimers.length > 0)),
  );
  if (!fault) return null;
  const why = `the search does not model the clock jump${inLine(fault.line)}`;
  return limits.hasReadings ? `${READINGS}. Also, ${why}` : why;
}

/** Lists the bounds that exclude runs even if they never hold back a step. */
function listAssumptions({ faults, budgets }: Declaration, used: Budgets): string[] {
  const { crashes, partitions = 0 } = used;
  const declared = faults
    .filter(({ type, chance }) => type === 'crash' && chance.num > 0)
    .reduce((total, fault) => total + countOccurrences(fault), 0);
  return [
    ...(crashes < declared ? [describeLimit('a crash', 'occurs', crashes)] : []),
    ...(partitions > 0 ? [describeLimit('a partition', 'occurs', partitions)] : []),
    ...budgets.longTimers.map(
      (timer) => `“${formatTimer(timer)}” fires only when nothing else can happen`,
    ),
  ];
}

/** Returns a clause about a declared fault that the claim may depend on, or null. */
function findUnmodelledFault(searched: SearchedClaim, { partitions = 0 }: Budgets): string | null {
  const { faults, budgets, link } = searched.declaration;
  const possible = faults.filter(({ chance }) => chance.num > 0);
  const partition = possible.find(({ type }) => type === 'partition');
  // A tcp link only holds messages, so a partition that heals is a delay.
  const isDelay = link === 'tcp' && budgets.longTimers.length === 0;
  const heals = possible.every(({ type, lasts }) => type !== 'partition' || lasts !== null);
  if (partition && !isCoveredByDelay(searched) && !(isDelay && heals)) {
    const why = `the search does not model the partition${inLine(partition.line)}`;
    // A partition from the budget heals, and leaves no node that reaches both sides.
    if (!heals || possible.some(({ from }) => from !== null)) return why;
    if (partitions === 0) return `${why} unless it has a budget for partitions`;
  }
  const pause = possible.find(({ type }) => type === 'pause');
  if (pause && budgets.longTimers.length > 0) {
    return `the search does not let the pause${inLine(pause.line)} outlast a long timer`;
  }
  const crashes = possible.filter(({ type }) => type === 'crash');
  const lasting = crashes.find(({ lasts, nodes }) =>
    crashes.some(
      (other) =>
        lasts === null && other.lasts !== null && other.nodes.some((node) => nodes.includes(node)),
    ),
  );
  if (!lasting || isCoveredByDelay(searched)) return null;
  const cause = lasting.line === 0 ? 'the protocol' : describeLine(lasting.line);
  return `the search always restarts the node that ${cause} crashes permanently`;
}

function isCoveredByDelay({ declaration, claim, readsMessages }: SearchedClaim): boolean {
  const isAboutTheEnd = declaration.claims.some(({ id, kind }) => id === claim && kind === 'atEnd');
  const hasLongTimers = declaration.budgets.longTimers.length > 0;
  return !isAboutTheEnd && !readsMessages && !hasLongTimers && declaration.link !== 'fifo';
}

/** True if the protocol or the search's own options set this budget. */
function isChosen({ declaration, budgets }: SearchedClaim, used: Budgets, budget: string): boolean {
  const { maxLosses, maxDuplicates, maxTimeouts } = declaration.budgets;
  if (budget === 'losses') return maxLosses !== null || used.losses !== budgets.losses;
  if (budget === 'duplicates')
    return maxDuplicates !== null || used.duplicates !== budgets.duplicates;
  const [node = '', role = '', timer = ''] = budget.split('/');
  const key = `${role}/${timer}`;
  const isSet = (name: string): boolean => Object.hasOwn(maxTimeouts, name);
  return (
    ['*', node, role, timer].some(isSet) ||
    [budget, key].some((one) => used.timeouts[one] !== budgets.timeouts[one])
  );
}

function describeBudgets(names: readonly string[], budgets: Budgets): string {
  return formatList([...new Set(names.map((name) => describeBudget(name, budgets)))]);
}

function describeBudget(name: string, budgets: Budgets): string {
  const { losses, duplicates, timeouts } = budgets;
  if (name === 'losses') return describeLimit('a loss', 'occurs', losses);
  if (name === 'duplicates') return describeLimit('a duplicate', 'occurs', duplicates);
  const [node = '', role, timer = ''] = name.split('/');
  const key = `${role}/${timer}`;
  const differsByNode = Object.keys(timeouts).some((one) => one.endsWith(`/${key}`));
  const max = getMaxTimeouts(budgets, node, key);
  return describeLimit(
    `the “${formatTimer(timer)}” timer of ${differsByNode ? node : role}`,
    'fires',
    max,
  );
}

function describeLimit(subject: string, verb: string, max: number): string {
  return max === 0 ? `${subject} never ${verb}` : `${subject} ${verb} at most ${formatTimes(max)}`;
}
