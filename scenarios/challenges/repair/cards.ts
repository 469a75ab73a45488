/** List cards of the repair challenges, in which the player fixes a bug by setting switches. */
import type { ChallengeCard, PlayMode } from '../../../sim-core/teaching/challenge.ts';
import { prose } from '../../vocabulary.ts';

function oneSwitch(title: string, options: Readonly<Record<string, string>>): PlayMode {
  return { by: 'switches', switches: [createSwitch('does', title, options)] };
}

function createSwitch(id: string, title: string, options: Readonly<Record<string, string>>) {
  return { id, title, options: Object.entries(options).map(([id, text]) => ({ id, text })) };
}

export const REFUSED_AND_NOW: ChallengeCard = {
  id: 'repair/refused-and-now',
  kind: 'repair',
  level: 1,
  minutes: 3,
  par: 1,
  title: 'Rejected. Now what?',
  ask: prose`A and B each add one to a counter that holds 10. A has read 10 and asks the store to
    write 11 if the value is still 10. The store rejects this, because the value is now 11. What
    should a client do next so that the counter always ends at 12?`,
  play: oneSwitch('After a rejection', {
    same: 'repeat the request: expect 10, write 11',
    update: 'write 11 with `update`, which is never rejected',
    expects: 'expect 11, and write the 11 computed earlier',
    writes: 'expect 10 as before, and write 12',
    both: 'expect 11, and write 12',
    again: 'read the counter again and start over',
  }),
};

export const READY_WHEN_YOU_ARE: ChallengeCard = {
  id: 'repair/ready-when-you-are',
  kind: 'repair',
  level: 2,
  minutes: 4,
  par: 1,
  title: 'The “reload” message',
  ask: prose`A has committed a new configuration and sends B *reload*. This message goes directly
    from A to B, while the data takes another route. In 75 of 200 runs, B loads the old
    configuration. What should A do?`,
  play: oneSwitch('When its commit is acknowledged, A', {
    'trigger-only': 'notifies B at once, as it does now',
    slower: 'notifies B by a slower route: up to 200 ms instead of 25',
    'commit-version': 'sends B the version from the commit’s reply, and B waits for it',
    'version-afterwards': 'asks for the current version, and sends B that one to wait for',
    'in-band': 'publishes an event, which takes the same route as the data',
  }),
};

export const THREE_SWITCHES: ChallengeCard = {
  id: 'repair/three-switches',
  kind: 'repair',
  level: 3,
  minutes: 8,
  par: 3,
  title: 'Three switches',
  ask: prose`An entry serves as a lock. A client puts it, works for up to 120 ms, and removes it.
    Owners may crash, and replies may be lost. There are twelve ways to build this lock, and only
    one works. Which one?`,
  play: {
    by: 'switches',
    switches: [
      createSwitch('expires', 'The lock expires', {
        never: 'never',
        soon: 'after 50 ms',
        late: 'after 500 ms',
      }),
      createSwitch('release', 'The owner releases it with', {
        remove: '`remove`: whatever is there',
        remove_if: '`remove_if`: only its own',
      }),
      createSwitch('onSilence', 'When a `put` gets no reply, the client', {
        'put again': 'retries the put',
        look: 'checks who holds the lock',
      }),
    ],
  },
};

export const ONE_BEHIND: ChallengeCard = {
  id: 'repair/one-behind',
  kind: 'repair',
  level: 2,
  minutes: 5,
  par: 1,
  title: 'One behind',
  ask: prose`C abandons a request after 2.5 s without a reply and sends the next one. Ever since the
    server was down for a while, each reply belongs to the previous request. What should C do when
    it times out? Each reply must match its request, and the server must not receive requests that C
    has abandoned.`,
  play: oneSwitch('When C times out, it', {
    relaxed: 'discards any replies that have arrived, and sends the next request',
    longer: 'has waited 5 s instead of 2.5 s, and sends the next request',
    correlated: 'sends the next request, and accepts only the reply with its ID',
    lingering: 'opens a new socket, while the old one still sends its queued messages',
    fresh: 'opens a new socket, and the old one drops its queued messages (`LINGER` 0)',
  }),
};

export const ONE_MORE_THREAD: ChallengeCard = {
  id: 'repair/one-more-thread',
  kind: 'repair',
  level: 3,
  minutes: 5,
  par: 1,
  title: 'One more thread?',
  ask: prose`A pool of two threads runs queries. Two users each store a query that needs the result
    of D. Both queries hold a thread and wait for D, while D waits for a thread. Which change helps
    whenever there are as many such queries as threads? D should also be computed only once.`,
  play: oneSwitch('Your change', {
    nothing: 'nothing: it was a fluke',
    thread: 'add one more thread to the pool',
    later: 'store D a second later, when the others are done',
    first: 'store D before each query that needs it',
  }),
};
