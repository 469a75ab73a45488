/** Lesson: every process sleeps for 3 s to let the others get ready, which does not help. */
import type { Pattern } from '../../../../sim-core/kernel/events/pattern.ts';
import { ALL_ASK, WAITS_FOREVER } from '../../protocol/claims/call-claim-words.ts';
import { BROADCAST_IS_MISSED } from '../../protocol/claims/process-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../../shared/vocabulary.ts';
import { SOURCE } from '../documents.ts';

const allHold = { 'broadcast-is-missed': holds, 'waits-for-ever': holds, 'all-ask': holds };

const early: Beat = {
  when: { violated: 'broadcast-is-missed' },
  text: prose`The master broadcasts, but any worker whose subscription has not arrived yet misses
    the message, and the call, which needs every reply, waits forever.`,
  label: 'Broadcasts too early',
  looksBeyond: true,
};

const masterSleeps: Pattern = { kind: 'step', node: 'master', enters: 'sleeping' };

const story: readonly Beat[] = [
  {
    when: masterSleeps,
    text: 'The master has found its workers and starts to sleep.',
    label: 'The master starts its sleep',
  },
  {
    when: { kind: 'step', enters: 'sleeping', after: masterSleeps },
    text: '{node} finds the master only now, so its sleep will end later.',
    soFar: '{node} finds the master only now, and starts its sleep.',
    label: 'The same sleep starts later',
    looksBeyond: true,
  },
  early,
  {
    when: {
      kind: 'deliver',
      node: 'master',
      type: 'zmtp.subscribe',
      after: { kind: 'begin', type: 'broadcast' },
    },
    text: '{peer}’s subscription arrives after the broadcast, which is not repeated.',
    label: 'Subscription comes too late',
    looksBeyond: true,
  },
  {
    when: { kind: 'deliver', node: 'master', type: 'zmtp.subscribe', nth: 2 },
    unless: { kind: 'begin', type: 'broadcast' },
    text: 'Both subscriptions have arrived before the master broadcasts.',
    label: 'Both subscribe in time',
  },
  {
    when: { kind: 'end', type: 'broadcast', why: 'ok' },
    text: 'Both workers got the broadcast and have replied.',
    label: 'Both got the broadcast',
  },
];

export const lesson: Lesson = {
  id: 'proxy/slow-joiner',
  title: 'A broadcast after a sleep',
  concept: 'Slow joiner',
  alsoCalled: [
    'slow joiner',
    'late subscriber',
    'sleep as synchronisation',
    'A broadcast that waits forever',
    'A message to all, after a sleep',
  ],
  theme: 'notification',
  level: 'intermediate',
  setting: prose`The master and two workers register in redis, a shared directory, and each polls
    it until it finds the other side. A broadcast reaches only the workers that have already
    subscribed.`,
  explanation: prose`Publish-subscribe keeps no messages for subscribers that join later. A sleep
    does not order events in different processes: if both sides sleep equally long, the same race
    happens later. Only a message from the subscriber proves that it is ready.`,
  reading: {
    title: 'Pieter Hintjens, ZeroMQ Guide: Getting the Message Out',
    url: 'https://github.com/booksbyus/zguide/blob/00881a24f3282b804f76ad13054829d3d5ccd264/chapter1.txt',
  },
  fix: {
    variant: 'handshake',
    text: prose`The master now broadcasts “hello” repeatedly until every worker has replied. A
      reply proves that the worker has subscribed, so the real message reaches all of them.`,
  },
  question: prose`The master and its workers each sleep for a while so that all are ready. Then the
    master broadcasts a message. Will every worker get it?`,
  source: { document: SOURCE, where: 'proxy.py, _join' },
  text: [
    prose`A subscriber that has just connected misses the first messages (see the lesson
      \`pubsub/slow-joiner\`). MARO’s source code says “TODO: Handle slow joiner for PUB/SUB” and
      sleeps for 3 s. Each process has a *proxy* for its messages, which connects, sleeps, and only
      then lets the program start.`,
    prose`But the workers’ proxies sleep too, and a worker subscribes only when its program first
      reads a message, which is after the sleep. **Both sides sleep for the same time, so the sleep
      does not help.** The outcome depends on which process discovers the others first. That is
      usually the one that starts last, because it finds all its peers immediately while they have
      to poll again. If that process is the master, it broadcasts to workers that are still
      asleep.`,
    prose`For the same reason, sleeping longer does not help. The fix is to broadcast a *hello*
      repeatedly until every worker has replied. A worker that replies has subscribed.`,
  ],
  footnote: prose`\`scatter\` does not have this problem, because messages to individual workers are
    queued until they are read.`,
  advice: prose`Wait for a reply from each peer, not for a fixed time.`,
  isOurAdvice: true,
  challenge: prose`In the variant *all sleep 3 s*, find a run in which both workers get the
    broadcast.`,
  goal: {
    variant: 'sleep',
    by: 'seed',
    keeps: ['broadcast-is-missed', 'waits-for-ever'],
    why: prose`A worker started last. As long as you start the master first, you will not see the
      bug.`,
  },
  seed: 1,
  parameters: [],
  picture: { messages: ['zmtp.subscribe', 'hello', 'here', 'begin'] },
  claims: [BROADCAST_IS_MISSED, WAITS_FOREVER, ALL_ASK],
  variants: [
    {
      id: 'sleep',
      title: 'all sleep 3 s',
      kind: 'buggy',
      rule: prose`After finding its peers, each process sleeps for 3 s; on waking, a worker
        subscribes and the master broadcasts.`,
      ends: 'not all get it',
      expect: { ...allHold, 'broadcast-is-missed': sometimes(43), 'waits-for-ever': sometimes(43) },
      story,
      otherwise: 'When the master woke up, all workers had subscribed.',
    },
    {
      id: 'sleep-longer',
      title: 'all sleep 10 s',
      kind: 'tempting',
      rule: prose`After finding its peers, each process sleeps for 10 s; on waking, a worker
        subscribes and the master broadcasts.`,
      ends: 'the same, later',
      expect: { ...allHold, 'broadcast-is-missed': sometimes(43), 'waits-for-ever': sometimes(43) },
      story,
      otherwise: 'When the master woke up, all workers had subscribed.',
    },
    {
      id: 'handshake',
      title: 'readiness handshake',
      kind: 'fixed',
      rule: prose`The master broadcasts “hello” repeatedly until both workers have replied, and
        only then broadcasts its message.`,
      ends: 'all get it',
      expect: allHold,
      story: [
        {
          when: { kind: 'end', node: 'master', type: 'Proxy' },
          text: 'The master wakes up and broadcasts only “hello”, which a worker may safely miss.',
          label: 'Starts repeating hello',
        },
        {
          when: { kind: 'deliver', node: 'master', type: 'here' },
          text: prose`{peer}’s reply shows that it has received a hello, so it will also receive
            later messages.`,
          soFar: '{peer}’s reply shows that it has received a hello, so it has subscribed.',
          label: '{peer} has subscribed',
          looksBeyond: true,
        },
        {
          when: { kind: 'begin', type: 'broadcast' },
          text: 'Every worker has replied, so the master now sends its message.',
          label: 'All replied: safe to send',
        },
      ],
    },
  ],
};
