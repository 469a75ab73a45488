/** The challenges in which something is mended by turning switches, as a list shows them. */
import type { ChallengeCard, Play } from '../../../sim-core/teaching/challenge.ts';
import { prose } from '../../vocabulary.ts';

function oneSwitch(title: string, options: Readonly<Record<string, string>>): Play {
  return { by: 'switches', switches: [switchOf('does', title, options)] };
}

function switchOf(id: string, title: string, options: Readonly<Record<string, string>>) {
  return { id, title, options: Object.entries(options).map(([id, text]) => ({ id, text })) };
}

export const REFUSED_AND_NOW: ChallengeCard = {
  id: 'repair/refused-and-now',
  kind: 'repair',
  level: 1,
  minutes: 3,
  par: 1,
  title: 'Refused. And now?',
  ask: prose`A and B each add one to a counter that holds 10. A has read 10, and asks the store to
    write 11 if there is still a 10. Refused: it is 11 now. What should a client do next, so that
    the counter always ends at 12?`,
  play: oneSwitch('After a refusal', {
    same: 'ask for the same again: expect 10, write 11',
    update: 'write 11 with `update`, which is never refused',
    expects: 'expect 11, and write the 11 that I had worked out',
    writes: 'expect 10 as before, and write 12',
    both: 'expect 11, and write 12',
    again: 'read the counter again, and start from there',
  }),
};

export const READY_WHEN_YOU_ARE: ChallengeCard = {
  id: 'repair/ready-when-you-are',
  kind: 'repair',
  level: 2,
  minutes: 4,
  par: 1,
  title: '“Reload”, says the message',
  ask: prose`A has committed a new configuration, and tells B *reload*. This message goes straight
    from A to B, and the data go another way. In 75 of 200 runs B loads the old configuration. What
    should A do?`,
  play: oneSwitch('When its commit is answered, A', {
    'trigger-only': 'tells B at once, as it does now',
    slower: 'tells B by a slower way: up to 200 ms, not 25',
    'commit-version': 'tells B the version in the answer, and B waits for that one',
    'version-afterwards': 'asks for the version now, and tells B that one to wait for',
    'in-band': 'publishes an event, which goes the same way as the data',
  }),
};

export const THREE_SWITCHES: ChallengeCard = {
  id: 'repair/three-switches',
  kind: 'repair',
  level: 3,
  minutes: 8,
  par: 3,
  title: 'Three switches',
  ask: prose`An entry serves as a lock: a client puts it, works for up to 120 ms, and removes it.
    Owners may die, and answers may be lost. There are twelve ways to build this lock, and one of
    them is good. Which one?`,
  play: {
    by: 'switches',
    switches: [
      switchOf('expires', 'The lock expires', {
        never: 'never',
        soon: 'after 50 ms',
        late: 'after 500 ms',
      }),
      switchOf('release', 'Its owner gives it back with', {
        remove: '`remove`: whatever is there',
        remove_if: '`remove_if`: only its own',
      }),
      switchOf('onSilence', 'When a `put` has no answer, the client', {
        'put again': 'puts again',
        look: 'looks whose lock is there',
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
  ask: prose`C gives up a question when no answer has come for 2.5 s, and asks the next one. But
    since the server was down for a while, each answer is the one to the question before. What
    should C do when it gives up? Each answer must belong to its question, and the server must not
    be sent questions that C has given up.`,
  play: oneSwitch('When C has waited in vain, it', {
    relaxed: 'throws away what has arrived, and asks the next question',
    longer: 'has waited for 5 s, not for 2.5, and asks the next question',
    correlated: 'asks the next question, and takes only the answer with its number',
    lingering: 'opens a new socket, and the old one still sends what it has',
    fresh: 'opens a new socket, and the old one drops what it has (`LINGER` 0)',
  }),
};

export const ONE_MORE_THREAD: ChallengeCard = {
  id: 'repair/one-more-thread',
  kind: 'repair',
  level: 3,
  minutes: 5,
  par: 1,
  title: 'One more thread?',
  ask: prose`Two threads work on queries, and two users each store a query that needs the result of
    D. Both queries have a thread, and wait for D. But D waits for a thread. What helps, also on a
    day when there are as many such queries as threads? And D should be worked out only once.`,
  play: oneSwitch('Your change', {
    nothing: 'nothing: it is only bad luck',
    thread: 'the pool gets one more thread',
    later: 'D is stored a second later, when the others are done',
    first: 'D is stored before each query that needs it',
  }),
};
