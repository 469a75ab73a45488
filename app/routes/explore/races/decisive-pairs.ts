/** Decisive pairs of one claim, with their letters and sentences. */
import { count, formatNumber } from '../../../../sim-core/base/text/format.ts';
import { formatTime } from '../../../../sim-core/base/time.ts';
import { isExercised, type Verdict } from '../../../../sim-core/checkers/claims/claim.ts';
import type { DecisiveRace, RaceReport } from '../../../../sim-core/reports/sample.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import type { DiagramRace } from '../../../timeline/plot/drawing.ts';
import { formatClaimName } from '../../../model/text/claim-text.ts';
import { labLink, type ExploreTarget } from '../target.ts';
import { fitViewToEvents } from './focus.ts';
import { nameMessage } from '../../../../sim-core/trace/words/messages.ts';

export interface DecisivePair extends DiagramRace {
  /** The swap: "If S1 receives put from A before get from B". */
  readonly swap: string;
  /** The claim's outcome after the swap: "the claim holds". */
  readonly outcome: string;
  /** The verdict's sentence after the swap. */
  readonly verdictSentence: string;
  /** Note on other events that overtake the delayed message. Empty for a pure swap. */
  readonly note: string;
  /** Link to a comparison of both runs. */
  readonly link: string;
}

const LETTERS = 'abcdef';

/**
 * Returns the pairs in run order. The pairs with the fewest events between them get letters, at
 * most one letter per delayed message.
 */
export function findDecisivePairs(
  { run, verdict }: ExploreTarget,
  races: RaceReport | null,
): readonly DecisivePair[] {
  const { trace, spec } = run;
  const { claim } = verdict;
  const claimRaces = (races?.decisive ?? []).filter(({ changed }) => {
    return changed.some((one) => one.claim === claim);
  });
  const nearest = claimRaces.toSorted((a, b) => a.between - b.between || byTime(a, b));
  const lettered = nearest
    .filter((race) => nearest.find(({ first }) => first === race.first) === race)
    .slice(0, LETTERS.length)
    .sort(byTime);
  return claimRaces.toSorted(byTime).map((race) => {
    const { first, second, interventions, changed } = race;
    const other = { ...verdict, ...changed.find((one) => one.claim === claim) };
    const outcome = describeSwappedOutcome(other);
    const swap = describeSwap(trace, race);
    const fitted = fitViewToEvents(trace, [trace.cause(first), trace.cause(second), second], 0.8);
    const view = { from: Math.max(0, Math.floor(fitted.from)), until: Math.ceil(fitted.until) };
    return {
      first,
      second,
      swap,
      outcome,
      verdictSentence: other.sentence,
      note: describeSideEffects(race),
      letter: LETTERS[lettered.indexOf(race)] ?? null,
      sentence: `${swap}, ${outcome}. ${other.sentence}`,
      link: labLink(spec, { ...view, at: second, cone: false, claim, against: { interventions } }),
    };
  });
}

/** "108 pairs of messages could have been reordered. Of these, 4 change the verdict." */
export function formatRacesTitle(races: RaceReport | null, deciding: number): string {
  if (!races) return 'Which messages could have been reordered?';
  const { window } = races;
  const when = window ? ` between ${formatTime(window.from)} and ${formatTime(window.until)}` : '';
  if (races.races === 0) return `No two messages could have been reordered${when}.`;
  const pairs = races.races === 1 ? '1 pair' : `${formatNumber(races.races)} pairs`;
  const summary = `${pairs} of messages could have been reordered${when}.`;
  const change = `${deciding === 1 ? 'changes' : 'change'} the verdict`;
  const found = deciding === 0 ? 'none changes the verdict' : `${formatNumber(deciding)} ${change}`;
  if (races.races === 1 && races.tried === 1)
    return `${summary} The swap ${deciding === 0 ? 'does not change' : 'changes'} the verdict.`;
  const tested = races.tried < races.races ? `${formatNumber(races.tried)} tested` : 'these';
  return `${summary} Of ${tested}, ${found}.`;
}

/** Explains which pairs could not be swapped. Returns '' if all could. */
export function describeUnswapped({ races, unturned, inLine }: RaceReport): string {
  const why = 'Either the delayed message was lost, or the other message did not overtake it';
  const noun = inLine === 1 ? 'pair' : 'pairs';
  const more = `${formatNumber(inLine)} ${races > 0 ? 'more ' : ''}${noun}`;
  return [
    ...(unturned > 0 ? [`${count(unturned, 'pair')} could not be swapped. ${why}.`] : []),
    ...(inLine > 0 ? [`${more} used a single connection, which keeps messages in order.`] : []),
  ].join(' ');
}

function byTime(a: DecisiveRace, b: DecisiveRace): number {
  return a.first - b.first || a.second - b.second;
}

function describeSwap(trace: Trace, { first, second }: DecisiveRace): string {
  const early = trace.event(first);
  const late = trace.event(second);
  const [one, other] = [late, early].map((it) => `${nameMessage(trace, it)} from ${it.peer}`);
  const before = one === other ? 'the previous one' : other;
  return `If ${late.node} receives ${one} before ${before}`;
}

function describeSwappedOutcome(verdict: Verdict): string {
  const { kind, outcome, premises } = verdict;
  if (outcome === 'unknown') return 'the verdict is unknown';
  if (!isExercised({ outcome, premises })) return 'the claim is not exercised';
  if (kind === 'always') return outcome === 'holds' ? 'the claim holds' : 'the claim is violated';
  const happens = (kind === 'never') === (outcome === 'violated');
  return `“${formatClaimName(verdict)}” ${happens ? 'happens' : 'does not happen'}`;
}

function describeSideEffects({ between }: DecisiveRace): string {
  if (between === 0) return '';
  return `The swap also moves the delayed message after ${count(between, 'other event')}.`;
}
