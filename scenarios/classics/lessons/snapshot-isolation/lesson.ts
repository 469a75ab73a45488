/** Lesson: Snapshot isolation and write skew. */
import { prose } from '../../../shared/vocabulary.ts';
import { defineLesson } from '../define-lesson.ts';
import declared from './declared.json' with { type: 'json' };
import { faultModel } from './fault-model.ts';

export const lesson = defineLesson(declared, {
  id: 'classics/snapshot-isolation',
  alsoCalled: [
    'write skew',
    'serializability',
    'SSI',
    'MVCC',
    'two-phase locking',
    'antidependency',
  ],
  theme: 'agreement',
  level: 'advanced',
  question: 'Can two correct transactions together break an invariant?',
  reading: {
    title: 'PostgreSQL, Serializable Snapshot Isolation and Predicate Locking',
    url: 'https://github.com/postgres/postgres/blob/0272fd1c008a616fd6f0c361645a335f86c5fe29/src/backend/storage/lmgr/README-SSI',
  },
  source: {
    document: 'PostgreSQL, README-SSI, after Cahill, Röhm and Fekete (2008)',
    where: 'the SSI algorithm',
  },
  text: [
    prose`The graph below the lanes has a vertex for each transaction. An *rw* edge, or
      antidependency, leads from a reader to the transaction that overwrites what it read. A cycle
      means that the history is not serializable.`,
    prose`Reading again does not help, because a transaction always reads the same snapshot.
      Two-phase locking prevents the cycle without snapshots: a read takes a shared lock until its
      transaction ends. Here a blocked writer aborts instead of waiting.`,
  ],
  advice: prose`If an invariant spans several rows, use serializable transactions. Locking the rows
    that you read misses phantoms: new rows that match your query.`,
  challenge: prose`Edit the protocol so that the database aborts on any incoming antidependency. Is
    the result still correct? Which other workload would now abort needlessly?`,
  faultModel,
  labels: {
    read: ['read {row}', 'read'],
    value: ['{onCall=yes}on call', '{onCall=no}at home'],
    commit: ['{goHome=yes}go home', 'commit'],
    result: ['{ok=yes}committed', '{ok=yes}ok', '{ok=no}aborted'],
  },
});
