/**
 * Claims about which subscriber receives which message. The monitors read only operations, so they
 * work with any publisher.
 */
import type { NodeId } from '../../base/names.ts';
import { allOf, count } from '../../base/numbers-in-words.ts';
import {
  holds,
  violated,
  type Claim,
  type ClaimWords,
  type Judgement,
  type RunEnd,
} from '../../checkers/claim.ts';
import { aboutTheEnd } from '../../checkers/memory.ts';
import { notYet } from '../../checkers/progress/eventually.ts';
import { inOrder } from '../../checkers/stated.ts';
import {
  FIRST_MESSAGES_MISSED,
  LAST_IS_HEARD,
  NOTHING_LEFT_OUT,
  PUBLISHING_BEGINS,
} from './claim-words.ts';
import { firstGap, gatherNews, spanWords, type News, type NewsRecord } from './news.ts';

/** @param subscribers the nodes that should receive the messages, here and in the claims below */
export function firstMessagesMissed(subscribers: readonly NodeId[]): Claim {
  return aboutTheEnd(
    aboutNews(FIRST_MESSAGES_MISSED, subscribers, ({ published: [first], received, listening }) => {
      if (!first) return holds('Nothing was published.', 0);
      for (const [name, [got]] of received) {
        // Ignores a subscriber that is down or never started, which trivially misses everything.
        if (got ? got.number === first.number : !listening.has(name)) continue;
        const witness = [first.event, ...(got ? [got.event] : [])];
        return violated(missedWords(name, first, got), witness, received.size);
      }
      const glad = [...received].flatMap(([name, [got]]) => (got ? [name] : []));
      if (glad.length === 0) return holds('No subscriber was running.', 0);
      return holds(`${allOf(glad)} got ${first.number}, the first number.`, glad.length);
    }),
  );
}

export function nothingLeftOut(subscribers: readonly NodeId[]): Claim {
  return aboutNews(NOTHING_LEFT_OUT, subscribers, ({ received }) => {
    const got = [...received.values()].flat().length;
    if (got === 0) return holds('No number was received.', 0);
    for (const [name, all] of received) {
      const gap = firstGap(all);
      if (gap) return gapAt(name, gap, got);
    }
    return holds(`${count(got, 'number')} received, with no gaps.`, got);
  });
}

/** A violation can only be detected at the end of the run. */
export function publishingBegins(): Claim {
  return aboutNews(PUBLISHING_BEGINS, [], ({ published: [first] }, run) => {
    if (first) return holds(`${first.number} was published.`, 1, [first.event]);
    return notYet('Nothing was published.', run, { witness: [run.events - 1], premises: 1 });
  });
}

/**
 * Ignores a subscriber that joined too late to receive anything, and one that stopped or crashed
 * before the last number was published.
 */
export function lastIsHeard(subscribers: readonly NodeId[]): Claim {
  return aboutNews(LAST_IS_HEARD, subscribers, (record, run) => {
    const { published, received, listening, receivesAfter } = record;
    const last = published.at(-1);
    if (!last) return holds('Nothing was published.', 0);
    const gotAt = (name: NodeId) => received.get(name)?.at(-1);
    const glad = subscribers.filter((name) => gotAt(name)?.number === last.number);
    const deaf = subscribers.filter((name) => {
      const waits = listening.has(name) && receivesAfter(name, last.event);
      return gotAt(name) && !glad.includes(name) && waits;
    });
    const witness = inOrder([last.event, ...glad.flatMap((name) => gotAt(name)?.event ?? [])]);
    const premises = glad.length + deaf.length;
    const what = `${last.number}, the last number`;
    if (deaf.length > 0) {
      return notYet(`${allOf(deaf)} never got ${what}.`, run, { witness, premises });
    }
    if (premises === 0) return holds(`No subscriber was listening for ${what}.`, 0);
    return holds(`${allOf(glad)} got ${what}.`, premises, witness);
  });
}

function missedWords(name: NodeId, first: News, got: News | undefined): string {
  if (!got) return `${name} got none of the numbers.`;
  const missed = spanWords(first.number, got.number - 1);
  return `The first number that ${name} got was ${got.number}. It missed ${missed}.`;
}

function gapAt(name: NodeId, [before, after]: readonly [News, News], got: number): Judgement {
  const missed = spanWords(before.number + 1, after.number - 1);
  const sentence = `${name} got ${after.number} after ${before.number}, and missed ${missed}.`;
  return violated(sentence, [before.event, after.event], got);
}

/**
 * Creates a claim that is checked at the end of the run, against the published and received
 * messages.
 */
export function aboutNews(
  words: ClaimWords,
  subscribers: readonly NodeId[],
  verdict: (record: NewsRecord, run: RunEnd) => Judgement,
): Claim {
  return {
    ...words,
    memory: { eventKinds: ['begin', 'end', 'crash'] },
    monitor() {
      const record = gatherNews(subscribers);
      return { see: record.see, state: record.state, verdict: (run) => verdict(record, run) };
    },
  };
}
