/**
 * Targeted faults. These edits name an effect instead of its cause, and apply at the next
 * opportunity.
 */
import { formatTime, type Micros } from '../../../../sim-core/base/time.ts';
import type { TimerName } from '../../../../sim-core/spec/spec.ts';
import type { DisplayNames } from '../../../../sim-core/trace/guide.ts';
import type { MessageSpan } from '../../../../sim-core/trace/spans.ts';
import { nameEditedMessage } from '../../../../sim-core/trace/words/messages.ts';
import type { OpenRun } from '../../../model/run/open-run.ts';
import { getTraceIndex } from '../../../model/trace-index/trace-index.ts';
import { edit, FAULT_DURATION, type Edit, type EditGroup } from './edit.ts';
import { formatIntervention } from './format-intervention.ts';
import { messageAt } from './message.ts';
import { formatSince, type EditContext } from './edit-context.ts';
import { armedTimers, formatTimer } from './timers.ts';

export function targetedFaultGroup(context: EditContext): EditGroup {
  const name = `Targeted faults, ${formatSince(context)}`;
  const messageFaults = [...dropReplyEdits(context), ...deliverLastEdits(context)];
  return { about: 'network', name, sections: [messageFaults, collisionEdits(context)] };
}

/**
 * Offers to drop all replies for a while. The interval starts at the next reply, so none of it is
 * wasted.
 */
function dropReplyEdits({ run, at }: EditContext): readonly Edit[] {
  const { replies } = getTraceIndex(run.trace, run.spans);
  const next = findNextArrival(run, at, (_span, number) => replies[number] === 1);
  const from = next ? run.trace.at(next.until) : at;
  const lost = { do: 'loseReplies', from, until: from + FAULT_DURATION } as const;
  return [edit('loseReplies', `Drop every reply for ${formatTime(FAULT_DURATION)}`, lost)];
}

/**
 * Offers to deliver a message after all others in flight. Picks the next one that can be overtaken.
 */
function deliverLastEdits({ run, at }: EditContext): readonly Edit[] {
  const next = findNextArrival(run, at, (span) => hasConcurrentMessage(run, span), MAX_DELIVERIES);
  const name = next && messageAt(run.trace, next.until);
  if (!name) return [];
  const title = `Deliver last: ${nameEditedMessage(run.trace, name)}`;
  return [edit('last', title, { do: 'last', ...name }, title)];
}

/** Maximum number of deliveries to search. A long run has too many to search them all. */
const MAX_DELIVERIES = 100;

/** Returns the first matching message that arrives at or after `since`, or null. */
function findNextArrival(
  { trace, spans }: OpenRun,
  since: Micros,
  matches: (span: MessageSpan, number: number) => boolean,
  limit = Infinity,
): MessageSpan | null {
  const { spanByEvent } = getTraceIndex(trace, spans);
  let seen = 0;
  for (let event = trace.lastBefore(since - 1) + 1; event < trace.length && seen < limit; event++) {
    if (trace.kind(event) !== 'deliver') continue;
    const number = spanByEvent[event] ?? -1;
    const span = spans.messages[number];
    if (span && matches(span, number)) return span;
    seen++;
  }
  return null;
}

/** True if another message is in flight to the same node when this one arrives. */
function hasConcurrentMessage({ trace, momentAt }: OpenRun, { until }: MessageSpan): boolean {
  const lane = trace.lane(until);
  return momentAt(until).inFlight.some(({ sent }) => trace.peerLane(sent) === lane);
}

/** Maximum number of timer pairs, to keep the menu short. */
const MAX_PAIRS = 6;

function collisionEdits(context: EditContext): readonly Edit[] {
  const timers = armedTimers(context);
  const words = context.run.trace.data.guide?.words;
  const pairs = timers.flatMap((one, index) =>
    timers.slice(index + 1).flatMap((other) => (one.node === other.node ? [] : [[one, other]])),
  ) as (readonly [TimerName, TimerName])[];
  const sorted = pairs.sort((a, b) => Number(haveSameName(b)) - Number(haveSameName(a)));
  return sorted.slice(0, MAX_PAIRS).map((timers) => {
    const collide = { do: 'collide', timers } as const;
    const title = formatIntervention(collide, context.run.links, context.run.trace);
    return edit('collide', describeCollision(timers, words), collide, title);
  });
}

function haveSameName([one, other]: readonly [TimerName, TimerName]): boolean {
  return one.timer === other.timer;
}

/** "Fire S1’s and S3’s electionTimeout together" */
function describeCollision(
  [one, other]: readonly [TimerName, TimerName],
  words?: DisplayNames,
): string {
  const first = formatTimer(one, words);
  const second = formatTimer(other, words);
  const firstLabel = first === second ? `${one.node}’s` : `${one.node}’s ${first}`;
  return `Fire ${firstLabel} and ${other.node}’s ${second} together`;
}
