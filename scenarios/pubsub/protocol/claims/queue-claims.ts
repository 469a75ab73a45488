/** Claims and measures about full queues: missed messages and blocked publishers. */
import type { NodeId } from '../../../../sim-core/base/names.ts';
import { getFields } from '../../../../sim-core/base/text/fields.ts';
import { count } from '../../../../sim-core/base/text/format.ts';
import { formatRoundedTime, type Micros } from '../../../../sim-core/base/time.ts';
import {
  holds,
  keepFirst,
  violated,
  type Claim,
  type ClaimInfo,
  type Judgement,
} from '../../../../sim-core/checkers/claims/claim.ts';
import { stateUntilDecided } from '../../../../sim-core/checkers/claims/monitor-state.ts';
import { timeUntil, type Measure } from '../../../../sim-core/checkers/claims/measure.ts';
import { checkedAtEnd } from '../../../../sim-core/checkers/claims/memory.ts';
import { judgeMissingEvent } from '../../../../sim-core/checkers/progress/eventually.ts';
import { toWitness } from '../../../../sim-core/checkers/claims/stated.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { createDeliveryClaim } from './claims.ts';
import { formatRange, listDistinct, type NumberEvent } from '../nodes/delivery-record.ts';
import {
  ALL_IS_PUBLISHED,
  ALL_WAIT_FOR_THE_SLOWEST,
  LONGEST_QUEUE,
  PUBLISHING_TOOK,
} from './queue-claim-words.ts';

/**
 * Violated if the subscriber misses a published number. That includes the last numbers, although no
 * later number reveals the gap. If the subscriber crashed or the run was truncated, only the
 * numbers up to the last one it received count, and those that the publisher dropped.
 */
export function hasGaps(words: ClaimInfo, reader: NodeId): Claim {
  return checkedAtEnd(
    createDeliveryClaim(
      words,
      [reader],
      ({ published: all, received, listening, dropped }, run) => {
        const published = listDistinct(all);
        const got = received.get(reader) ?? [];
        const numbers = new Set(got.map(({ number }) => number));
        const until = listening.has(reader) && !run.cut ? Infinity : Math.max(0, ...numbers);
        const isDue = (number: number) => number <= until || dropped.get(reader)?.has(number);
        const missing = published.filter(({ number }) => isDue(number) && !numbers.has(number));
        const [first] = missing;
        if (published.length === 0) return holds('Nothing was published.', 0);
        if (!first) {
          if (listening.has(reader) && numbers.size < published.length)
            return judgeMissingEvent(
              `${reader} has got ${numbers.size} of ${published.length}.`,
              run,
            );
          if (got.length === 0) return holds(`${reader} crashed before it got a number.`, 0);
          return holds(
            `${reader} got ${count(numbers.size, 'number')}, and missed none while it ran.`,
            got.length,
          );
        }
        const evidence = got.find(({ number }) => first.number < number) ?? got.at(-1);
        const witness = toWitness([first.event, ...(evidence ? [evidence.event] : [])]);
        const summary = `${reader} got ${numbers.size} of ${published.length}`;
        const later = published.length - numbers.size - missing.length;
        const rest = later > 0 ? `, and ${later} more had not reached it yet` : '';
        return violated(
          `${summary}: ${describeMissing(missing)}${rest}.`,
          witness,
          published.length,
        );
      },
    ),
  );
}

/** Examples: "7 is missing", "7, 8 and 11 to 17 are missing". */
function describeMissing(missing: readonly NumberEvent[]): string {
  const spans: { from: number; to: number }[] = [];
  for (const { number } of missing) {
    const last = spans.at(-1);
    if (last?.to === number - 1) last.to = number;
    else spans.push({ from: number, to: number });
  }
  const words = spans.flatMap(({ from, to }) =>
    to === from + 1 ? [String(from), String(to)] : formatRange(from, to),
  );
  const last = words.pop() ?? '';
  const all = words.length === 0 ? last : `${words.join(', ')} and ${last}`;
  return `${all} ${missing.length === 1 ? 'is' : 'are'} missing`;
}

/**
 * Violated if a publish call blocks. A call that finds room returns immediately, so a call counts
 * as blocked if a message arrives during it.
 */
export function allWaitForTheSlowest(): Claim {
  return {
    ...ALL_WAIT_FOR_THE_SLOWEST,
    memory: { eventKinds: ['begin', 'end', 'deliver'] },
    monitor(onBreach) {
      let begun: TraceEvent | null = null;
      let isBlocked = false;
      let calls = 0;
      let violation: Judgement | null = null;
      return {
        see(event) {
          if (event.kind === 'deliver' && event.node === begun?.node) isBlocked = true;
          if (event.type !== 'publish') return;
          if (event.kind === 'begin') {
            begun = event;
            isBlocked = false;
          }
          if (event.kind !== 'end' || !begun) return;
          calls++;
          const words = describeWait(event, event.at - begun.at);
          if (isBlocked)
            violation = keepFirst(violation, violated(words, [begun.index, event.index]), onBreach);
          begun = null;
        },
        state: () => stateUntilDecided(violation, begun && [begun.node, isBlocked]),
        verdict() {
          if (violation) return { ...violation, premises: calls };
          const sentence = `${count(calls, 'message')} published, each without waiting.`;
          return holds(calls === 0 ? 'Nothing was published.' : sentence, calls);
        },
      };
    },
  };
}

function describeWait({ node, why }: TraceEvent, took: Micros): string {
  if (why === 'info') return `${node} had to wait to publish, and the call did not return.`;
  const end = why === 'ok' ? 'before it could publish its next number' : 'to publish, and failed';
  return `${node} waited ${formatRoundedTime(took)} ${end}.`;
}

/** @param news the number of messages to publish */
export function allIsPublished(news: number): Claim {
  return createDeliveryClaim(ALL_IS_PUBLISHED, [], (record, run) => {
    const published = listDistinct(record.published);
    const last = published.at(-1);
    if (last?.number === news) return holds(`P published all ${news} numbers.`, news, [last.event]);
    return judgeMissingEvent(`P published ${published.length} of ${news} numbers.`, run, {
      premises: 1,
    });
  });
}

/** @param last the number that the publisher sends last */
export function publishingTook(last: number): Measure {
  return timeUntil(
    PUBLISHING_TOOK,
    (event) => readPublished(event) !== null,
    () => {
      let number = 0;
      return (event) => {
        number = readPublished(event) ?? number;
        return number === last && isPublishDone(event);
      };
    },
  );
}

/** Returns the number with which a call of `publish` begins. */
function readPublished({ kind, type, data }: TraceEvent): number | null {
  if (kind !== 'begin' || type !== 'publish') return null;
  return Number(getFields(getFields(data)['args'] ?? null)['value']);
}

function isPublishDone({ kind, type, why }: TraceEvent): boolean {
  return kind === 'end' && type === 'publish' && why === 'ok';
}

/**
 * Measures the most messages that waited for one subscriber, in its connection and its socket.
 * @param keepsUnsent true if numbers also wait at the publisher, for a subscriber's credit
 */
export function longestQueue(subscribers: readonly NodeId[], keepsUnsent: boolean): Measure {
  return {
    ...LONGEST_QUEUE,
    gauge() {
      const queues = new Map(
        subscribers.map((name) => [name, { lastSent: 0, inFlight: 0, received: 0 }]),
      );
      let publishing = 0;
      let published = 0;
      let longest: number | null = null;
      return {
        see(event) {
          const { kind, node, peer, type, why, data } = event;
          publishing = readPublished(event) ?? publishing;
          if (isPublishDone(event)) published = publishing;
          const queue = queues.get(kind === 'send' ? peer : node);
          if (kind === 'crash' && queue) queue.received = 0;
          if (kind === 'crash' && !queue) {
            published = 0;
            for (const one of queues.values()) one.lastSent = 0;
          }
          if (queue && kind === 'end' && why === 'ok') queue.received--;
          if (queue && type === 'news') {
            if (kind === 'send') queue.lastSent = Number(getFields(data)['body']);
            if (kind === 'send' || kind === 'duplicate') queue.inFlight++;
            if (kind === 'deliver' || kind === 'lose') queue.inFlight--;
            if (kind === 'deliver') queue.received++;
          }
          if (publishing === 0) return;
          for (const { lastSent, inFlight, received } of queues.values()) {
            const unsent = keepsUnsent ? Math.max(0, published - lastSent) : 0;
            longest = Math.max(longest ?? 0, unsent + inFlight + received);
          }
        },
        value: () => longest,
      };
    },
  };
}
