/** What this family is, what it teaches, and how its runs are to be read. */
import type { Family } from '../../sim-core/run/family.ts';
import { DECISION, PYTHON, RWLOCK } from './documents.ts';
import { LESSONS } from './lessons.ts';

export const FAMILY: Family = {
  id: 'locks',
  title: 'Locks',
  about: 'Threads that wait for each other, and a lease for those that are not in one process.',
  place: 7,
  documents: [DECISION, PYTHON, RWLOCK],
  lessons: LESSONS,
  protocols: ['locks', 'lease', 'redis', 'program'],
  guide: {
    unfolds: ['processes'],
    // What a thread does between two calls.
    transport: ['rest', 'line', 'work', 'think', 'change', 'between', 'again', 'wakes'],
    // A lock in Redis is asked for again and again.
    polls: ['again'],
    words: {
      nothing: 'nil',
      says: { EVAL: '{script}' },
      states: {
        whole: '',
        mixed: 'half of each',
        quiet: '',
        waking: '',
        resting: '',
        once: 'got it once',
        twice: 'got it twice',
        acquiring: 'waits',
        acquiringAgain: 'waits for itself',
        readingOn: 'reads',
        writingOn: 'writes',
        thinking: 'works it out',
        promoting: 'waits to write',
        acquiringToWrite: 'waits to write',
        refused: 'refused',
        writing: 'writes',
        holdingOne: 'has one lock',
        acquiringTheOther: 'waits for the other',
        acquiringOne: 'waits',
        working: 'has both',
        backingOff: 'has let go',
      },
    },
    claims: {
      'token-grows': 'each holder has a higher number than the last',
      'writer-alone': 'a writer has the lock to itself',
      'gets-the-lock': 'a thread gets the lock',
    },
    happened: {
      'waits-for-itself': 'A thread waited for itself',
      'others-wait-for-ever': 'The lock was never given back',
      'half-a-file-read': 'A reader read half an old file and half a new one',
      'writer-starves': 'Readers overtook a writer again and again',
      'reader-starves': 'Writers overtook a reader again and again',
      'update-lost': 'An update was lost',
      'older-token-after-newer': 'An earlier holder wrote after a later one',
      'dead-owner-blocks': 'A dead process kept the lock',
      deadlock: 'a deadlock',
    },
    terms: {
      RLock: 'A lock that its owner may take again without waiting for itself.',
    },
  },
};
