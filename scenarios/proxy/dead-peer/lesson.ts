/** A list that no one tidies: the dead worker is the first on it. */
import {
  WAITS_FOR_EVER,
  WAITS_FOR_THE_DEAD,
  WORK_IS_DONE,
} from '../../../sim-core/protocols/maro/call-claim-words.ts';
import { LISTS_THE_DEAD } from '../../../sim-core/protocols/maro/process-claim-words.ts';
import { breaks, holds, prose, type Beat, type Lesson } from '../../vocabulary.ts';
import { SOURCE } from '../documents.ts';

const killed: Beat = {
  when: { kind: 'crash', node: 'worker_1' },
  text: 'worker_1 is killed. Its entry stays in Redis.',
};

const listed: Beat = {
  when: { violated: 'lists-the-dead' },
  text: prose`The master needs two workers, and takes the first two on the list. One of them is
    dead. worker_3 is alive, but is left out.`,
};

export const lesson: Lesson = {
  id: 'proxy/dead-peer',
  title: 'The dead worker on the list',
  alsoCalled: ['stale registration', 'ephemeral node', 'time to live', 'heartbeat', 'zombie entry'],
  theme: 'membership',
  question: prose`worker_1 was killed, but its name is still on the list. What happens to the
    master’s task for it?`,
  source: { document: SOURCE, where: 'proxy.py, _register_redis' },
  text: [
    prose`In MARO, workers register in a list in Redis, a small database, and remove their entry
      when they end. A worker that is *killed* cannot do that. There are no heartbeats, and entries
      do not expire.`,
    prose`The master needs two workers, and finds three names. It takes the first two, which are
      those that registered first. **So the dead worker is chosen instead of a living one.** The
      master hands out its tasks with the call \`scatter\`, which waits for all results. The dead
      worker’s task stays in the master’s socket, and the call waits for ever, although the other
      result has arrived.`,
    prose`With a time limit, that call returns. But then the master cannot end: \`close()\` waits
      until all messages have been sent, and the one to the dead worker never will be. What helps
      are entries that expire: a worker has to renew its entry as long as it lives.`,
  ],
  footnote: prose`Entries that expire are our repair. With MARO as it is, give each run a group name
    of its own. The repair depends on timing, so it was checked with many seeds, and not in every
    possible order of events.`,
  advice: prose`Do not trust an entry that no one renews.`,
  isOurAdvice: true,
  challenge: prose`With *entries that expire*, kill a worker so that the master still waits for
    it.`,
  goal: {
    variant: 'expiring',
    by: 'hand',
    shows: [{ violated: 'waits-for-the-dead' }],
    why: prose`It died after the master had read the list. If entries expire, the list is wrong only
      for a short time, but it can still be wrong.`,
  },
  seed: 1,
  parameters: [],
  picture: { messages: ['task', 'done'] },
  claims: [WAITS_FOR_THE_DEAD, WAITS_FOR_EVER, LISTS_THE_DEAD, WORK_IS_DONE],
  variants: [
    {
      id: 'no-expiry',
      title: 'entries stay',
      ends: 'waits for the dead',
      expect: { 'waits-for-the-dead': breaks, 'lists-the-dead': breaks, 'work-is-done': holds },
      story: [
        killed,
        listed,
        {
          when: { kind: 'deliver', node: 'master', type: 'done' },
          text: 'worker_2 has answered. The call needs both results, and waits for ever.',
        },
      ],
    },
    {
      id: 'time-limit',
      title: 'a time limit',
      ends: 'the master cannot end',
      expect: { 'waits-for-ever': breaks, 'lists-the-dead': breaks, 'work-is-done': holds },
      story: [
        killed,
        listed,
        {
          when: { violated: 'waits-for-ever' },
          text: prose`After a second, the call has returned with one result. Now the master wants to
            end. But a message for worker_1 has not been sent, and never will be.`,
        },
      ],
    },
    {
      id: 'expiring',
      title: 'entries that expire',
      ends: 'two living workers',
      expect: { 'waits-for-the-dead': holds, 'lists-the-dead': holds, 'work-is-done': holds },
      story: [
        {
          when: { kind: 'crash', node: 'worker_1' },
          text: 'worker_1 is killed. It no longer renews its entry.',
        },
        {
          when: { kind: 'end', type: 'scatter' },
          text: 'The master has found two living workers, and has both results.',
        },
      ],
    },
  ],
};
