/** Claims and measures about clients that act on stale reads. */
import { count } from '../../../../sim-core/base/text/format.ts';
import {
  holds,
  reportFirst,
  violated,
  type Claim,
} from '../../../../sim-core/checkers/claims/claim.ts';
import { eventCount, type Measure } from '../../../../sim-core/checkers/claims/measure.ts';
import { getClient } from './authors.ts';
import { isFact } from './claims.ts';
import { ACTED_ON_AN_OLD_PRICE, AGE_AT_USE, LOOKS } from './words/delay-claim-words.ts';
import { formatSale } from '../programs/buy.ts';
import { aboutLosses } from './update-claims.ts';

/**
 * Violated if a purchase overwrites a newer price that the buyer has not read. A price that has
 * changed back to the value that the buyer read does not count.
 */
export function actedOnAnOldPrice(): Claim {
  return aboutLosses(ACTED_ON_AN_OLD_PRICE, ({ losses, writes }, onBreach) => {
    const stale = losses.filter(
      ({ isAba, value, overwritten }) => !isAba && value !== formatSale(String(overwritten)),
    );
    const first = reportFirst(stale, onBreach, ({ writer, witness, overwritten }) => {
      const change = `The price changed to ${String(overwritten)} after ${writer} read it`;
      return violated(`${change}, and before it bought.`, witness, writes);
    });
    return first ?? holds(`${count(writes, 'write')}, none at a stale price.`, writes);
  });
}

/** @param buyer the client whose last write is timed from its preceding read */
export function ageAtUse(buyer: string): Measure {
  return {
    ...AGE_AT_USE,
    gauge() {
      let read = -1;
      let age: number | null = null;
      return {
        see(event) {
          if (event.kind !== 'fact' || getClient(event.request) !== buyer) return;
          // A compare_and_swap reads and writes in one step.
          if (isFact(event, 'read')) read = event.at;
          if (isFact(event, 'committed') && read >= 0) age = event.at - read;
        },
        value: () => age,
      };
    },
  };
}

export function priceReads(): Measure {
  return eventCount(LOOKS, ({ kind, type }) => kind === 'begin' && type === 'get');
}
