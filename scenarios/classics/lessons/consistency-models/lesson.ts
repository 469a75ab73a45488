/** Lesson: Consistency models and CAP. */
import { prose } from '../../../shared/vocabulary.ts';
import { defineLesson } from '../define-lesson.ts';
import declared from './declared.json' with { type: 'json' };
import { faultModel } from './fault-model.ts';

export const lesson = defineLesson(declared, {
  id: 'classics/consistency-models',
  alsoCalled: [
    'CAP theorem',
    'linearizability',
    'sequential consistency',
    'causal consistency',
    'eventual consistency',
  ],
  theme: 'replication',
  level: 'advanced',
  question: 'What does each consistency model let a program see?',
  reading: { title: 'Jepsen, Consistency Models', url: 'https://jepsen.io/consistency/' },
  source: { document: 'Jepsen, Consistency Models', where: 'the map of models' },
  faultModel,
  tradeOffs: ['linearizable', 'sequentially-consistent', 'causally-consistent'],
  text: [
    prose`Three checkers judge every history, and each weaker store gives up one more of them. A
      weak store is not a bug if its users expect no more than it promises. These stores send each
      update once. A real store resends lost updates, so that its replicas converge.`,
    prose`CAP is a choice that arises during a partition: a process that is cut off either waits or
      may return a stale value. Seeded runs show that the linearizable store is then unavailable.
      The search does not model partitions, so it reports that claim as not checked.`,
  ],
  advice: 'State the model that you promise, and test histories against that model.',
  challenge: prose`Edit the causal store so that an update carries only its own key. Which checker
    notices?`,
  labels: {
    read: ['read {key}'],
    write: ['write {key}'],
    value: ['{request.type=write}ok', 'value {value}'],
    update: ['update {keys.*}'],
  },
});
