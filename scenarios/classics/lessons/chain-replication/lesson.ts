/** Lesson: Chain replication. */
import { prose } from '../../../shared/vocabulary.ts';
import { defineLesson } from '../define-lesson.ts';
import declared from './declared.json' with { type: 'json' };
import { faultModel } from './fault-model.ts';

export const lesson = defineLesson(declared, {
  id: 'classics/chain-replication',
  alsoCalled: ['CRAQ', 'head', 'tail', 'update propagation'],
  theme: 'replication',
  level: 'intermediate',
  question: 'Every server has the data, so can any server answer a read?',
  reading: {
    title: 'Christopher Meiklejohn, A Brief History of Chain Replication',
    url: 'https://speakerdeck.com/cmeiklejohn/a-brief-history-of-chain-replication-1',
  },
  source: { document: 'van Renesse and Schneider, Chain Replication (2004)', where: 'section 3' },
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
});
