/** Lesson: a lease expires without its holder noticing. */
import {
  AN_UPDATE_IS_WRITTEN,
  DEAD_OWNER_BLOCKS,
  TOKEN_GROWS,
  OLDER_TOKEN_AFTER_NEWER,
  UPDATE_LOST,
} from '../../protocol/lease/claims/claim-words.ts';
import {
  breaks,
  holds,
  prose,
  sometimes,
  type Beat,
  type Lesson,
} from '../../../shared/vocabulary.ts';
import { DECISION } from '../documents.ts';
import {
  expires,
  forEitherHolder,
  getsToken,
  pauses,
  resumes,
  takesOver,
  takeTurns,
  writes,
} from './story.ts';

const lost: Beat = {
  when: { violated: 'update-lost' },
  text: '{write.peer} writes {value} over an update that it has not read, so that update is lost.',
  earlier: { write: { kind: 'deliver', type: 'write', node: 'file' } },
  label: 'Overwrites an unread update',
};

const retry = { kind: 'send', type: 'SET', after: { kind: 'crash' } } as const;
const rejection = { kind: 'send', node: 'file', data: { error: 'number too low' } } as const;

const rejected: Beat = {
  when: { kind: 'end', type: 'add', why: 'fail' },
  text: prose`The file has seen a higher token and rejects {node}, which now knows that its lease
    has expired.`,
  label: 'The stale token is rejected',
  messages: [rejection],
};

const NOT_VIOLATED = 'Each process wrote before the next one read the file.';

export const lesson: Lesson = {
  id: 'locks/lease',
  title: 'A lock that expires',
  concept: 'Leases and fencing tokens',
  alsoCalled: ['lease', 'distributed lock', 'Redlock', 'fencing token', 'GC pause', 'SET NX PX'],
  theme: 'conflicts',
  level: 'intermediate',
  setting: prose`Processes A and B each add one to a count in a shared file. Each takes a lock in
    the key-value store Redis, and then reads and writes the file directly, without checking the
    lock again.`,
  explanation: prose`A lease expires by the lock server’s clock, and a paused holder cannot notice.
    It resumes and writes as if it still held the lock. Only the storage can stop that write, by
    checking a fencing token: a number that grows with each new holder.`,
  reading: {
    title: 'etcd, Expired leases and fencing tokens',
    url: 'https://github.com/etcd-io/etcd/blob/444526583099c42931154fd97cfe147955ed9ce7/contrib/lock/README.md',
  },
  fix: {
    variant: 'all-checked',
    text: prose`Each holder now gets a fencing token with the lock, higher than any before. The file
      rejects every read or write whose token is lower than one it has seen, so the paused holder’s
      late write fails.`,
  },
  question:
    'A process is paused, and its lock expires during the pause. Which process may write now?',
  source: { document: DECISION, where: 'Decision' },
  text: [
    prose`Processes that share no memory can use a key in Redis, a small database, as a lock: \`SET
      lock A NX\` succeeds for only one of them. If that process crashes, the key remains and the
      others wait forever. The key therefore gets a time limit. With \`PX 100\` the key expires
      after 100 ms, whatever its owner does. Such a lock is called a *lease*.`,
    prose`**The owner is not notified when its lease expires.** A process can be paused between any
      two lines of its program. When it resumes, it no longer holds the lock, but it takes its next
      step and overwrites the next owner’s update. Checking the clock before writing makes this less
      likely, but does not prevent it.`,
    prose`Only the storage, here a file, can prevent the late write. Each lock owner gets a *fencing
      token*, a number higher than the previous owner’s, and the file rejects any token lower than
      one it has seen. Reads must be fenced too. Otherwise the old owner can still write after the
      new owner has read the file but before the new owner writes. The token must also be issued
      atomically with the lock. If the token is fetched in a separate step, a delayed process can
      get the higher token, and the real owner is rejected.`,
    prose`**A Redis restart breaks the tokens.** This Redis has no persistence, so a restart erases
      the lock and the counter, and the next token is 1 again. Two owners can then have the same
      token, and the file accepts writes from both. Tokens need a counter that survives a crash.`,
  ],
  footnote: prose`FlowKit’s decision record says that Redis mediates between processes, but does not
    mention crashed owners or expiry. FlowKit’s implementation has no lease. See the lesson *A query
    whose process crashes*. The Redlock algorithm requests the lock from several servers and needs a
    majority. A pause is just as harmful with Redlock.`,
  advice: '“IPC in the backend will be mediated by redis.”',
  challenge: prose`Lengthen the lease until no update is lost. What is the drawback of a long lease
    when an owner crashes?`,
  goal: {
    variant: 'lease',
    by: { lease: [260, 1000] },
    keeps: ['update-lost'],
    why: prose`The lease now outlasts the pause. But no lease outlasts every pause, and when an
      owner crashes, the others must wait for its lease to expire.`,
  },
  seed: 2,
  parameters: [
    { name: 'lease', title: 'Lease duration', unit: 'ms', least: 20, most: 1000, usual: 100 },
  ],
  picture: {
    holds: [
      { name: 'lock', part: 'redis', path: ['db', 'lock', 'value'], nodes: ['Redis'] },
      { name: 'count', part: 'storage', path: ['value'], nodes: ['file'] },
      { name: 'token', part: 'program', fact: { type: 'believes' }, path: ['value'] },
    ],
    labels: {
      messages: {
        SET: ['SET lock {value} NX PX {PX}', 'SET lock {value} NX', 'SET NX'],
        EVAL: [
          '{script=get lock and token}acquire',
          '{script=delete if mine}release if mine',
          '{script=delete if mine}release',
        ],
        INCR: ['INCR: next token', 'next token'],
        read: ['read, token {lock}', '{lock=}read'],
        write: [
          'write {value}, token {lock}',
          'token {lock} write',
          '{lock=}write {value}, no token',
          '{lock=}write {value}',
        ],
        reply: [
          'rejected: {error}',
          '{error}',
          '{request.type=SET}{value=OK}granted',
          '{sender=Redis}{value=nil}busy',
          '{request.script=get lock and token}granted, token {payload.value}',
          '{request.script=get lock and token}token {payload.value}',
          '{request.type=INCR}token {value}',
          '{request.script=delete if mine}{value=1}released',
          '{request.script=delete if mine}{value=0}not yours',
          '{request.type=read}count={value}',
          '{request.type=write}{error=}accepted',
        ],
      },
      operations: {
        add: ['{outcome=ok}add {by} → {result}'],
      },
    },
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
      title: 'lease without fencing',
      kind: 'buggy',
      rule: prose`The lock is a lease, which Redis deletes when its time is up, and the file accepts
        every request.`,
      ends: 'an update is lost',
      expect: {
        'update-lost': sometimes(51),
        'older-token-after-newer': sometimes(38),
        'an-update-is-written': holds,
      },
      story: [...forEitherHolder(pauses, expires, takesOver, writes, resumes), lost, ...takeTurns],
      otherwise: NOT_VIOLATED,
    },
    {
      id: 'no-lease',
      title: 'lock without expiry',
      kind: 'buggy',
      rule: 'The lock never expires, and one process crashes while it holds the lock.',
      ends: 'the others wait',
      expect: { 'update-lost': holds, 'dead-owner-blocks': breaks, 'an-update-is-written': holds },
      story: [
        {
          when: { kind: 'crash' },
          text: prose`{node} crashes with the lock and its key remains, so every later attempt to
            get the lock is rejected.`,
          soFar: '{node} crashes with the lock and its key remains.',
          label: 'Crashes with the lock',
          messages: [retry, { kind: 'send', node: 'Redis', after: retry }],
          looksBeyond: true,
        },
      ],
    },
    {
      id: 'second-command',
      title: 'fencing token fetched separately',
      kind: 'tempting',
      rule: prose`After taking the lease, a process fetches the next fencing token in a separate
        command, and the file rejects any read or write with a lower token than it has seen.`,
      ends: 'the wrong process is rejected',
      expect: {
        'update-lost': holds,
        'token-grows': sometimes(47),
        'an-update-is-written': holds,
      },
      story: [
        ...forEitherHolder(pauses, expires, getsToken(1)),
        {
          when: { violated: 'token-grows' },
          // If the replies arrive in the other order, the violation ends at the next holder.
          unless: { kind: 'fact', type: 'believes', data: { value: 2 } },
          text: prose`{node} gets its token only now, and {value} is higher than the token of the
            process that took the lock after {node}.`,
          label: 'Old holder, higher token',
          looksBeyond: true,
        },
        {
          when: { kind: 'end', type: 'add', why: 'fail' },
          text: 'The file has seen a higher token and rejects {node}.',
          label: 'The lower token is rejected',
          messages: [rejection],
        },
      ],
      otherwise: 'The process that got the lock later had the higher token, as intended.',
    },
    {
      id: 'writes-checked',
      title: 'fencing tokens, writes only',
      kind: 'tempting',
      rule: prose`Each lease comes with a higher fencing token, and the file rejects a write whose
        token is lower than that of an earlier write, but ignores tokens on reads.`,
      ends: 'an update is sometimes lost',
      expect: {
        'update-lost': sometimes(14),
        'older-token-after-newer': holds,
        'token-grows': holds,
        'an-update-is-written': holds,
      },
      story: [
        ...forEitherHolder(pauses, expires, getsToken(2), writes),
        {
          when: { violated: 'update-lost' },
          text: prose`The file ignored the token on {write.peer}’s read, so it accepted the old
            owner’s late write, which {write.peer} now overwrites.`,
          earlier: { write: { kind: 'deliver', type: 'write', node: 'file' } },
          label: 'The stale write was accepted',
          looksBeyond: true,
        },
        rejected,
      ],
      otherwise: prose`No write was late, or the late write followed the next owner’s write and was
        rejected.`,
    },
    {
      id: 'all-checked',
      title: 'fencing tokens, reads and writes',
      kind: 'fixed',
      rule: prose`Each lease comes with a higher fencing token, and the file rejects any read or
        write with a lower token than it has seen.`,
      ends: 'the late process is rejected',
      expect: {
        'update-lost': holds,
        'older-token-after-newer': holds,
        'token-grows': holds,
        'an-update-is-written': holds,
      },
      story: [...forEitherHolder(pauses, expires, getsToken(2), writes), rejected],
      otherwise: NOT_VIOLATED,
    },
  ],
};
