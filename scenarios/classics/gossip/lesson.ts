/** Lesson: Anti-entropy and tombstones. */
import { prose } from '../../vocabulary.ts';
import { defineLesson } from '../define-lesson.ts';
import { flags, marks, step } from '../events.ts';
import declared from './declared.json' with { type: 'json' };
import { faultModel } from './fault-model.ts';

export const lesson = defineLesson(declared, {
  id: 'classics/gossip',
  concept: 'Anti-entropy and tombstones',
  alsoCalled: [
    'gossip',
    'epidemic',
    'rumor mongering',
    'rumour mongering',
    'death certificate',
    'Dynamo',
  ],
  theme: 'replication',
  level: 'intermediate',
  question: 'How does a deleted entry come back?',
  setting: prose`Replicas R1 to R4 hold x, and R1 deletes it. Every 20 ms, each replica calls a
    peer, and both keep the newer entry.`,
  explanation: prose`Gossip spreads whatever a replica has, so an absence cannot spread. A delete
    must leave a tombstone. If the tombstone expires before every replica has it, a replica that
    missed it spreads the old value again.`,
  reading: {
    title: 'Demers et al., Epidemic Algorithms for Replicated Database Maintenance: conclusions',
    url: 'https://xeroxparcarchive.computerhistory.org/_cd6_/ralpine/chspaper/.S4.tex!12.html',
  },
  source: {
    document: 'Demers et al., Epidemic Algorithms for Replicated Database Maintenance (1987)',
    where: 'sections 1.4, 1.5 and 4',
  },
  fix: {
    variant: 'push-pull-with-tombstones',
    text: prose`Replicas keep the tombstone on disk, and the calls continue until every replica has
      it. When the partition heals, R4 gets the tombstone from any peer that has it.`,
  },
  faultModel,
  text: [
    prose`*Anti-entropy* compares replicas forever, so every update eventually reaches every
      replica. This model stops after six rounds, except that in the fix a replica with x keeps
      calling. Keeping tombstones costs space, so real systems drop them after a grace period. It
      must outlast any partition, plus the time that a tombstone then needs to spread.`,
    prose`*Rumour mongering* sends fewer messages: a replica spreads news only until it calls
      somebody who has it. In a large group, such a rumour misses about 20% of the replicas, so it
      needs anti-entropy as a backup.`,
  ],
  advice: 'Keep tombstones for longer than any replica can be away, plus the time to spread them.',
  challenge: prose`Edit the protocol to keep tombstones for longer. What is the shortest time with
    which x never comes back?`,
  seed: 6,
  labels: { push: ['push {entry}', '{entry}'], pull: ['pull {entry}', '{entry}'] },
  variants: {
    'tombstones-expire': [
      'tempting',
      'x comes back',
      'R4 is cut off for up to 64 ms, and all tombstones expire 50 ms after the delete.',
    ],
    'delete-outright': [
      'buggy',
      'x comes back',
      'R4 is cut off for a while, and a delete leaves no tombstone.',
    ],
    'rumour-mongering': [
      'tempting',
      'a replica keeps x',
      'Only replicas with the tombstone call, and each stops after calling a peer that has it.',
    ],
    'push-pull-with-tombstones': [
      'fixed',
      'x is gone everywhere',
      'R4 is cut off for a while, and tombstones never expire.',
    ],
  },
  story: [
    step(marks('delete', { node: 'R1' }), 'R1 deletes x', 'R1 deletes its copy of x.'),
    step(marks('delete', { nth: 2 }), 'The tombstone spreads', '{node} learns of the delete.'),
    step(
      { kind: 'timerFired', type: 'expire' },
      'The tombstone expires',
      '{node} drops its tombstone, and no longer knows that x was deleted.',
    ),
    step(marks('delete', { node: 'R4' }), 'R4 learns of the delete', 'The tombstone reaches R4.'),
    step(
      flags('stops'),
      '{node} loses interest',
      '{node} has called a replica that knew the rumour, and stops spreading it.',
    ),
    step(
      { violated: 'a-deleted-entry-stays-deleted' },
      'x comes back',
      '{node} has no tombstone, so it takes x for a new entry.',
    ),
  ],
});
