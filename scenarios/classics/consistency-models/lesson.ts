/** Lesson: Consistency models and CAP. */
import { prose } from '../../vocabulary.ts';
import { defineLesson } from '../define-lesson.ts';
import { looksBeyond, returns, step } from '../events.ts';
import declared from './declared.json' with { type: 'json' };
import { faultModel } from './fault-model.ts';

export const lesson = defineLesson(declared, {
  id: 'classics/consistency-models',
  concept: 'Consistency models and CAP',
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
  setting: prose`P1 writes x and reads y; P2 writes y, reads x and, if it saw x, writes z; P3 reads
    z and, if it saw z, reads x. Each has a replica, and some stores also use a leader.`,
  explanation: prose`Linearizability respects true time. Sequential consistency needs only one
    order for all. Causal consistency orders only dependent operations. Of the three, it alone stays
    available in a partition, and only for a client that keeps its replica.`,
  reading: { title: 'Jepsen, Consistency Models', url: 'https://jepsen.io/consistency/' },
  source: { document: 'Jepsen, Consistency Models', where: 'the map of models' },
  fix: {
    variant: 'linearizable',
    text: prose`Every read and write goes through the leader, so all three checkers pass. The price
      is a round trip per operation, and a process that is cut off gets no answer.`,
  },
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
  seed: 6,
  labels: {
    read: ['read {key}'],
    write: ['write {key}'],
    value: ['{request.type=write}ok', 'value {value}'],
    update: ['update {keys.*}', '{keys.*}'],
  },
  variants: {
    causal: [
      'correct',
      'two processes miss each other',
      prose`Operations use the local replica, and an update carries all writes that its writer had
        seen.`,
    ],
    eventual: [
      'correct',
      'an effect precedes its cause',
      'Operations use the local replica, and each update travels alone.',
    ],
    sequential: [
      'correct',
      'a stale read',
      'The leader orders all writes, and reads use the local replica.',
    ],
    linearizable: ['fixed', 'no anomaly', 'All reads and writes go to the leader.'],
    'linearizable-p2-cut-off': [
      'correct',
      'P2 gets no answer',
      'All operations go to the leader, and a partition cuts P2 off.',
    ],
    'causal-p2-cut-off': [
      'correct',
      'available, but stale',
      'Operations use the local replica of a causal store, and a partition cuts P2 off.',
    ],
  },
  story: [
    step(returns('write', { node: 'P1' }), 'P1’s write returns', 'P1’s write of x has completed.'),
    step(
      returns('read', { node: 'P3' }),
      'P3 reads z',
      'P3 checks whether P2 has written z, and reads {value}.',
    ),
    step(
      { violated: 'linearizable' },
      'Not linearizable',
      'No order of the operations both respects true time and explains their results.',
    ),
    step(
      { violated: 'sequentially-consistent' },
      'Not sequentially consistent',
      'No single order of all operations keeps each process’s own order and explains the results.',
    ),
    step(
      { violated: 'causally-consistent' },
      'Not causally consistent',
      'P3 has seen z, but it misses x, on which z depends.',
    ),
    looksBeyond(
      step(
        { violated: 'every-process-finishes' },
        'A process does not finish',
        'P2 does not finish, because the partition cuts it off from the leader.',
      ),
    ),
  ],
});
