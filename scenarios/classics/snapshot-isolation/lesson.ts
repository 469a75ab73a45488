/** Lesson: Snapshot isolation and write skew. */
import { prose } from '../../vocabulary.ts';
import { defineLesson } from '../define-lesson.ts';
import { flags, receives, step } from '../events.ts';
import declared from './declared.json' with { type: 'json' };
import { faultModel } from './fault-model.ts';

export const lesson = defineLesson(declared, {
  id: 'classics/snapshot-isolation',
  concept: 'Snapshot isolation and write skew',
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
  setting: prose`Doctors Alice and Bob are both on call, according to a database. In one
    transaction, each reads the other’s row and, if the other is on call, updates their own row and
    goes home.`,
  explanation: prose`Snapshot isolation aborts only concurrent transactions that write the same row.
    Two transactions can each read a row that the other overwrites. Each must then precede the other
    in any serial order, so no such order exists.`,
  reading: {
    title: 'PostgreSQL, Serializable Snapshot Isolation and Predicate Locking',
    url: 'https://github.com/postgres/postgres/blob/0272fd1c008a616fd6f0c361645a335f86c5fe29/src/backend/storage/lmgr/README-SSI',
  },
  source: {
    document: 'PostgreSQL, README-SSI, after Cahill, Röhm and Fekete (2008)',
    where: 'the SSI algorithm',
  },
  fix: {
    variant: 'serializable-snapshot-isolation',
    text: prose`The database tracks read-write antidependencies, and aborts a transaction that has
      one coming in and one going out. Every cycle under snapshot isolation contains such a
      transaction, but some aborts are needless.`,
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
  seed: 2,
  labels: {
    read: ['read {row}', 'read'],
    value: ['{onCall=yes}on call', '{onCall=no}at home'],
    commit: ['{goHome=yes}go home', 'commit'],
    result: ['{ok=yes}committed', '{ok=yes}ok', '{ok=no}aborted'],
  },
  variants: {
    'snapshot-isolation': [
      'buggy',
      'both go home',
      prose`A transaction reads a snapshot, and aborts only if a concurrent one has written the same
        row.`,
    ],
    'read-again-before-commit': [
      'tempting',
      'both go home',
      'Under snapshot isolation, each doctor reads the row again before committing.',
    ],
    'serializable-snapshot-isolation': [
      'fixed',
      'one stays on call',
      'A transaction aborts if it has both an incoming and an outgoing antidependency.',
    ],
    'two-phase-locking': [
      'fixed',
      'one stays on call',
      'A read takes a shared lock, and a writer that meets such a lock aborts.',
    ],
  },
  story: [
    step(
      receives('read', { peer: 'Alice' }),
      'Alice reads Bob’s row',
      'Alice’s transaction starts by checking whether Bob is on call.',
    ),
    step(
      receives('read', { peer: 'Bob' }),
      'Bob reads Alice’s row',
      'Bob’s transaction starts by checking whether Alice is on call.',
    ),
    step(
      flags('goes home'),
      '{node} goes home',
      '{node}’s transaction saw the other doctor on call, and has committed.',
    ),
    step(
      flags('is aborted'),
      'A transaction is aborted',
      'The database has aborted {node}’s transaction, so {node} stays on call for now.',
    ),
    {
      ...step(
        { violated: 'a-doctor-is-on-call' },
        'Nobody is on call',
        '{commit.peer}’s transaction commits too, because it writes a different row.',
      ),
      earlier: { commit: receives('commit') },
    },
  ],
});
