/** Claims about check-then-act clients, which read an entry, think, and then write it. */
import {
  holds,
  reportFirst,
  violated,
  type Claim,
} from '../../../../sim-core/checkers/claims/claim.ts';
import { withEventFilter } from '../../../../sim-core/checkers/claims/event-filter.ts';
import { mutualExclusion } from '../../../../sim-core/checkers/waiting/mutual-exclusion.ts';
import { count } from '../../../../sim-core/base/text/format.ts';
import { refusedByOwnPut } from './reply-claims.ts';
import {
  BOOKED_TWICE,
  FOOLED,
  REFUSED_BY_OWN_BOOKING,
} from './words/check-then-act-claim-words.ts';
import { aboutLosses } from './update-claims.ts';

/**
 * The ABA problem. Violated if a swap succeeds because the content equals what the client read,
 * although the entry's version has changed since.
 */
export function fooled(): Claim {
  return aboutLosses(FOOLED, ({ losses, writes }, onBreach) => {
    const first = reportFirst(losses, onBreach, ({ writer, key, version, witness }) => {
      const changed = `${writer} swapped version ${version - 1} of ${key}`;
      const sentence = `${changed}, but had read an older version with the same value.`;
      return violated(sentence, witness, writes);
    });
    return first ?? holds(`${count(writes, 'swap')}, each on the version read.`, writes);
  });
}

/** Unlike a lock, a booking outlasts a crash of its client. */
export function bookedTwice(): Claim {
  const claim = mutualExclusion(BOOKED_TWICE, 'The seat was booked');
  return withEventFilter(claim, ({ kind }) => kind !== 'crash');
}

export function refusedByOwnBooking(): Claim {
  return refusedByOwnPut(REFUSED_BY_OWN_BOOKING);
}
