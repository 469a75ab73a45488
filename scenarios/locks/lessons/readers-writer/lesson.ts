/** Lesson: readers and writers of one file, torn reads and starvation. */
import {
  EVERY_THREAD_ENDS,
  TORN_READ,
  READER_STARVES,
  WRITER_ALONE,
  WRITER_STARVES,
} from '../../protocol/claims/claim-words.ts';
import { holds, prose, sometimes, type Lesson } from '../../../shared/vocabulary.ts';
import { RWLOCK } from '../documents.ts';
import { LOCK_RESULTS } from '../labels.ts';

const WRITES_FIRST = { kind: 'call', type: 'write', data: { place: 'first' } } as const;
const WRITES_SECOND = { ...WRITES_FIRST, data: { place: 'second' } } as const;
const READS_FIRST = { ...WRITES_FIRST, type: 'read', after: WRITES_FIRST } as const;
const READER_WAITS = { kind: 'fact', type: 'wants', data: { mode: 'shared' } } as const;

const allHold = {
  'half-a-file-read': holds,
  'writer-alone': holds,
  'writer-starves': holds,
  'reader-starves': holds,
  'every-thread-ends': holds,
};

export const lesson: Lesson = {
  id: 'locks/readers-writer',
  title: 'Readers and writers',
  concept: 'Readers-writers problem',
  alsoCalled: ['torn read', 'starvation', 'shared lock', 'RWLock'],
  theme: 'waiting',
  level: 'beginner',
  setting: prose`In one process, threads W1 and W2 repeatedly rewrite a file of two lines, and
    threads R1 and R2 read it. Each thread handles line 1 and then, after a random delay, line 2;
    *W2.1* marks a line from W2’s first write.`,
  explanation: prose`A write in several steps exposes a half-written state, so readers must exclude
    writers, although not each other. A readers-writer lock does that, but if it always prefers one
    side, the other side can starve.`,
  reading: {
    title: 'Oracle, Multithreaded Programming Guide: Read-Write Locks',
    url: 'https://docs.oracle.com/cd/E36784_01/html/E36868/sthreads-50442.html',
  },
  fix: {
    variant: 'fair',
    text: prose`A readers-writer lock admits either one writer or any number of readers, so no
      reader sees half a write. This lock serves all threads from one queue, so neither side
      starves.`,
  },
  question:
    'Many threads read a file, and a few write to it. Which threads have to wait for which?',
  source: { document: RWLOCK, where: 'acquire_read, acquire_write' },
  text: [
    prose`The file has two lines, which a writer writes one after the other. Without a lock, a
      reader may read between the two writes. **The reader gets one line of the old file and one of
      the new**, and no error is reported.`,
    prose`Readers do not interfere with each other, so they can share the lock. But if new readers
      are admitted while others are reading, the lock may never be free for a writer, and the writer
      *starves*. The library’s \`RWLock\` does the opposite: a waiting writer blocks new readers.
      Readers then starve for as long as writers keep arriving.`,
    prose`Both policies work if the lock is sometimes idle. Under load it can stay busy all the
      time, and then threads starve. A fair lock has one queue. The readers at the head of the
      queue, up to the next writer, enter together. This costs a little time, because some readers
      wait when they could have read.`,
  ],
  advice: 'Give a waiting writer priority over new readers.',
  isOurAdvice: true,
  challenge: prose`In the variant *readers first*, increase each thread’s rest between uses of the
    lock until no writer starves. What would a test have to do to find the starvation?`,
  goal: {
    variant: 'readers-first',
    by: { rest: [60, 200] },
    keeps: ['writer-starves'],
    why: prose`If the lock is occasionally free, every thread gets it. A writer starves only if
      readers overlap without a gap, so a test must keep the lock busy.`,
  },
  seed: 6,
  parameters: [
    {
      name: 'rest',
      title: 'Maximum rest between uses of the lock',
      unit: 'ms',
      least: 5,
      most: 200,
      usual: 15,
    },
  ],
  picture: {
    messages: ['acquire_read', 'acquire_write'],
    holds: [
      { name: 'line 1', part: 'file', path: ['places', 'first', 'value'] },
      { name: 'line 2', part: 'file', path: ['places', 'second', 'value'] },
    ],
    labels: {
      messages: {
        read: ['{place=first}read line 1', '{place=second}read line 2'],
        write: [
          '{place=first}write line 1 = {value}',
          '{place=second}write line 2 = {value}',
          '{place=first}write line 1',
          '{place=second}write line 2',
        ],
        result: [
          ...LOCK_RESULTS,
          '{request.type=read}{request.place=first}line 1 = {value}',
          '{request.type=read}{request.place=second}line 2 = {value}',
          '{request.type=write}ok',
        ],
      },
    },
  },
  claims: [TORN_READ, WRITER_ALONE, WRITER_STARVES, READER_STARVES, EVERY_THREAD_ENDS],
  variants: [
    {
      id: 'none',
      title: 'no lock',
      kind: 'buggy',
      rule: 'No thread takes a lock or checks what it has read.',
      ends: 'half old, half new',
      expect: {
        'half-a-file-read': sometimes(88),
        'writer-starves': holds,
        'reader-starves': holds,
        'every-thread-ends': holds,
      },
      story: [
        {
          when: WRITES_FIRST,
          text: '{part} writes *{value}* to line 1, so the file is now half new and half old.',
          label: 'Writes line 1 of 2',
        },
        {
          when: { ...WRITES_FIRST, nth: 2 },
          unless: WRITES_SECOND,
          text: prose`{part} overwrites line 1 with *{value}* before the first writer has written
            line 2.`,
          label: 'Overwrites line 1',
        },
        {
          when: { kind: 'call', type: 'result', after: READS_FIRST },
          unless: WRITES_SECOND,
          text: prose`Nothing makes {peerPart} wait, so it reads *{value}* from line 1 of the
            unfinished file.`,
          label: 'Reads in mid-write',
          messages: [READS_FIRST],
        },
        {
          when: { violated: 'half-a-file-read' },
          text: '{part} gets *{value}*: lines from two different writes, and no error.',
          label: 'Lines from different writes',
          messages: [WRITES_SECOND],
        },
      ],
      otherwise: 'No reader read the file while a writer was between its two writes.',
    },
    {
      id: 'readers-first',
      title: 'readers first',
      kind: 'tempting',
      rule: prose`The threads use a readers-writer lock that admits new readers even while a writer
        waits.`,
      ends: 'the writer starves',
      expect: { ...allHold, 'writer-starves': sometimes(47) },
      story: [
        {
          when: { violated: 'writer-starves' },
          text: prose`{by} gets the lock, so later requests have now overtaken a waiting writer
            three times.`,
          label: 'Writer overtaken three times',
        },
      ],
      otherwise: 'The lock was free often enough for the writers.',
    },
    {
      id: 'writers-first',
      title: 'writers first (RWLock)',
      kind: 'tempting',
      rule: 'The threads use a readers-writer lock in which a waiting writer blocks new readers.',
      ends: 'a reader starves',
      expect: { ...allHold, 'reader-starves': sometimes(59) },
      story: [
        {
          when: { violated: 'reader-starves' },
          text: prose`{by} gets the lock, so later writers have now overtaken a waiting reader three
            times.`,
          label: 'Reader overtaken three times',
        },
      ],
      otherwise: prose`The readers got the lock often enough, because at times no writer was
        waiting.`,
    },
    {
      id: 'fair',
      title: 'fair readers-writer lock',
      kind: 'fixed',
      rule: 'The threads use a readers-writer lock that admits them in order of arrival.',
      ends: 'each in turn',
      expect: allHold,
      story: [
        {
          when: READER_WAITS,
          text: prose`Reader {by} has to wait, because a writer holds the lock or is ahead in the
            queue.`,
          label: '{by} waits for a writer',
        },
        {
          when: { ...READER_WAITS, type: 'holds', after: READER_WAITS },
          text: 'No writer is active now, so reader {by} gets the lock and can read a whole file.',
          label: '{by} gets its turn',
        },
        {
          when: { kind: 'fact', type: 'holds', data: { mode: 'exclusive' }, nth: 2 },
          text: prose`All threads share one queue, so writer {by} gets the lock as soon as the
            threads ahead of it finish.`,
          label: '{by} gets its turn',
        },
      ],
    },
  ],
};
