/** A lock that lasts for a while, and a holder that does not know that it is over. */
import {
  AN_UPDATE_IS_WRITTEN,
  DEAD_OWNER_BLOCKS,
  TOKEN_GROWS,
  OLDER_TOKEN_AFTER_NEWER,
  UPDATE_LOST,
} from '../../../sim-core/protocols/lease/claim-words.ts';
import { breaks, holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';
import { DECISION } from '../documents.ts';

const paused: Beat = {
  when: { kind: 'pause' },
  text: prose`The process that has the lock is paused: by its garbage collector, or because its
    machine is busy. It does not notice.`,
};

const lost: Beat = {
  when: { violated: 'update-lost' },
  text: 'A process writes over an update that it has not read. That update is lost.',
};

const SPARED = 'Each process had written before the next one read the file.';

export const lesson: Lesson = {
  id: 'locks/lease',
  title: 'A lock that expires',
  alsoCalled: ['lease', 'distributed lock', 'Redlock', 'fencing token', 'GC pause', 'SET NX PX'],
  theme: 'conflicts',
  question: 'A’s lock expires while A is paused. Who may write then?',
  source: { document: DECISION, where: 'Decision' },
  text: [
    prose`Processes that share no memory can use a key in Redis, a small database, as their lock:
      \`SET lock A NX\` succeeds for only one of them. If that process dies, the key stays, and all
      others wait for ever. So the key gets a time limit. With \`PX 100\` it is gone after 100 ms,
      whatever its owner does. Such a lock is called a *lease*.`,
    prose`**The owner is not told.** A process can be paused between any two lines of its program.
      When it goes on, it no longer has the lock. But it takes its next step, and writes over what
      the next owner has written. To look at the clock first only makes the gap smaller.`,
    prose`Only the file itself can prevent this. Each owner of the lock gets a higher number than
      the one before, its *token*, and the file refuses a number that is lower than one it has seen.
      It has to check reads, too: else a late write is accepted after the next owner has read, and
      before it writes. And the number has to come with the lock, in one step. If it is fetched with
      a second command, a late process can get the higher number, and then the owner of the lock is
      refused.`,
    prose`**A Redis restart breaks the tokens.** This Redis has no persistence, so a restart erases
      the lock and the counter, and the next token is 1 again. Two owners can then have the same
      token, and the file accepts writes from both. Tokens need a counter that survives a crash.`,
  ],
  footnote: prose`FlowKit’s decision record says that Redis mediates, and nothing about dead owners
    or time limits. What was built has no lease: see *A query whose process dies*. *Redlock* asks
    several servers for the lock, and needs a majority of them. A pause does the same harm there.`,
  advice: '“IPC in the backend will be mediated by redis.”',
  challenge: prose`Make the lock last longer, until no update is lost. What does that cost when an
    owner dies?`,
  goal: {
    variant: 'lease',
    by: { lease: [260, 1000] },
    keeps: ['update-lost'],
    why: prose`Now the lock lasts longer than the pause. But no time is long enough for every pause,
      and when an owner dies, all others have to wait that long.`,
  },
  seed: 2,
  parameters: [
    { name: 'lease', title: 'The lock lasts for', unit: 'ms', least: 20, most: 1000, usual: 100 },
  ],
  picture: {
    messages: ['SET', 'EVAL', 'read', 'write'],
    holds: [
      { name: 'lock', part: 'redis', path: ['db', 'lock', 'value'], nodes: ['Redis'] },
      { name: 'number', part: 'storage', path: ['value'], nodes: ['file'] },
    ],
  },
  claims: [
    UPDATE_LOST,
    OLDER_TOKEN_AFTER_NEWER,
    DEAD_OWNER_BLOCKS,
    TOKEN_GROWS,
    AN_UPDATE_IS_WRITTEN,
  ],
  variants: [
    {
      id: 'lease',
      title: 'a lease',
      ends: 'an update is lost',
      expect: {
        'update-lost': sometimes(51),
        'older-token-after-newer': sometimes(38),
        'an-update-is-written': holds,
      },
      story: [paused, lost],
      otherwise: SPARED,
    },
    {
      id: 'no-lease',
      title: 'no lease',
      ends: 'all others wait',
      expect: { 'update-lost': holds, 'dead-owner-blocks': breaks, 'an-update-is-written': holds },
      story: [
        {
          when: { kind: 'crash' },
          text: prose`The process that has the lock dies. Its key stays. The other one asks again
            and again, and is always refused.`,
        },
      ],
    },
    {
      id: 'second-command',
      title: 'a number, fetched afterwards',
      ends: 'the wrong process is refused',
      expect: {
        'update-lost': holds,
        'token-grows': sometimes(47),
        'an-update-is-written': holds,
      },
      story: [
        paused,
        {
          when: { violated: 'token-grows' },
          text: prose`It fetches its number only now, and gets a higher one than the process that
            has the lock.`,
        },
        {
          when: { kind: 'end', type: 'add', why: 'fail' },
          text: 'The file has seen a higher number, and refuses this process.',
        },
      ],
      otherwise: 'The process that got the lock later had the higher number, as it should.',
    },
    {
      id: 'writes-checked',
      title: 'the file checks writes',
      ends: 'now and then, an update is lost',
      expect: {
        'update-lost': sometimes(12),
        'older-token-after-newer': holds,
        'token-grows': holds,
        'an-update-is-written': holds,
      },
      story: [
        paused,
        {
          when: { violated: 'update-lost' },
          text: prose`The next owner had read the file, and not written yet. So the file had seen no
            higher number, and accepted the late write. Then the next owner wrote over it.`,
        },
      ],
      otherwise: prose`No write was late, or the late one came after the next owner’s write and was
        refused.`,
    },
    {
      id: 'all-checked',
      title: 'the file checks reads, too',
      ends: 'the late process is refused',
      expect: {
        'update-lost': holds,
        'older-token-after-newer': holds,
        'token-grows': holds,
        'an-update-is-written': holds,
      },
      story: [
        paused,
        {
          when: { kind: 'end', type: 'add', why: 'fail' },
          text: prose`The file has seen a higher number, and refuses this process. Now it knows that
            it is too late.`,
        },
      ],
      otherwise: SPARED,
    },
  ],
};
