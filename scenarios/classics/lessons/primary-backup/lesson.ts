/** Lesson: Primary-backup replication. */
import { prose } from '../../../shared/vocabulary.ts';
import { defineLesson } from '../define-lesson.ts';
import declared from './declared.json' with { type: 'json' };
import { faultModel } from './fault-model.ts';

export const lesson = defineLesson(declared, {
  id: 'classics/primary-backup',
  alsoCalled: ['view change', 'failover', 'split brain', 'view service', 'passive replication'],
  theme: 'replication',
  level: 'intermediate',
  question: 'What does a primary do when it does not know that it was replaced?',
  reading: {
    title: 'MIT 6.824 (2013), Lab 2: Primary/Backup Key/Value Service',
    url: 'https://pdos.csail.mit.edu/archive/6.824-2013/labs/lab-2.html',
  },
  source: { document: 'MIT 6.824 (2013), Lab 2', where: 'the introduction' },
  faultModel,
  text: [
    prose`A *view* is a numbered choice of primary and backup. The bars show each server’s role in
      the latest view that it knows. A new primary must come from the previous view, so that it has
      every acknowledged write. It transfers its state to the new backup.`,
    prose`The view service is a single point of failure here. Real systems replicate it with a
      consensus protocol. In the fixed variant, a client that has waited for 200 ms asks for another
      view change, which replaces a crashed server or recovers from a lost message.`,
  ],
  advice: 'Number the views, reject old ones, and confirm reads as you confirm writes.',
  challenge: prose`Edit the fixed protocol so that the new primary transfers an empty log. Does any
    claim notice, and what further fault would reveal it?`,
  labels: {
    ping: ['ping'],
    stuck: ['stuck'],
    probe: ['probe'],
    ready: ['ready'],
    view: ['view {view}'],
    reject: ['reject'],
    transfer: ['state'],
    request: ['write {write}', '{write=}read', 'write'],
    forward: ['forward {write}', 'forward'],
    ack: ['ack'],
    reply: ['value {value}', 'reply'],
  },
});
