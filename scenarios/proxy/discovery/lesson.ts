/** A master that looks for its workers in Redis, and stops looking. */
import {
  ALL_ARE_REGISTERED,
  GIVES_UP,
  MASTER_EXITS,
  STARTS_WITH_FEWER,
} from '../../../sim-core/protocols/maro/process-claim-words.ts';
import type { Pattern } from '../../../sim-core/kernel/pattern.ts';
import { breaks, holds, prose, sometimes, type Lesson } from '../../vocabulary.ts';
import { SOURCE } from '../documents.ts';

const right = {
  'gives-up': holds,
  'master-exits': holds,
  'starts-with-fewer': holds,
  'all-are-registered': holds,
};

/** It checks at once, and then after each of four pauses. */
const lastLook: Pattern = { kind: 'timerFired', node: 'master', type: 'pause', nth: 4 };

const givesUp: Pattern = { kind: 'end', type: 'Proxy', node: 'master', why: 'fail' };

export const lesson: Lesson = {
  id: 'proxy/discovery',
  title: 'Finding each other',
  alsoCalled: ['service discovery', 'rendezvous', 'exponential backoff', 'membership'],
  theme: 'membership',
  question: prose`The master needs two workers, and gives up after 3.1 s. The second worker comes
    after 2 s. Does the master find it?`,
  source: { document: SOURCE, where: 'proxy.py, _join' },
  text: [
    prose`In MARO, each process has a *proxy* for its messages. The proxy registers in a list in
      Redis, a small database, and checks whether all others that it needs are there. If not, it
      sleeps for 0.1 s and checks again, then after 0.2 s, 0.4 s and 0.8 s. When there are enough,
      it reads their names and addresses, connects to them, and sleeps for 3 s to be safe.`,
    prose`In v0.1 it checks five times, the last time after 1.5 s. **Then it sleeps once more, and
      gives up without checking again.** A worker that comes after 2 s still finds the master’s
      entry, connects to it, and believes that all is well.`,
    prose`The same happens to a worker too many. The master connects to the first two workers. The
      third one connects to the master, and sends it a message. To answer it, the master needs a
      socket for that worker, and has none. In v0.3 that ends the master’s process. And there is a
      third mistake: the proxy first counts the names, and then reads them. If a worker leaves in
      between, the master starts with too few.`,
  ],
  footnote: prose`From v0.2 on, it checks ten times, the last time after 51.1 s, and gives up after
    102.3 s. That processes that come in time are found was checked with many seeds, and not in
    every possible order of events.`,
  advice: prose`Check once more before you give up, and tell a process that you do not know that it
    does not belong.`,
  isOurAdvice: true,
  challenge: prose`With *one too many (v0.3)*, save the master by a single change.`,
  goal: {
    variant: 'one-too-many',
    by: 'hand',
    keeps: ['master-exits', 'all-are-registered'],
    why: prose`The master lives as long as the third worker sends nothing. So any process that can
      read Redis can end the master with one message.`,
  },
  seed: 1,
  parameters: [
    {
      name: 'late',
      title: 'The late worker comes after at least',
      unit: 'ms',
      least: 0,
      most: 1800,
      usual: 1700,
    },
  ],
  picture: { messages: ['HLEN', 'check_in', 'welcome'] },
  claims: [GIVES_UP, MASTER_EXITS, STARTS_WITH_FEWER, ALL_ARE_REGISTERED],
  variants: [
    {
      id: 'late',
      title: 'one comes late (v0.1)',
      ends: 'gives up',
      expect: { ...right, 'gives-up': breaks },
      story: [
        {
          when: { kind: 'begin', type: 'Proxy', node: 'worker_2', after: lastLook },
          text: prose`worker_2 comes. The master checked for the last time after 1.5 s, and is
            asleep.`,
        },
        {
          when: { violated: 'gives-up' },
          text: prose`The master wakes up, and gives up without checking again. Both workers are in
            Redis.`,
        },
        {
          when: { kind: 'end', type: 'Proxy', node: 'worker_2', after: givesUp },
          text: 'worker_2 has found the master’s entry, and believes that all is well.',
        },
      ],
      otherwise: 'worker_2 came before the master had checked for the last time.',
    },
    {
      id: 'one-too-many',
      title: 'one too many (v0.3)',
      ends: 'the master’s process ends',
      expect: { ...right, 'master-exits': breaks },
      story: [
        {
          when: { kind: 'end', type: 'Proxy', node: 'worker_3' },
          text: prose`worker_3 has connected to the master. The master has connected only to the two
            others, and worker_3 does not know that.`,
        },
        {
          when: { violated: 'master-exits' },
          text: prose`worker_3 has sent a message, and the master wants to answer. It has no socket
            for worker_3, so its process ends with exit code 64, “do not start me again”.`,
        },
      ],
    },
    {
      id: 'leaves',
      title: 'one leaves meanwhile (v0.3)',
      ends: 'starts with one worker',
      expect: { ...right, 'gives-up': sometimes(15), 'starts-with-fewer': sometimes(17) },
      story: [
        {
          when: { kind: 'crash', node: 'worker_2' },
          text: 'worker_2 is told to end, and removes its entry from Redis.',
        },
        {
          when: { violated: 'starts-with-fewer' },
          text: prose`The master had counted two workers, and then read only one name. It starts
            with that one.`,
        },
        {
          when: { violated: 'gives-up' },
          text: 'The master has not found enough workers, and gives up.',
        },
      ],
      otherwise: 'worker_2 left before it was counted, or after its name had been read.',
    },
    {
      id: 'in-time',
      title: 'all in time',
      ends: 'all find each other',
      expect: right,
      story: [
        {
          when: { kind: 'end', type: 'Proxy', node: 'master' },
          text: 'The master needs two workers, and both are there. All have slept for 3 s.',
        },
        {
          when: { kind: 'begin', type: 'on_check_in', nth: 2 },
          text: 'Both workers have sent a message, and the master answers.',
        },
      ],
    },
  ],
};
