/** What an answer is worth when the power fails. */
import {
  SESSIONS_ARE_KEPT,
  STORE_IS_LINEARIZABLE,
} from '../../../sim-core/protocols/store/claim-words.ts';
import {
  ACKNOWLEDGED_WRITE_LOST,
  ANSWERED_IN_THE_END,
  REFUSED_WRITE_NEVER_APPEARS,
} from '../../../sim-core/protocols/store/durability-claim-words.ts';
import { breaks, holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';

const toldOk: Beat = {
  when: { kind: 'end', type: 'put', why: 'ok' },
  text: 'A client is told ok. As far as it knows, its entry is stored.',
};

const refused = { kind: 'end', type: 'put', why: 'fail' } as const;

const both = { kind: 'fact', type: 'committed', nth: 2 } as const;

const kept = {
  'acknowledged-write-lost': holds,
  'answered-in-the-end': holds,
  'store-is-linearizable': holds,
  'sessions-are-kept': holds,
} as const;

export const lesson: Lesson = {
  id: 'store/reply-means-done',
  title: 'The answer was ok',
  alsoCalled: ['linearizable', 'durability', 'fsync', 'write-back cache'],
  theme: 'exactly-once',
  question: 'The store says ok, and the power fails. Is the entry there afterwards?',
  source: { document: 'wrpme manual, “Concurrency” (2012)', where: 'Guarantees, L33–34' },
  text: [
    prose`A puts \`car\`, B puts \`bike\`, and for ten milliseconds the power fails. Both come back
      later and look. The manual says that requests are durable, and that once the server replies
      the request has been fully carried out. Whether that is true depends on what the daemon does
      first: answer, or wait for its disk.`,
    prose`With its *write cache*, which is on by default, it answers first. Until the disk has
      synced, the entry is in memory only. If only the daemon’s process dies, nothing is lost: the
      operating system has what it was handed, and writes it. So a test that kills processes finds
      nothing. **Pull the plug.**`,
    prose`With \`--sync\` an answer waits for the disk, and ok means that the entry is on it. Calls
      that got *no* answer are another matter: what they wrote may be there afterwards, or not. What
      was refused, as with \`no_memory\`, never is.`,
    prose`A full memory refuses nothing. The daemon *evicts* entries, and reads them from its disk
      when they are asked for. With \`--transient\` there is no disk to read from: an evicted entry
      is lost, though its client was told ok and no power has failed.`,
  ],
  footnote: prose`The manual has it both ways. Its page on persistence says that a put is fully
    acknowledged by the disk’s layer when it has been processed; its page on the daemon, that data
    may not be on the disk yet when a request ends. It does not say how an entry is refused that
    needs more memory than there is; here the answer is \`no_memory\`. The product chooses by
    statistics what it evicts; here it is what was not used for longest.`,
  advice: prose`Should you need every write to be synced to disk, you can do so with the --sync
    option.`,
  challenge: prose`Take \`--sync\`, and let the server crash by hand before A is answered. Find a
    moment after which \`car\` is there, and one after which it is not. What could A do to be sure?`,
  goal: {
    variant: 'sync',
    by: 'hand',
    shows: [
      {
        kind: 'end',
        node: 'A',
        type: 'get',
        why: 'ok',
        after: { kind: 'end', node: 'A', type: 'put', why: 'info' },
      },
    ],
    why: prose`\`car\` is there, though A was never told. After another crash it is not, and A
      hears just as little. To be sure it has to look.`,
  },
  seed: 14,
  parameters: [
    { name: 'think', title: 'Each starts within', unit: 'ms', least: 0, most: 1000, usual: 40 },
    { name: 'sync', title: 'The disk needs', unit: 'ms', least: 1, most: 20, usual: 10 },
  ],
  picture: {
    holds: [
      { name: 'car', part: 'store', path: ['entries', 'car', 'content'] },
      { name: 'bike', part: 'store', path: ['entries', 'bike', 'content'] },
    ],
  },
  claims: [
    ACKNOWLEDGED_WRITE_LOST,
    REFUSED_WRITE_NEVER_APPEARS,
    ANSWERED_IN_THE_END,
    STORE_IS_LINEARIZABLE,
    SESSIONS_ARE_KEPT,
  ],
  variants: [
    {
      id: 'write-cache',
      title: 'write cache',
      ends: 'acknowledged, and gone',
      expect: {
        'acknowledged-write-lost': sometimes(21),
        'answered-in-the-end': holds,
        'store-is-linearizable': sometimes(21),
        'sessions-are-kept': sometimes(21),
      },
      story: [
        toldOk,
        {
          when: { kind: 'crash' },
          text: 'The power fails. What the disk had not synced yet was nowhere else.',
        },
        {
          when: { violated: 'acknowledged-write-lost' },
          text: 'A client looks for its entry, and there is none. It had been told ok.',
        },
      ],
      otherwise: 'Nothing was lost this time: what had been answered was on the disk.',
    },
    {
      id: 'sync',
      title: '--sync',
      ends: 'all there',
      expect: kept,
      story: [
        {
          when: { kind: 'synced' },
          text: 'The disk has an entry. Only now does its answer go out.',
        },
        {
          when: { kind: 'crash' },
          text: 'The power fails. An entry that was answered with ok is on the disk.',
        },
        {
          when: { kind: 'end', type: 'put', why: 'info' },
          text: 'A client was never answered. Its entry may be there or not: it has to look.',
        },
      ],
    },
    {
      id: 'process-dies',
      title: 'write cache, only the process dies',
      ends: 'all there',
      expect: kept,
      story: [
        toldOk,
        {
          when: { kind: 'crash' },
          text: prose`The daemon is killed. The operating system goes on, and writes what it was
            handed.`,
        },
        {
          when: { kind: 'end', type: 'get', why: 'ok' },
          text: 'A client looks for its entry, and finds it. The same daemon, another accident.',
        },
      ],
    },
    {
      id: 'no-memory',
      title: '--sync, and an entry that is too large',
      ends: 'refused, and never there',
      expect: { ...kept, 'refused-write-never-appears': holds },
      story: [
        {
          when: refused,
          text: 'Refused: `no_memory`. The `car` needs more memory than the daemon has.',
        },
        {
          when: { kind: 'end', node: 'A', type: 'get', why: 'fail', after: refused },
          text: 'A looks for its entry, and it is not there, as A was told.',
        },
      ],
      otherwise: 'A was not told `no_memory` this time: the power failed too soon.',
    },
    {
      id: 'evicted',
      title: '--sync, and memory for one entry',
      ends: 'evicted, and still there',
      expect: kept,
      story: [
        {
          when: both,
          text: prose`A second entry is written, and there is memory for one. What does not fit is
            evicted: from now on it is on the disk only.`,
        },
        {
          when: { kind: 'end', type: 'get', why: 'ok', after: both },
          text: 'A client looks for its entry. Where it is not in memory, it is read from the disk.',
        },
      ],
      otherwise: 'There were never two entries this time.',
    },
    {
      id: 'transient',
      title: '--transient, and memory for one entry',
      ends: 'evicted, and gone',
      expect: {
        'acknowledged-write-lost': breaks,
        'answered-in-the-end': holds,
        'store-is-linearizable': breaks,
        'sessions-are-kept': breaks,
      },
      story: [
        toldOk,
        {
          when: both,
          text: prose`The second entry is written, and there is memory for one. The first one is
            evicted, and it is on no disk.`,
        },
        {
          when: { violated: 'acknowledged-write-lost' },
          text: 'A client looks for its entry, and there is none. The power never failed.',
        },
      ],
    },
  ],
};
