/**
 * The list of challenges, in the recommended order of play. This is plain data: `load.ts` loads the
 * code that grades them.
 */
import type { ChallengeCard } from '../../sim-core/teaching/challenge.ts';
import { aFriendFreesIt } from './make/a-friend-frees-it.ts';
import { forgetfulMajority } from './make/forgetful-majority.ts';
import { killToSave } from './make/kill-to-save.ts';
import { lostBooking } from './make/lost-booking.ts';
import { okAndGone } from './make/ok-and-gone.ts';
import { oldPriceWins } from './make/old-price-wins.ts';
import { rightVictim } from './make/right-victim.ts';
import { sleeper } from './make/sleeper.ts';
import { threeIsACrowd } from './make/three-is-a-crowd.ts';
import {
  KEY_AND_EFFECT,
  READ_BACKWARDS,
  STATE_LAST,
  TIDY_UP,
  WHERE_THE_LOCK_GOES,
} from './order/cards.ts';
import { oneMoreClient } from './predict/one-more-client.ts';
import { oneMoreServer } from './predict/one-more-server.ts';
import { onlyByWaiting } from './predict/only-by-waiting.ts';
import { sixtyPerCent } from './predict/sixty-per-cent.ts';
import { slowPeople } from './predict/slow-people.ts';
import {
  ONE_BEHIND,
  ONE_MORE_THREAD,
  READY_WHEN_YOU_ARE,
  REFUSED_AND_NOW,
  THREE_SWITCHES,
} from './repair/cards.ts';

export const CHALLENGES: readonly ChallengeCard[] = [
  lostBooking.card,
  slowPeople.card,
  WHERE_THE_LOCK_GOES,
  REFUSED_AND_NOW,
  oldPriceWins.card,
  aFriendFreesIt.card,
  oneMoreServer.card,
  READY_WHEN_YOU_ARE,
  TIDY_UP,
  THREE_SWITCHES,
  threeIsACrowd.card,
  onlyByWaiting.card,
  okAndGone.card,
  READ_BACKWARDS,
  killToSave.card,
  forgetfulMajority.card,
  sleeper.card,
  rightVictim.card,
  ONE_BEHIND,
  ONE_MORE_THREAD,
  KEY_AND_EFFECT,
  STATE_LAST,
  oneMoreClient.card,
  sixtyPerCent.card,
];
