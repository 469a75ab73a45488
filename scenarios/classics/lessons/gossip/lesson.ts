/** Lesson: Anti-entropy and tombstones. */
import { prose } from '../../../shared/vocabulary.ts';
import { defineLesson } from '../define-lesson.ts';
import declared from './declared.json' with { type: 'json' };
import { faultModel } from './fault-model.ts';

export const lesson = defineLesson(declared, {
  id: 'classics/gossip',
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
  reading: {
    title: 'Demers et al., Epidemic Algorithms for Replicated Database Maintenance: conclusions',
    url: 'https://xeroxparcarchive.computerhistory.org/_cd6_/ralpine/chspaper/.S4.tex!12.html',
  },
  source: {
    document: 'Demers et al., Epidemic Algorithms for Replicated Database Maintenance (1987)',
    where: 'sections 1.4, 1.5 and 4',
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
  labels: { push: ['push {entry}', '{entry}'], pull: ['pull {entry}', '{entry}'] },
});
