/**
 * Targeted faults. These edits name an effect instead of its cause, and apply at the next
 * opportunity.
 */
import { timeWords, type Micros } from '../../../sim-core/base/time.ts';
import type { MessageName, TimerName } from '../../../sim-core/run/spec.ts';
import type { PlainWords } from '../../../sim-core/trace/guide.ts';
import type { Journey } from '../../../sim-core/trace/spans.ts';
import type { OpenRun } from '../../run/open-run.ts';
import { surveyOf } from '../../survey/survey.ts';
import { edit, type Edit, type Offer } from './edit.ts';
import { interventionWords } from './interventions.ts';
import { messageAt } from './message.ts';
import { A_WHILE } from './node-edits.ts';
import { sinceWords, type EditPlace } from './place.ts';
import { armedTimers, timerWords } from './timers.ts';

export function intentOffer(place: EditPlace): Offer {
  const name = `Targeted faults, ${sinceWords(place)}`;
  const luck = [...lostReplies(place), ...overtaken(place)];
  return { about: 'network', name, sections: [luck, collisions(place)] };
}

/** Starts at the next reply, so that none of the interval is wasted. */
function lostReplies({ run, at }: EditPlace): readonly Edit[] {
  const { replies } = surveyOf(run.trace, run.spans);
  const next = nextArrival(run, at, (_journey, number) => replies[number] === 1);
  const from = next ? run.trace.at(next.until) : at;
  const lost = { do: 'loseReplies', from, until: from + A_WHILE } as const;
  return [edit('loseReplies', `Drop every reply for ${timeWords(A_WHILE)}`, lost)];
}

/** Finds the next message that others could overtake, and delivers it after all those in flight. */
function overtaken({ run, at }: EditPlace): readonly Edit[] {
  const next = nextArrival(run, at, (journey) => hasCompany(run, journey), FAR_ENOUGH);
  const name = next && messageAt(run.trace, next.until);
  if (!name) return [];
  return [edit('last', `Deliver last: ${messageWords(name)}`, { do: 'last', ...name })];
}

/** Maximum number of deliveries to search. A long run has too many to search them all. */
const FAR_ENOUGH = 100;

/**
 * Returns the first matching message to arrive from `since` on, or null if the search finds none.
 */
function nextArrival(
  { trace, spans }: OpenRun,
  since: Micros,
  isSuch: (journey: Journey, number: number) => boolean,
  most = Infinity,
): Journey | null {
  const { spanByEvent } = surveyOf(trace, spans);
  let seen = 0;
  for (let event = trace.lastBefore(since - 1) + 1; event < trace.length && seen < most; event++) {
    if (trace.kind(event) !== 'deliver') continue;
    const number = spanByEvent[event] ?? -1;
    const journey = spans.messages[number];
    if (journey && isSuch(journey, number)) return journey;
    seen++;
  }
  return null;
}

/** True if another message is in flight to the same node when this one arrives. */
function hasCompany({ trace, momentAt }: OpenRun, { until }: Journey): boolean {
  const lane = trace.lane(until);
  return momentAt(until).underway.some(({ sent }) => trace.peerLane(sent) === lane);
}

function messageWords({ type, n, from, to }: MessageName): string {
  return `${type} ${n + 1}, ${from} → ${to}`;
}

/** Maximum number of timer pairs, to keep the menu short. */
const MOST_PAIRS = 6;

function collisions(place: EditPlace): readonly Edit[] {
  const timers = armedTimers(place);
  const words = place.run.trace.data.guide?.words;
  const pairs = timers.flatMap((one, index) =>
    timers.slice(index + 1).flatMap((other) => (one.node === other.node ? [] : [[one, other]])),
  ) as (readonly [TimerName, TimerName])[];
  const sorted = pairs.sort((a, b) => Number(isAlike(b)) - Number(isAlike(a)));
  return sorted.slice(0, MOST_PAIRS).map((timers) => {
    const collide = { do: 'collide', timers } as const;
    const title = interventionWords(collide, place.run.links, words);
    return edit('collide', collisionWords(timers, words), collide, title);
  });
}

function isAlike([one, other]: readonly [TimerName, TimerName]): boolean {
  return one.timer === other.timer;
}

/** "Fire S1’s and S3’s electionTimeout together" */
function collisionWords([one, other]: readonly [TimerName, TimerName], words?: PlainWords): string {
  const [first, second] = [timerWords(one, words), timerWords(other, words)];
  const firstWords = first === second ? `${one.node}’s` : `${one.node}’s ${first}`;
  return `Fire ${firstWords} and ${other.node}’s ${second} together`;
}
