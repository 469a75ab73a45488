/** Lesson: a master polls Redis for its workers and gives up. */
import {
  ALL_ARE_REGISTERED,
  GIVES_UP,
  MASTER_EXITS,
  STARTS_WITH_FEWER,
} from '../../protocol/claims/process-claim-words.ts';
import type { Pattern } from '../../../../sim-core/kernel/events/pattern.ts';
import { breaks, holds, prose, sometimes, type Lesson } from '../../../shared/vocabulary.ts';
import { SOURCE } from '../documents.ts';

const allHold = {
  'gives-up': holds,
  'master-exits': holds,
  'starts-with-fewer': holds,
  'all-are-registered': holds,
};

/** The master checks immediately, and then after each of four pauses. */
const lastCheck: Pattern = { kind: 'timerFired', node: 'master', type: 'pause', nth: 4 };

const givesUp: Pattern = { kind: 'end', type: 'Proxy', node: 'master', why: 'fail' };

export const lesson: Lesson = {
  id: 'proxy/discovery',
  title: 'Peer discovery',
  concept: 'Service discovery',
  alsoCalled: [
    'service discovery',
    'rendezvous',
    'exponential backoff',
    'membership',
    'Finding each other',
  ],
  theme: 'membership',
  level: 'intermediate',
  setting: prose`Each process registers in redis, a shared directory. The master needs two
    workers, and polls the directory for them when it starts.`,
  explanation: prose`Polling a registry gives only snapshots, and membership can change between
    them. With exponential backoff the last sleep is half of the total wait, so a loop that ends
    on a sleep ignores everything that happens in that half.`,
  reading: {
    title: 'Chris Richardson, Pattern: Service registry',
    url: 'https://microservices.io/patterns/service-registry.html',
  },
  fix: {
    text: prose`No variant fixes this. A real system checks once more after the last sleep, or
      watches the registry for changes as etcd and ZooKeeper allow. It also rejects an unknown
      peer instead of exiting.`,
  },
  question: prose`The master needs two workers and gives up looking after 3.1 s. The second worker
    starts about 2 s late. Does the master find that worker?`,
  source: { document: SOURCE, where: 'proxy.py, _join' },
  text: [
    prose`In MARO, each process has a *proxy* for its messages. The proxy registers in a list in
      Redis, a small database, and checks whether all the peers it needs are there. If not, it
      sleeps and checks again. The sleeps last 0.1 s, 0.2 s, 0.4 s and 0.8 s. Once there are enough
      peers, the proxy reads their names and addresses, connects to them, and sleeps for 3 s to be
      safe.`,
    prose`In v0.1 the proxy checks five times, the last time after 1.5 s. **It then sleeps once more
      and gives up without checking again.** A worker that starts after 2 s still finds the master’s
      entry, connects to the master and assumes that all is well.`,
    prose`An extra worker also wrongly assumes that all is well. The master connects to the first
      two workers. The third worker connects to the master and sends it a message. To reply, the
      master needs a socket for that worker, and it has none. In v0.3 this terminates the master’s
      process. There is also a third bug: the proxy first counts the names and then reads them. If a
      worker leaves in between, the master starts with too few workers.`,
  ],
  footnote: prose`Since v0.2, the proxy checks ten times, the last time after 51.1 s, and gives up
    after 102.3 s. Processes that start in time are found. That claim was sampled with many seeds
    and not model-checked.`,
  advice: prose`Check once more before giving up, and tell an unknown process that it is not a
    member.`,
  isOurAdvice: true,
  challenge: prose`In the variant *an extra worker (v0.3)*, make a single edit so that the master
    does not exit.`,
  goal: {
    variant: 'one-too-many',
    by: 'hand',
    edits: { most: 1, spares: ['master'] },
    keeps: ['master-exits', 'all-are-registered'],
    why: prose`The master survives as long as the third worker sends nothing. So any process that
      can read Redis can kill the master with one message.`,
  },
  seed: 1,
  parameters: [
    {
      name: 'late',
      title: 'Minimum delay of the late worker',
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
      title: 'a late worker (v0.1)',
      kind: 'buggy',
      rule: prose`Its loop runs five times: count the workers, start if there are two, or else
        sleep (0.1, 0.2, 0.4, 0.8 and finally 1.6 s); after the loop, it raises an error.`,
      ends: 'gives up',
      expect: { ...allHold, 'gives-up': breaks },
      story: [
        {
          when: {
            kind: 'deliver',
            node: 'master',
            type: 'reply',
            data: { value: 1 },
            after: lastCheck,
          },
          unless: givesUp,
          text: 'The master checks for the last time, finds only one worker, and sleeps again.',
          label: 'Last check: 1 of 2 workers',
        },
        {
          when: { kind: 'begin', type: 'Proxy', node: 'worker_2', after: lastCheck },
          text: prose`worker_2 starts while the master is asleep after its last check, which was at
            1.5 s.`,
          label: 'worker_2 starts after that',
          messages: [{ kind: 'send', node: 'worker_2', type: 'HSET' }],
          looksBeyond: true,
        },
        {
          when: { violated: 'gives-up' },
          text: prose`The master wakes up and gives up without checking again, although both workers
            are in Redis.`,
          label: 'Gives up without rechecking',
          looksBeyond: true,
        },
        {
          when: { kind: 'end', type: 'Proxy', node: 'worker_2', after: givesUp },
          text: 'worker_2 has found the master’s entry and assumes that all is well.',
          label: 'Joins a master that is gone',
          looksBeyond: true,
        },
      ],
      otherwise: 'worker_2 registered before the master’s last check.',
    },
    {
      id: 'one-too-many',
      title: 'an extra worker (v0.3)',
      kind: 'buggy',
      rule: prose`Three workers start, but the master connects only to the first two, and sending
        to a process without a connection is a fatal error.`,
      ends: 'the master exits',
      expect: { ...allHold, 'master-exits': breaks },
      story: [
        {
          when: {
            kind: 'deliver',
            node: 'master',
            type: 'reply',
            after: { kind: 'send', node: 'master', type: 'HKEYS' },
          },
          text: 'The master takes {value.0} and {value.1} from Redis’s list, and needs no more.',
          label: 'Takes two, and stops looking',
          isContext: true,
        },
        {
          when: { kind: 'end', type: 'Proxy', node: 'worker_3' },
          text: prose`worker_3 has connected to the master, and does not know that the master has
            connected only to the other two workers.`,
          label: 'Master does not know it',
          looksBeyond: true,
        },
        {
          when: { violated: 'master-exits' },
          text: prose`The master tries to reply to worker_3 but has no socket for it, so it exits
            with code 64, “do not restart”.`,
          label: 'Cannot reply, so it exits',
        },
      ],
    },
    {
      id: 'leaves',
      title: 'a worker leaves (v0.3)',
      kind: 'buggy',
      rule: prose`It counts the workers and then reads their names in a second request, and
        worker_2 shuts down at about that time.`,
      ends: 'starts with one worker',
      expect: { ...allHold, 'gives-up': sometimes(15), 'starts-with-fewer': sometimes(17) },
      story: [
        {
          when: { kind: 'crash', node: 'worker_2' },
          text: 'worker_2 is shut down and removes its entry from Redis.',
          label: 'worker_2 leaves',
          looksBeyond: true,
        },
        {
          when: { violated: 'starts-with-fewer' },
          text: prose`The master counted two workers but then read only one name, so it starts with
            {value.0} alone.`,
          label: 'Counted 2, but got only 1',
        },
        {
          when: { violated: 'gives-up' },
          text: prose`The master has read two names, but worker_2’s address is no longer in Redis,
            so the master gives up.`,
          label: 'The master gives up',
        },
      ],
      otherwise: 'worker_2 left before it was counted or after its name was read.',
    },
    {
      id: 'in-time',
      title: 'all workers start in time',
      kind: 'correct',
      rule: 'Both workers start within 60 ms of the master and stay up.',
      ends: 'all find each other',
      expect: allHold,
      story: [
        {
          when: { kind: 'end', type: 'Proxy', node: 'master' },
          text: 'The master has found both of the workers that it needs, and has slept for 3 s.',
          label: 'Both workers are found',
          looksBeyond: true,
        },
        {
          when: { kind: 'begin', type: 'on_check_in', nth: 2 },
          text: 'Both workers have sent a message, and the master replies.',
          label: 'Both have checked in',
        },
      ],
    },
  ],
};
