/**
 * Claims about which subscriber receives which message. The monitors read only operations, so they
 * work with any publisher.
 */
import type { NodeId } from '../../../../sim-core/base/names.ts';
import { formatList, count } from '../../../../sim-core/base/text/format.ts';
import {
  holds,
  reportFirst,
  violated,
  type BreachListener,
  type Claim,
  type ClaimInfo,
  type Judgement,
  type RunEnd,
} from '../../../../sim-core/checkers/claims/claim.ts';
import { checkedAtEnd } from '../../../../sim-core/checkers/claims/memory.ts';
import { judgeMissingEvent } from '../../../../sim-core/checkers/progress/eventually.ts';
import { toWitness } from '../../../../sim-core/checkers/claims/stated.ts';
import {
  FIRST_MESSAGES_MISSED,
  LAST_IS_HEARD,
  NOTHING_LEFT_OUT,
  PUBLISHING_BEGINS,
} from './claim-words.ts';
import {
  listGaps,
  listDistinct,
  recordDeliveries,
  formatRange,
  type NumberEvent,
  type DeliveryRecord,
} from '../nodes/delivery-record.ts';

/** @param subscribers the nodes that should receive the messages, here and in the claims below */
export function firstMessagesMissed(subscribers: readonly NodeId[]): Claim {
  return checkedAtEnd(
    createDeliveryClaim(
      FIRST_MESSAGES_MISSED,
      subscribers,
      ({ published: [first], received, listening }) => {
        if (!first) return holds('Nothing was published.', 0);
        for (const [name, [got]] of received) {
          // Ignores a subscriber that is down or never started, which trivially misses everything.
          if (got ? got.number === first.number : !listening.has(name)) continue;
          const witness = [first.event, ...(got ? [got.event] : [])];
          return violated(describeMissed(name, first, got), witness, received.size);
        }
        const reached = [...received].flatMap(([name, [got]]) => (got ? [name] : []));
        if (reached.length === 0) return holds('No subscriber was running.', 0);
        return holds(
          `${formatList(reached)} got ${first.number}, the first number.`,
          reached.length,
        );
      },
    ),
  );
}

export function nothingLeftOut(subscribers: readonly NodeId[]): Claim {
  return createDeliveryClaim(NOTHING_LEFT_OUT, subscribers, ({ received }, _, onBreach) => {
    const got = [...received.values()].flat().length;
    if (got === 0) return holds('No number was received.', 0);
    const gaps = [...received].flatMap(([name, all]) =>
      listGaps(all).map((gap) => ({ name, gap })),
    );
    const first = reportFirst(gaps, onBreach, ({ name, gap }) => reportGap(name, gap, got));
    return first ?? holds(`${count(got, 'number')} received, with no gaps.`, got);
  });
}

/** Holds once a number is published. A violation can only be detected at the end of the run. */
export function publishingBegins(): Claim {
  return createDeliveryClaim(PUBLISHING_BEGINS, [], ({ published: [first] }, run) => {
    if (first) return holds(`${first.number} was published.`, 1, [first.event]);
    return judgeMissingEvent('No number was published.', run, {
      witness: [run.events - 1],
      premises: 1,
    });
  });
}

/**
 * Violated if a subscriber never receives the last number. Ignores subscribers that joined too late
 * to receive anything, or that stopped or crashed before the last number was published.
 */
export function lastIsHeard(subscribers: readonly NodeId[]): Claim {
  return createDeliveryClaim(LAST_IS_HEARD, subscribers, (record, run) => {
    const { published, received, listening, receivesAfter } = record;
    const last = listDistinct(published).at(-1);
    if (!last) return holds('Nothing was published.', 0);
    const lastReceived = (name: NodeId) =>
      received
        .get(name)
        ?.toSorted((a, b) => a.number - b.number)
        .at(-1);
    const reached = subscribers.filter((name) => lastReceived(name)?.number === last.number);
    const missing = subscribers.filter((name) => {
      const isWaiting = listening.has(name) && receivesAfter(name, last.event);
      return lastReceived(name) && !reached.includes(name) && isWaiting;
    });
    const witness = toWitness([
      last.event,
      ...reached.flatMap((name) => lastReceived(name)?.event ?? []),
    ]);
    const premises = reached.length + missing.length;
    const lastNumberText = `${last.number}, the last number`;
    if (missing.length > 0) {
      return judgeMissingEvent(`${formatList(missing)} never got ${lastNumberText}.`, run, {
        witness,
        premises,
      });
    }
    if ([...received.values()].flat().length === 0) return holds('No number was received.', 0);
    if (premises === 0)
      return holds(`No earlier recipient was listening for ${lastNumberText}.`, 0);
    return holds(`${formatList(reached)} got ${lastNumberText}.`, premises, witness);
  });
}

function describeMissed(name: NodeId, first: NumberEvent, got: NumberEvent | undefined): string {
  if (!got) return `${name} got none of the numbers.`;
  const missed = formatRange(first.number, got.number - 1);
  return `The first number that ${name} got was ${got.number}. It missed ${missed}.`;
}

function reportGap(
  name: NodeId,
  [before, after]: readonly [NumberEvent, NumberEvent],
  got: number,
): Judgement {
  const missed = formatRange(before.number + 1, after.number - 1);
  const sentence = `${name} got ${after.number} after ${before.number}, and missed ${missed}.`;
  return violated(sentence, [before.event, after.event], got);
}

/**
 * Creates a claim that is checked at the end of the run, against the published and received
 * messages.
 */
export function createDeliveryClaim(
  words: ClaimInfo,
  subscribers: readonly NodeId[],
  verdict: (record: DeliveryRecord, run: RunEnd, onBreach?: BreachListener) => Judgement,
): Claim {
  return {
    ...words,
    coordinator: 'P',
    memory: { eventKinds: ['begin', 'end', 'crash', 'dropped'] },
    monitor(onBreach) {
      const record = recordDeliveries(subscribers);
      return {
        see: record.see,
        state: record.state,
        verdict: (run) => verdict(record, run, onBreach),
      };
    },
  };
}
