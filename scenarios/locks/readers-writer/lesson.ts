/** Readers and writers of one file: half a file, and then the question of who starves. */
import {
  EVERY_THREAD_ENDS,
  HALF_A_FILE,
  READER_STARVES,
  WRITER_ALONE,
  WRITER_STARVES,
} from '../../../sim-core/protocols/locks/claim-words.ts';
import { holds, prose, sometimes, type Lesson } from '../../vocabulary.ts';
import { RWLOCK } from '../documents.ts';

const fine = {
  'half-a-file-read': holds,
  'writer-alone': holds,
  'writer-starves': holds,
  'reader-starves': holds,
  'every-thread-ends': holds,
};

export const lesson: Lesson = {
  id: 'locks/readers-writer',
  title: 'Readers and writers',
  alsoCalled: ['torn read', 'starvation', 'shared lock', 'RWLock'],
  theme: 'waiting',
  question: 'Many threads read a file, and a few write it. Who has to wait for whom?',
  source: { document: RWLOCK, where: 'acquire_read, acquire_write' },
  text: [
    prose`The file has two lines, and a writer writes one after the other. Without a lock, a reader
      may read the file in between. **It gets one line of the old file and one of the new**, and no
      error says so.`,
    prose`Readers do not disturb each other, so they may share the lock. But if new readers are let
      in while others are reading, the lock may never be free for a writer: the writer *starves*.
      The library’s \`RWLock\` does it the other way round: a waiting writer keeps new readers out.
      Then readers starve while one writer follows another.`,
    prose`No thread starves as long as the lock is free now and then. Under load it may not be. A
      fair lock has one queue: the readers at its head go in together, up to the next writer. That
      costs a little time, because some readers wait although they could have read.`,
  ],
  advice: 'A waiting writer goes before new readers.',
  isOurAdvice: true,
  challenge: prose`With *readers first*, give the threads more time between their turns, until no
    writer starves. What would a test have to do to find this mistake?`,
  goal: {
    variant: 'readers-first',
    by: { rest: [60, 200] },
    keeps: ['writer-starves'],
    why: prose`If the lock is free now and then, every thread gets in. A writer starves only if
      readers follow one another without a gap, so a test has to keep the lock busy.`,
  },
  seed: 6,
  parameters: [
    { name: 'rest', title: 'Between two turns, up to', unit: 'ms', least: 5, most: 200, usual: 15 },
  ],
  picture: {
    holds: [
      { name: 'line 1', part: 'file', path: ['places', 'first', 'value'] },
      { name: 'line 2', part: 'file', path: ['places', 'second', 'value'] },
    ],
  },
  claims: [HALF_A_FILE, WRITER_ALONE, WRITER_STARVES, READER_STARVES, EVERY_THREAD_ENDS],
  variants: [
    {
      id: 'none',
      title: 'no lock',
      ends: 'half old, half new',
      expect: {
        'half-a-file-read': sometimes(88),
        'writer-starves': holds,
        'reader-starves': holds,
        'every-thread-ends': holds,
      },
      story: [
        {
          when: { violated: 'half-a-file-read' },
          text: prose`The reader gets one line of the old file and one of the new. It cannot tell.`,
        },
      ],
      otherwise: 'No reader read the file between a writer’s two lines.',
    },
    {
      id: 'readers-first',
      title: 'readers first',
      ends: 'the writer starves',
      expect: { ...fine, 'writer-starves': sometimes(47) },
      story: [
        {
          when: { violated: 'writer-starves' },
          text: 'Three times, a thread that asked later than this writer got the lock before it.',
        },
      ],
      otherwise: 'The lock was free often enough for the writers.',
    },
    {
      id: 'writers-first',
      title: 'writers first (RWLock)',
      ends: 'a reader starves',
      expect: { ...fine, 'reader-starves': sometimes(59) },
      story: [
        {
          when: { violated: 'reader-starves' },
          text: 'Three times, a writer that asked later than this reader got the lock before it.',
        },
      ],
      otherwise: prose`The readers got in often enough, because there were moments without a waiting
        writer.`,
    },
    {
      id: 'fair',
      title: 'fair',
      ends: 'each in turn',
      expect: fine,
      story: [
        {
          when: { kind: 'fact', type: 'holds', data: { mode: 'exclusive' }, nth: 2 },
          text: prose`There is one queue for all. A writer gets in as soon as the threads before it
            are done.`,
        },
      ],
    },
  ],
};
