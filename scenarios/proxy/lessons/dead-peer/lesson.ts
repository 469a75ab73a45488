/** Lesson: entries in the peer list never expire, and a dead worker is first on it. */
import {
  WAITS_FOREVER,
  WAITS_FOR_THE_DEAD,
  WORK_IS_DONE,
} from '../../protocol/claims/call-claim-words.ts';
import { LISTS_THE_DEAD } from '../../protocol/claims/process-claim-words.ts';
import { breaks, holds, prose, type Beat, type Lesson } from '../../../shared/vocabulary.ts';
import { SOURCE } from '../documents.ts';

const killed: Beat = {
  when: { kind: 'crash', node: 'worker_1' },
  text: 'worker_1 is killed, but its entry stays in Redis.',
  label: 'Killed, but stays registered',
  messages: [{ kind: 'send', node: 'worker_1', type: 'HSET' }],
  looksBeyond: true,
};

const stale: Beat = {
  when: {
    kind: 'deliver',
    node: 'master',
    type: 'reply',
    after: { kind: 'send', node: 'master', type: 'HKEYS' },
  },
  text: 'The master reads the list of workers, and worker_1 is still on it.',
  label: 'worker_1 is still listed',
  looksBeyond: true,
};

const listed: Beat = {
  when: { violated: 'lists-the-dead' },
  text: prose`The master has taken the first two workers on the list, so it has chosen the dead
    worker_1 and not the live worker_3.`,
  label: 'Master picks dead worker_1',
  looksBeyond: true,
};

export const lesson: Lesson = {
  id: 'proxy/dead-peer',
  title: 'The dead worker on the list',
  concept: 'Stale service registration',
  alsoCalled: ['stale registration', 'ephemeral node', 'time to live', 'heartbeat', 'zombie entry'],
  theme: 'membership',
  level: 'beginner',
  setting: prose`Workers append their names to a list in redis, a shared directory, and remove
    them when they shut down cleanly. The master needs two workers and takes the first two names
    on the list.`,
  explanation: prose`A process that crashes cannot unregister itself, so an entry only proves that
    it was once alive. Registries therefore treat entries as leases, which expire unless a
    heartbeat renews them.`,
  reading: {
    title: 'Chris Richardson, Pattern: Self Registration',
    url: 'https://microservices.io/patterns/self-registration.html',
  },
  fix: {
    variant: 'expiring',
    text: prose`Each entry now has a time to live (TTL): it expires after 1 s unless its worker
      renews it. A dead worker drops off the list by itself, although the list can still be wrong
      for up to a second.`,
  },
  question: prose`worker_1 was killed, but it is still on the list of workers. What happens to the
    task that the master sends it?`,
  source: { document: SOURCE, where: 'proxy.py, _register_redis' },
  text: [
    prose`In MARO, workers register in a list in Redis, a small database, and remove their entry
      when they exit. A worker that is *killed* cannot do that. There are no heartbeats, and entries
      do not expire.`,
    prose`The master needs two workers and finds three names. It takes the two that registered
      first. **So it picks the dead worker instead of a live one.** The master distributes its tasks
      with \`scatter\`, which waits for all results. The dead worker’s task stays in the master’s
      socket, and the call waits forever, although the live worker’s result has arrived.`,
    prose`With a timeout, that call returns. But then the master cannot exit: \`close()\` waits
      until all messages have been sent, and the one to the dead worker never will be. The fix is to
      make entries expire, so that a live worker has to keep renewing its entry.`,
  ],
  footnote: prose`Expiring entries are our fix. With unmodified MARO, give each run its own group
    name. The fix depends on timing, so it was sampled with many seeds and not model-checked.`,
  advice: prose`Do not trust an entry that is never renewed.`,
  isOurAdvice: true,
  challenge: prose`In the variant *heartbeats with a TTL*, kill a worker so that the master still
    waits for that worker.`,
  goal: {
    variant: 'expiring',
    by: 'hand',
    edits: { kinds: ['crash'], spares: ['master'] },
    shows: [{ violated: 'waits-for-the-dead' }],
    why: prose`The worker crashed after the master had read the list. With expiring entries the list
      is stale only briefly, but it can still be stale.`,
  },
  seed: 1,
  parameters: [],
  picture: { messages: ['task', 'done'] },
  claims: [WAITS_FOR_THE_DEAD, WAITS_FOREVER, LISTS_THE_DEAD, WORK_IS_DONE],
  variants: [
    {
      id: 'no-expiry',
      title: 'entries never expire',
      kind: 'buggy',
      rule: 'Nothing else changes the list.',
      ends: 'waits for a dead worker',
      expect: { 'waits-for-the-dead': breaks, 'lists-the-dead': breaks, 'work-is-done': holds },
      story: [
        killed,
        stale,
        listed,
        {
          when: { kind: 'deliver', node: 'master', type: 'done' },
          text: 'worker_2 has replied, but the call needs both results, so it waits forever.',
          soFar: 'worker_2 has replied, but the call needs both results, so it still waits.',
          label: 'Still waits for worker_1',
          looksBeyond: true,
        },
      ],
    },
    {
      id: 'time-limit',
      title: 'timeout on the call',
      kind: 'tempting',
      rule: 'Nothing else changes the list, but the master waits at most 1 s for each result.',
      ends: 'the master cannot exit',
      expect: { 'waits-for-ever': breaks, 'lists-the-dead': breaks, 'work-is-done': holds },
      story: [
        killed,
        stale,
        listed,
        {
          when: { violated: 'waits-for-ever' },
          text: prose`The call returns with one result after a second, and the master tries to exit,
            but a message for worker_1 is unsent and always will be.`,
          label: 'Times out, but cannot exit',
          looksBeyond: true,
        },
      ],
    },
    {
      id: 'expiring',
      title: 'heartbeats with a TTL',
      kind: 'fixed',
      rule: 'An entry also expires after 1 s, unless its worker renews it with a heartbeat.',
      ends: 'two live workers',
      expect: { 'waits-for-the-dead': holds, 'lists-the-dead': holds, 'work-is-done': holds },
      story: [
        {
          when: { kind: 'crash', node: 'worker_1' },
          text: 'worker_1 is killed, so it no longer renews its entry.',
          label: 'Killed, so its entry expires',
          looksBeyond: true,
        },
        {
          when: { kind: 'begin', type: 'scatter' },
          text: prose`worker_1’s entry has expired, so the master sends its tasks to worker_2 and
            worker_3.`,
          label: 'Picks the two live workers',
        },
        {
          when: { kind: 'end', type: 'scatter' },
          text: 'The master has both results.',
          label: 'Both live workers replied',
        },
      ],
    },
  ],
};
