/** List cards of the ordering challenges, in which the player puts steps in order. */
import type { ChallengeCard, PlayMode } from '../../../sim-core/teaching/challenge.ts';
import { prose } from '../../shared/vocabulary.ts';

/** The tiles are listed in an order that does not reveal the solution. */
function tiles(texts: Readonly<Record<string, string>>): PlayMode {
  return { by: 'tiles', tiles: Object.entries(texts).map(([id, text]) => ({ id, text })) };
}

export const WHERE_THE_LOCK_GOES: ChallengeCard = {
  id: 'order/where-the-lock-goes',
  kind: 'order',
  level: 1,
  minutes: 4,
  par: 4,
  title: 'Where does the lock go?',
  ask: prose`A counter holds 10, and clients A and B each add one to it. Both follow the steps that
    you choose here. Order the steps so that the counter always ends at 12.`,
  play: tiles({
    get: '`get` the counter',
    unlock: '`remove` the lock',
    look: 'wait until there is no lock',
    update: '`update` the counter to the value read, plus one',
    lock: '`put` the lock, retrying until it succeeds',
  }),
};

export const TIDY_UP: ChallengeCard = {
  id: 'order/tidy-up',
  kind: 'order',
  level: 2,
  minutes: 5,
  par: 3,
  title: 'Tidy up',
  ask: prose`Client A publishes two pairs, one after the other. A pair is a car and a motorbike with
    the same number. Client B reads a number from the key \`newest\`, then gets the car and the
    motorbike with that number. Which steps should A take for each pair, and in which order, so that
    B always finds both? You need not use every step.`,
  play: tiles({
    newest: '`update` *newest* to the new number',
    tidy: '`remove` the old car and the old motorbike',
    motorbike: '`put` the new motorbike',
    car: '`put` the new car',
  }),
};

export const READ_BACKWARDS: ChallengeCard = {
  id: 'order/read-backwards',
  kind: 'order',
  level: 4,
  minutes: 8,
  par: 4,
  title: 'Which entry should you read first?',
  ask: prose`Client A publishes numbered pairs, each a car and a motorbike. For each pair, A updates
    four entries in this order: \`begun\`, \`car\`, \`motorbike\`, \`done\`. It writes the pair’s
    number to both \`begun\` and \`done\`. Client B reads all four entries and trusts the result if
    \`begun\` equals \`done\`. In which order must B read them so that it never mixes two pairs?`,
  play: tiles({
    begun: '`get` *begun*',
    motorbike: '`get` the motorbike',
    done: '`get` *done*',
    car: '`get` the car',
  }),
};

export const KEY_AND_EFFECT: ChallengeCard = {
  id: 'order/key-and-effect',
  kind: 'order',
  level: 3,
  minutes: 6,
  par: 3,
  title: 'Exactly once, nearly',
  ask: prose`Client C requests a payment. If it gets no reply, it retries with the same idempotency
    key. The server may crash between any two steps, and restarts with only what is on disk. Order
    the server’s steps so that C gets a reply and each payment is made once. You need not use every
    step.`,
  play: tiles({
    answer: 'send the reply',
    key: 'write the key to disk',
    work: 'make the payment',
    look: 'look up the key: if it exists, resend the reply and stop',
    both: 'make the payment and store its key in one atomic write',
  }),
};

export const STATE_LAST: ChallengeCard = {
  id: 'order/state-last',
  kind: 'order',
  level: 3,
  minutes: 5,
  par: 3,
  title: 'A half-initialised query',
  ask: prose`Several processes share queries in Redis. A process that finds no state for a query
    initialises the query by writing its state and its transition rules. A process that finds a
    state assumes that the rules exist. The initialising process may crash at any time. In which
    order should it write the state and the rules, so that every accepted query runs?`,
  play: tiles({
    state: 'write the state: *known*',
    execute: 'write the rules for `execute` and all later events',
    again: 'write the state again, to be sure',
    queue: 'write the rule for `queue`',
  }),
};
