/**
 * The summary of a comparison: one sentence about the difference that matters most. That is a
 * verdict, or else a result, a change of role, a message, or any other event.
 */
import { formatRoundedTime } from '../../../sim-core/base/time.ts';
import type { DisplayEvent, Trace } from '../../../sim-core/trace/trace.ts';
import { isShown } from '../../model/axis/steps.ts';
import { SAME } from '../../model/run/comparison.ts';
import { formatMarkLabel } from '../../model/text/claim-text.ts';
import { wordEvent, describeEnd } from '../../model/text/sentences.ts';
import { sortBySeverity, type Tone } from '../../model/text/tone.ts';
import { HALVES, listDifferences, verdictRows } from '../../session/compare/pair.ts';
import type { HalfName, RunPair } from '../../session/compare/pair.ts';
import { nameRun } from './compare-text.ts';
import { keepDifferingFields } from './differing-fields.ts';
import { getActor } from '../../../sim-core/trace/words/facts.ts';
import { findSharedWindow } from '../../session/compare/shared-time-scale.ts';
import { memoize } from '../../ui/page/memoize.ts';

export function describeDivergence(pair: RunPair): string {
  const verdicts = describeVerdicts(pair);
  if (verdicts) return verdicts;
  const [first] = listDifferences(pair, false);
  if (!first) {
    // Verdicts can differ although the events are equal, because claims can read node state.
    return verdictRows(pair).some(
      ({ above, below }) => above && below && above.outcome !== below.outcome,
    )
      ? 'The runs have the same events, but their nodes’ states differ.'
      : 'The two runs have identical events.';
  }
  const told = getTold(pair);
  if (told) return `${told.opening}: ${describeEvents(pair, told.events)}.`;
  const since = formatRoundedTime(first.at);
  return `The runs have the same messages, but their data differ from ${since}.`;
}

/** Returns one run's events that the summary names. */
export function listNamedEvents(pair: RunPair, half: HalfName): number[] {
  const events = describeVerdicts(pair) ? [] : (getTold(pair)?.events ?? []);
  return events.filter((one) => one.half === half).map(({ event }) => event.index);
}

/** The tones of a verdict that reports something that happened. */
const FINDINGS: readonly Tone[] = ['violated', 'noticed', 'refused', 'observed'];

/** Names each run's most severe finding that the other run does not have. */
function describeVerdicts(pair: RunPair): string | null {
  const parts = HALVES.flatMap((half) => {
    const other = half === 'upper' ? 'lower' : 'upper';
    const findThere = (claim: string) => pair[other].verdicts.find((one) => one.claim === claim);
    const own = sortBySeverity(pair[half].verdicts).find(({ claim, tone, outcome }) => {
      return FINDINGS.includes(tone) && findThere(claim)?.outcome !== outcome;
    });
    if (!own) return [];
    const words = formatMarkLabel(own).replace(/\.$/, '');
    const finding = `in “${nameRun(pair, half)}”: ${words}`;
    const there = findThere(own.claim);
    if (there?.outcome === 'holds') return `only ${finding}`;
    return `${finding} (${there ? 'undecided' : 'not checked'} in the other run)`;
  });
  return parts.length > 0 ? `${parts.join('; ').replace(/^./, (c) => c.toUpperCase())}.` : null;
}

interface Topic {
  readonly opening: string;
  readonly includes: (trace: Trace, event: number) => boolean;
  /** True if an event also differs when it only happens at another time. */
  readonly isTimed?: boolean;
  /** True if an event of the other run is what happens there instead. */
  readonly replaces: (one: ToldEvent, other: ToldEvent) => boolean;
}

const isMessage: Topic['includes'] = (trace, event) =>
  ['send', 'deliver', 'lose'].includes(trace.kind(event));
const isAnyEvent: Topic['includes'] = (trace, event) => isShown(trace.kind(event), false);

const isAtOnePlace: Topic['replaces'] = (one, other) =>
  one.lane === other.lane && one.at === other.at;
const isRetimed: Topic['replaces'] = (one, other) => one.words === other.words;

const TOPICS: readonly Topic[] = [
  {
    opening: 'The results differ',
    includes: (trace, event) => trace.kind(event) === 'end',
    replaces: (one, other) => one.lane === other.lane,
  },
  {
    opening: 'The roles differ',
    includes: (trace, event) =>
      trace.kind(event) === 'fact' && ['leads', 'resigns'].includes(trace.type(event)),
    replaces: () => true,
  },
  { opening: 'The messages differ', includes: isMessage, replaces: isAtOnePlace },
  { opening: 'The timing differs', includes: isMessage, replaces: isRetimed, isTimed: true },
  { opening: 'First difference', includes: isAnyEvent, replaces: isRetimed, isTimed: true },
];

interface ToldEvent {
  readonly half: HalfName;
  readonly event: DisplayEvent;
  readonly words: string;
  /** Equal for events that a reader takes as the same. */
  readonly key: string;
  readonly at: number;
  readonly lane: number;
}

interface Told {
  readonly opening: string;
  readonly events: readonly ToldEvent[];
}

const cache = new WeakMap<RunPair['comparison'], Told | null>();

function getTold(pair: RunPair): Told | null {
  return memoize(cache, pair.comparison, () => {
    for (const topic of TOPICS) {
      const events = findEvents(pair, topic);
      if (events.length > 0) return { opening: topic.opening, events };
    }
    return null;
  });
}

/** Returns the first event that only one run has, and what happens instead in the other. */
function findEvents(pair: RunPair, topic: Topic): ToldEvent[] {
  const [above = [], below = []] = HALVES.map((half) => listEvents(pair, half, topic));
  const own = [...omitShared(above, below), ...omitShared(below, above)];
  own.sort((a, b) => a.at - b.at);
  // A message that the figure can draw is told in preference to an earlier one.
  const { from, until } = findSharedWindow(pair);
  const drawn = own.find(({ at }) => topic.includes === isMessage && from <= at && at <= until);
  const first = drawn ?? own[0];
  if (!first) return [];
  const other = own.find((one) => one.half !== first.half && topic.replaces(first, one));
  return HALVES.flatMap((half) => [first, other].find((one) => one?.half === half) ?? []);
}

function describeEvents(pair: RunPair, told: readonly ToldEvent[]): string {
  const parts = told.map(({ half, at, event }, index) => {
    const brief = keepDifferingFields(event, told[1 - index]?.event);
    const words = wordEvent(pair[half].trace, brief).replace(JSON_VALUE, '…');
    const time = formatRoundedTime(at, ...told.map((one) => one.at));
    return `in “${nameRun(pair, half)}”, ${words} at ${time}`;
  });
  return parts.join('; ');
}

/** An object, or a list of objects or strings. */
const JSON_VALUE = /\[*(?:\{|\[)\\?".*[}\]]/;

/** The number of a topic's events in each run that are searched for a difference. */
const MAX_COMPARED = 2000;

/** Omits the events that are the same in both runs. */
function listEvents(pair: RunPair, half: HalfName, { includes, isTimed }: Topic): ToldEvent[] {
  const { trace } = pair[half];
  const differs = half === 'upper' ? pair.comparison.differsA : pair.comparison.differsB;
  const events: ToldEvent[] = [];
  for (let event = 0; event < trace.length && events.length < MAX_COMPARED; event++) {
    // The comparison does not pair facts.
    const isSame = differs[event] === SAME && trace.kind(event) !== 'fact';
    if (isSame || !includes(trace, event)) continue;
    const shown = trace.event(event);
    const words = wordEvent(trace, shown);
    const at = trace.at(event);
    // Two variants may have different calls with the same result.
    const what = trace.kind(event) === 'end' ? `${getActor(shown)} ${describeEnd(shown)}` : words;
    events.push({
      half,
      event: shown,
      words,
      key: isTimed ? `${what} ${at}` : what,
      at,
      lane: trace.lane(event),
    });
  }
  return events;
}

/** Omits each event as often as the other run has one like it. */
function omitShared(own: readonly ToldEvent[], other: readonly ToldEvent[]): ToldEvent[] {
  const counts = new Map<string, number>();
  for (const { key } of other) counts.set(key, (counts.get(key) ?? 0) + 1);
  return own.filter(({ key }) => {
    const left = counts.get(key) ?? 0;
    counts.set(key, left - 1);
    return left <= 0;
  });
}
