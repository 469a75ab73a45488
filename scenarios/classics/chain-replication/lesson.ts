/** Lesson: Chain replication. */
import { prose } from '../../vocabulary.ts';
import { defineLesson } from '../define-lesson.ts';
import { looksBeyond, receives, returns, step } from '../events.ts';
import declared from './declared.json' with { type: 'json' };
import { faultModel } from './fault-model.ts';

const readsOne = returns('read', { data: { value: 1 } });

export const lesson = defineLesson(declared, {
  id: 'classics/chain-replication',
  concept: 'Chain replication',
  alsoCalled: ['CRAQ', 'head', 'tail', 'update propagation'],
  theme: 'replication',
  level: 'intermediate',
  question: 'Every server has the data, so can any server answer a read?',
  setting: prose`A writer’s updates pass from S1 through S2 to S3, which acknowledges them, while a
    reader reads. One server crashes, and the master then removes it from the chain.`,
  explanation: prose`Each server’s history is a prefix of its predecessor’s, and an update commits
    when it reaches the tail. A server nearer the head can return an update that has not committed.
    A later read further down then misses it.`,
  reading: {
    title: 'Christopher Meiklejohn, A Brief History of Chain Replication',
    url: 'https://speakerdeck.com/cmeiklejohn/a-brief-history-of-chain-replication-1',
  },
  source: { document: 'van Renesse and Schneider, Chain Replication (2004)', where: 'section 3' },
  fix: {
    variant: 'read-at-the-tail',
    text: prose`Only the tail answers reads. It commits the updates and serves the reads in one
      order, so the register is linearizable.`,
  },
  faultModel,
  text: [
    prose`The bars show updates that a server has passed on, but that the tail has not acknowledged.
      When a server crashes, its predecessor resends those updates, or commits them if it is the new
      tail.`,
    prose`The protocol assumes that failure detection is never wrong. A crashed server reboots
      empty and reports itself. In the fixed variants, a client also retries after 200 ms, and the
      master then removes the servers that do not answer a ping. The CRAQ variant is simplified: a
      server with an unacknowledged update leaves the read to the tail.`,
  ],
  advice: 'Read at the tail, or ask the tail whenever an update is unacknowledged.',
  challenge: prose`In the variant “no resend”, find a run in which a write never returns. Which
    server crashed?`,
  seed: 10,
  labels: {
    update: ['update {value}'],
    ack: ['ack {value}'],
    read: ['read'],
    reply: ['{receiver=writer}done', '{receiver=reader}value {value}'],
    failed: ['failed'],
    stuck: ['stuck'],
    ping: ['ping'],
    pong: ['pong'],
    chain: ['new chain', 'chain'],
  },
  variants: {
    'read-anywhere': [
      'buggy',
      'a read goes back in time',
      'Any server answers a read with its newest value.',
    ],
    'read-acknowledged-values': [
      'tempting',
      'a read misses a write',
      'Any server answers a read with the newest value that it knows the tail has acknowledged.',
    ],
    'no-resend': [
      'buggy',
      'a write never returns',
      'The tail answers reads, and no server resends updates after the crash.',
    ],
    'read-at-the-tail': [
      'fixed',
      'linearizable',
      'The tail answers reads, and servers resend unacknowledged updates after the crash.',
    ],
    craq: [
      'fixed',
      'linearizable',
      'Any server answers a read, unless it has an unacknowledged update.',
    ],
  },
  story: [
    step(
      receives('update'),
      'The head has the update',
      'The update with value {value} reaches {node}, the head, but has not committed yet.',
    ),
    step(readsOne, 'A read returns 1', 'The reader sees the first update.'),
    step({ kind: 'crash' }, '{node} crashes', '{node} crashes, and loses its history.'),
    step(
      returns('read', { data: { value: 0 }, after: readsOne }),
      'A later read returns 0',
      'This read returns the older value, 0, although it began after a read that returned 1.',
    ),
    step(
      { violated: 'linearizable' },
      'Not linearizable',
      'No order of the operations both respects true time and explains their results.',
    ),
    looksBeyond(
      step(
        { violated: 'all-writes-return' },
        'The write is stuck',
        'The update or its reply never arrived, so the write does not return.',
      ),
    ),
  ],
});
