/** Claims and measures about full queues: missed messages and blocked publishers. */
import { parseAddress, type NodeId } from '../../base/names.ts';
import { count } from '../../base/numbers-in-words.ts';
import { timeWords, type Micros } from '../../base/time.ts';
import {
  holds,
  violated,
  type Claim,
  type ClaimWords,
  type Judgement,
} from '../../checkers/claim.ts';
import { keptUntil } from '../../checkers/kept.ts';
import { howLong, type Measure } from '../../checkers/measure.ts';
import { aboutTheEnd } from '../../checkers/memory.ts';
import { notYet } from '../../checkers/progress/eventually.ts';
import { inOrder, stated } from '../../checkers/stated.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { aboutNews } from './claims.ts';
import { spanWords, type News } from './news.ts';
import {
  ALL_IS_PUBLISHED,
  ALL_WAIT_FOR_THE_SLOWEST,
  LONGEST_QUEUE,
  PUBLISHING_TOOK,
} from './queue-claim-words.ts';

/**
 * Messages missed at the end also count, although no later number reveals the gap. For a subscriber
 * that crashed, only the numbers up to its last one count.
 */
export function hasGaps(words: ClaimWords, reader: NodeId): Claim {
  return aboutTheEnd(
    aboutNews(words, [reader], ({ published, received, listening }) => {
      const got = received.get(reader) ?? [];
      const numbers = new Set(got.map(({ number }) => number));
      const until = listening.has(reader) ? Infinity : (got.at(-1)?.number ?? 0);
      const missing = published.filter(({ number }) => number <= until && !numbers.has(number));
      const [first] = missing;
      if (published.length === 0) return holds('Nothing was published.', 0);
      if (!first) {
        if (got.length === 0) return holds(`${reader} crashed before it got a number.`, 0);
        return holds(`${reader} got ${count(got.length, 'number')}, and missed none.`, got.length);
      }
      const shows = got.find(({ number }) => first.number < number) ?? got.at(-1);
      const witness = inOrder([first.event, ...(shows ? [shows.event] : [])]);
      const share = `${reader} got ${numbers.size} of ${published.length}`;
      return violated(`${share}: ${missingWords(missing)}.`, witness, published.length);
    }),
  );
}

/** "7 is missing", "7, 8 and 11 to 17 are missing". */
function missingWords(missing: readonly News[]): string {
  const spans: { from: number; to: number }[] = [];
  for (const { number } of missing) {
    const last = spans.at(-1);
    if (last?.to === number - 1) last.to = number;
    else spans.push({ from: number, to: number });
  }
  const words = spans.flatMap(({ from, to }) =>
    to === from + 1 ? [String(from), String(to)] : spanWords(from, to),
  );
  const last = words.pop() ?? '';
  const all = words.length === 0 ? last : `${words.join(', ')} and ${last}`;
  return `${all} ${missing.length === 1 ? 'is' : 'are'} missing`;
}

/**
 * A call counts as blocked if a message arrives during it, because a call that finds room returns
 * immediately.
 */
export function allWaitForTheSlowest(): Claim {
  return {
    ...ALL_WAIT_FOR_THE_SLOWEST,
    memory: { eventKinds: ['begin', 'end', 'deliver'] },
    monitor() {
      let begun: TraceEvent | null = null;
      let waits = false;
      let calls = 0;
      let broken: Judgement | null = null;
      return {
        see(event) {
          if (event.kind === 'deliver' && event.node === begun?.node) waits = true;
          if (event.type !== 'publish') return;
          if (event.kind === 'begin') [begun, waits] = [event, false];
          if (event.kind !== 'end' || !begun) return;
          calls++;
          const words = waitWords(event, event.at - begun.at);
          if (waits) broken ??= violated(words, [begun.index, event.index]);
          begun = null;
        },
        state: () => keptUntil(broken, begun && [begun.node, waits]),
        verdict() {
          if (broken) return { ...broken, premises: calls };
          const sentence = `${count(calls, 'message')} published, each without waiting.`;
          return holds(calls === 0 ? 'Nothing was published.' : sentence, calls);
        },
      };
    },
  };
}

function waitWords({ node, why }: TraceEvent, took: Micros): string {
  const end = why === 'ok' ? 'before it could publish its next number' : 'to publish, and failed';
  return `${node} waited ${timeWords(took)} ${end}.`;
}

/** @param news the number of messages to publish */
export function allIsPublished(news: number): Claim {
  return aboutNews(ALL_IS_PUBLISHED, [], ({ published }, run) => {
    const last = published.at(-1);
    if (last?.number === news) return holds(`P published all ${news} numbers.`, news, [last.event]);
    return notYet(`P published ${published.length} of ${news} numbers.`, run, { premises: 1 });
  });
}

export const publishingTook = (): Measure =>
  howLong(
    PUBLISHING_TOOK,
    ({ kind, type }) => kind === 'begin' && type === 'publish',
    ({ kind, type }) => kind === 'end' && type === 'publish',
  );

/**
 * A subscriber's queue length is the number of messages published, minus those dropped and those
 * read.
 */
export function longestQueue(subscribers: readonly NodeId[]): Measure {
  return {
    ...LONGEST_QUEUE,
    gauge() {
      const waiting = new Map<NodeId, number>(subscribers.map((name) => [name, 0]));
      const add = (name: NodeId, more: number): void => {
        waiting.set(name, (waiting.get(name) ?? 0) + more);
      };
      let most = 0;
      return {
        see(event) {
          const dropped = stated(event, 'dropped');
          if (dropped) add(parseAddress(dropped.to).node, -1);
          if (event.kind !== 'end' || event.why !== 'ok') return;
          if (event.type === 'receive') add(event.node, -1);
          if (event.type === 'publish') for (const name of subscribers) add(name, 1);
          most = Math.max(most, ...waiting.values());
        },
        value: () => most,
      };
    },
  };
}
