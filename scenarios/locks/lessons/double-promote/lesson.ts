/** Lesson: two readers upgrade their read locks to write locks. */
import { DEADLOCK, EVERY_THREAD_ENDS, UPDATE_LOST } from '../../protocol/claims/claim-words.ts';
import { holds, type Beat, prose, sometimes, type Lesson } from '../../../shared/vocabulary.ts';
import { RWLOCK } from '../documents.ts';
import { LOCK_RESULTS } from '../labels.ts';

const reads: readonly Beat[] = ['P1', 'P2'].map((thread) => ({
  when: { kind: 'fact', type: 'read', part: thread, data: { version: 1 } },
  text: `${thread} reads 10 under a read lock.`,
  label: `${thread} reads 10`,
}));

const firstWrite: Beat = {
  when: { kind: 'fact', type: 'committed', nth: 1 },
  text: '{part} gets the write lock first, and writes 11.',
  label: 'Writes 10 + 1',
};

const NOT_VIOLATED = 'One thread wrote before the other read.';

export const lesson: Lesson = {
  id: 'locks/double-promote',
  title: 'From reader to writer',
  concept: 'Lock upgrade',
  alsoCalled: ['lock upgrade', 'promote'],
  theme: 'conflicts',
  level: 'intermediate',
  setting: prose`Threads P1 and P2 of one process share a counter under a lock that admits many
    readers or one writer. Each thread reads the counter under a read lock, and then writes that
    value plus one under the write lock.`,
  explanation: prose`Two readers cannot both upgrade while they keep their read locks, since each
    would wait for the other. An upgrade that releases the read lock first avoids that deadlock, but
    another writer can get in, so the value read may be stale.`,
  reading: {
    title: 'Microsoft .NET, ReaderWriterLock.UpgradeToWriterLock',
    url: 'https://learn.microsoft.com/en-us/dotnet/api/system.threading.readerwriterlock.upgradetowriterlock',
  },
  fix: {
    variant: 'one-upgrader',
    text: prose`The lock now allows one pending upgrade, which goes ahead of all other writers. A
      second upgrade is rejected, so that thread releases its read lock and reads the counter
      again.`,
  },
  question: prose`Two threads each read 10 from a counter and add 1. They write one after the other.
    What is the final value?`,
  source: { document: RWLOCK, where: 'promote' },
  text: [
    prose`P1 and P2 each read a counter under a read lock, do some computation, and add 1. To write,
      each upgrades its read lock to a write lock with \`promote\`. If both kept their read locks,
      each would wait for the other to stop reading. The library therefore releases the read lock
      first, which avoids the deadlock.`,
    prose`**But a value is valid only while the thread holds its read lock.** One thread writes 11
      while the other waits. The other then gets the lock and also writes 11. The lock met all its
      guarantees, yet an update is lost.`,
    prose`Releasing the read lock and then acquiring the write lock has the same effect. There are
      two fixes. A thread can read again once it holds the write lock. Or the lock can allow only
      one pending promotion, which goes ahead of all other writers. A thread that requests a second
      promotion is rejected, and must release its read lock and read again.`,
  ],
  advice: 'promote: “Promote an already-acquired read lock to a write lock.”',
  challenge: prose`In the variant *non-atomic upgrade*, find a run in which both threads are
    promoted and no update is lost.`,
  goal: {
    variant: 'promote',
    by: 'seed',
    keeps: ['update-lost', 'every-thread-ends'],
    why: prose`One thread wrote before the other started to read. A test that starts its threads one
      after the other sees only this case.`,
  },
  seed: 3,
  parameters: [],
  picture: {
    messages: ['read', 'write', 'promote', 'acquire_write'],
    holds: [{ name: 'counter', part: 'counter', path: ['places', 'count', 'value'] }],
    labels: {
      messages: {
        read: ['read'],
        write: ['write {value}'],
        result: [...LOCK_RESULTS, '{request.type=read}counter={value}', '{request.type=write}ok'],
      },
    },
  },
  claims: [UPDATE_LOST, DEADLOCK, EVERY_THREAD_ENDS],
  variants: [
    {
      id: 'promote',
      title: 'non-atomic upgrade',
      kind: 'buggy',
      rule: prose`To upgrade, a thread calls \`promote\`, which releases its read lock and then
        waits for the write lock.`,
      ends: 'an update is lost',
      expect: { 'update-lost': sometimes(47), deadlock: holds, 'every-thread-ends': holds },
      story: [
        ...reads,
        {
          when: { kind: 'fact', type: 'wants', data: { mode: 'exclusive' } },
          text: prose`{by} has to wait for the write lock, and \`promote\` has already released its
            read lock.`,
          label: 'Waits without its read lock',
        },
        firstWrite,
        {
          when: { violated: 'update-lost' },
          text: '{part} adds 1 to the old value that it read, and so also writes {value}.',
          label: 'Also writes 11, not 12',
        },
        {
          when: { kind: 'fact', type: 'committed', data: { value: 12 } },
          text: '{part} read the counter after that write, so it writes 12.',
          label: 'Writes 11 + 1',
        },
      ],
      otherwise: NOT_VIOLATED,
    },
    {
      id: 'release-first',
      title: 'release, then take the write lock',
      kind: 'tempting',
      rule: 'A thread releases its read lock itself and then requests the write lock.',
      ends: 'an update is lost',
      expect: { 'update-lost': sometimes(47), deadlock: holds, 'every-thread-ends': holds },
      story: [
        ...reads,
        firstWrite,
        {
          when: { violated: 'update-lost' },
          text: prose`{part} also writes {value}: the counter changed while {part} held neither
            lock, so it should have read the counter again.`,
          label: 'Also writes 11, not 12',
        },
      ],
      otherwise: NOT_VIOLATED,
    },
    {
      id: 'one-upgrader',
      title: 'one upgrade at a time',
      kind: 'fixed',
      rule: prose`Only one upgrade may be pending, and a thread whose upgrade is rejected releases
        its lock and starts again.`,
      ends: '12',
      expect: { 'update-lost': holds, deadlock: holds, 'every-thread-ends': holds },
      story: [
        ...[...reads, firstWrite].map((beat): Beat => ({ ...beat, isContext: true })),
        {
          when: { kind: 'step', enters: 'refused' },
          text: prose`{part} is rejected because a promotion is already waiting, so it releases its
            lock and will read again.`,
          soFar: prose`{part} is rejected because a promotion is already waiting, so it must release
            its lock and read again.`,
          label: 'Rejected: must read again',
          messages: [{ kind: 'call', type: 'result', data: { acquired: false } }],
          looksBeyond: true,
        },
        {
          when: {
            kind: 'fact',
            type: 'committed',
            nth: 2,
            after: { kind: 'step', enters: 'refused' },
          },
          text: '{part}, which was rejected, has now read the new value, and adds 1 to it.',
          label: 'Writes 11 + 1',
        },
      ],
      otherwise: 'The reads did not overlap, so both updates were applied.',
    },
  ],
};
