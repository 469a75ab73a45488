/** List cards of the repair challenges, in which the player fixes a bug by setting switches. */
import type { ChallengeCard, PlayMode } from '../../../sim-core/teaching/challenge.ts';
import { prose } from '../../shared/vocabulary.ts';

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
  ask: prose`Clients A and B each add one to a counter that holds 10. A has read 10 and asks the
    store to write 11 if the value is still 10. The store rejects the request, because the value is
    now 11. What should a client do next so that the counter always ends at 12?`,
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
  ask: prose`Client A commits a new configuration and sends a “reload” message to client B. The
    message goes directly from A to B, while the data takes another route. In 75 of 200 runs, B
    loads the old configuration. What should A do?`,
  play: oneSwitch('When its commit is acknowledged, A', {
    'trigger-only': 'notifies B at once, as it does now',
    slower: 'notifies B by a slower route: up to 200 ms instead of 25',
    'commit-version': 'sends B the version from the commit’s reply, and B waits for that version',
    'version-afterwards':
      'asks for the current version and sends it to B, and B waits for that version',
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
  ask: prose`An entry serves as a lock. A client creates the entry with \`put\`, works for up to 120
    ms, and removes the entry. Owners may crash, and replies may be lost. Three switches give twelve
    ways to build this lock, and only one way works. Which one?`,
  play: {
    by: 'switches',
    switches: [
      createSwitch('expires', 'The lock expires', {
        never: 'never',
        soon: 'after 50 ms',
        late: 'after 500 ms',
      }),
      createSwitch('release', 'The owner releases it with', {
        remove: '`remove`: any client’s lock',
        remove_if: '`remove_if`: only its own lock',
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
  title: 'One reply behind',
  ask: prose`Client C abandons a request after 2.5 s without a reply and sends the next request.
    After a server outage, every reply that C gets is for its previous request. What should C do
    when it times out? Each reply must match its request, and the server must not receive requests
    that C has abandoned.`,
  play: oneSwitch('When C times out, it', {
    relaxed: 'discards any replies that have arrived, and sends the next request',
    longer: 'has waited 5 s instead of 2.5 s, and sends the next request',
    correlated: 'sends the next request, and accepts only the reply with that request’s ID',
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
  ask: prose`A pool of two threads runs queries. Two users each submit a query that needs the result
    of a third query, D. Both queries hold a thread and wait for D, while D waits for a thread.
    Which change prevents the deadlock for any pool size, even with one waiting query per thread? D
    should also be computed only once.`,
  play: oneSwitch('Your change', {
    nothing: 'nothing: it was a fluke',
    thread: 'add one more thread to the pool',
    later: 'submit D a second later, when the other queries are done',
    first: 'submit D before each query that needs it',
  }),
};
