/** The challenges in which steps are put in order, as a list shows them. */
import type { ChallengeCard, Play } from '../../../sim-core/teaching/challenge.ts';
import { prose } from '../../vocabulary.ts';

/** In an order that gives nothing away. */
function tiles(texts: Readonly<Record<string, string>>): Play {
  return { by: 'tiles', tiles: Object.entries(texts).map(([id, text]) => ({ id, text })) };
}

export const WHERE_THE_LOCK_GOES: ChallengeCard = {
  id: 'order/where-the-lock-goes',
  kind: 'order',
  level: 1,
  minutes: 4,
  par: 4,
  title: 'Where does the lock go?',
  ask: prose`A counter holds 10, and A and B each add one to it. Both take the steps that you lay
    here. Put them in an order in which the counter always ends at 12.`,
  play: tiles({
    get: '`get` the counter',
    unlock: '`remove` the lock',
    look: 'wait until there is no lock',
    update: '`update` the counter: what I read, plus one',
    lock: '`put` the lock, and try again until it works',
  }),
};

export const TIDY_UP: ChallengeCard = {
  id: 'order/tidy-up',
  kind: 'order',
  level: 2,
  minutes: 5,
  par: 3,
  title: 'Tidy up',
  ask: prose`Twice, A publishes a new pair: a car and a motorbike with the same number. B reads the
    number in \`newest\`, and then gets the car and the motorbike with that number. What should A
    do for each new pair, and in which order, so that B always finds both? You need not use every
    step.`,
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
  title: 'Which one first?',
  ask: prose`For each new pair, A updates four entries, always in this order: \`begun\`, \`car\`,
    \`motorbike\`, \`done\`. The first and the last get the number of the pair. B reads all four,
    and trusts what it has read if *begun* and *done* are equal. In which order must B read them,
    so that it never takes halves of two pairs for one?`,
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
  ask: prose`C asks for a payment, and asks again with the same key if it gets no answer. The server
    may die between any two of its steps, and comes back with what is on its disk. Put its steps in
    order, so that C is answered and each payment is made once. You need not use every step.`,
  play: tiles({
    answer: 'send the answer',
    key: 'write the key to the disk',
    work: 'make the payment',
    look: 'look for the key: if it is there, send the answer again, and stop',
    both: 'make the payment and write its key, in one write',
  }),
};

export const STATE_LAST: ChallengeCard = {
  id: 'order/state-last',
  kind: 'order',
  level: 3,
  minutes: 5,
  par: 3,
  title: 'Half a machine',
  ask: prose`Processes share a list of queries in Redis. A process that finds no state for a query
    writes all that it needs: the state, and the rules for its moves. One that finds a state takes
    the rest for granted. The first may die at any moment. In which order should it write, so that
    each query that is accepted also runs?`,
  play: tiles({
    state: 'write the state: *known*',
    execute: 'write the rules for `execute` and all that follows',
    again: 'write the state once more, to be sure',
    queue: 'write the rule for `queue`',
  }),
};
