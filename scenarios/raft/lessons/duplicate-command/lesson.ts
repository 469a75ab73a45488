/** Duplicate command: a client retries after a lost reply and is locked out by its own lock. */
import {
  A_COMMAND_COMMITS,
  APPLIED_TWICE,
  REFUSED_BY_OWN_LOCK,
  SAFETY,
} from '../../protocol/claims/claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../../shared/vocabulary.ts';
import { citeThesis } from '../readings.ts';
import { raftPaper, safe } from '../safe.ts';

const lost = { kind: 'lose', type: 'ClientReply', data: { status: 'OK' } } as const;

const lostReplyBeats: readonly Beat[] = [
  {
    when: { kind: 'fact', type: 'appended', data: { index: 2, term: 1 } },
    text: prose`Leader {node} appends A’s first request, which has the same sequence number on every
      duplicate and retry.`,
    label: 'A’s first request is logged',
  },
  {
    when: lost,
    text: prose`{peer}’s reply to A is lost, and without a reply A cannot know that its command was
      executed.`,
    label: 'The reply is lost',
    looksBeyond: true,
  },
  {
    when: { kind: 'send', type: 'ClientRequest', after: lost },
    where: {
      field: 'sequenceNum',
      is: 'equal',
      latest: { kind: 'deliver', type: 'ClientRequest' },
    },
    text: prose`A has waited in vain for a result, so it retries its command at {peer}, with the
      same sequence number, {sequenceNum}.`,
    label: 'A retries',
    looksBeyond: true,
  },
];

const allAnswered: Beat = {
  when: { kind: 'end', node: 'A', why: 'ok', nth: 6 },
  unless: lost,
  text: 'A has the reply to its last command, and no reply to an executed command was lost.',
  label: 'Six commands, no reply lost',
  looksBeyond: true,
};

const duplicateBeats: readonly Beat[] = [
  {
    when: { violated: 'applied-twice' },
    text: 'The command is in the log twice, and {node} executes it a second time.',
    label: 'The retry is executed too',
  },
  {
    when: { violated: 'refused-by-own-lock' },
    text: 'The reply tells A that the lock is taken, but the holder is A itself.',
    label: 'Denied by its own lock',
  },
];

export const lesson: Lesson = {
  id: 'raft/duplicate-command',
  title: 'A lock and a lost reply',
  concept: 'At-least-once delivery',
  alsoCalled: [
    'Locked out by your own lock',
    'exactly once',
    'idempotence',
    'duplicate request',
    'A lock and a lost answer',
  ],
  theme: 'consensus',
  level: 'beginner',
  setting: prose`S1 to S3 run a lock service on Raft, and none of them crashes. Client A acquires
    and releases the lock, and retries each command until it gets a reply.`,
  explanation: prose`A client that gets no reply cannot tell whether its request or the reply was
    lost, so it must retry. Raft orders log entries, but does not know that two of them are the same
    request. Without deduplication, both are executed.`,
  reading: citeThesis('clients', 'Implementing linearizable semantics'),
  fix: {
    variant: 'session',
    text: prose`The replicated state now includes a session for each client, with the sequence
      number and result of its last command. A retry carries the same number, so it gets the stored
      result and is not executed again.`,
  },
  question:
    'A client requests a lock, the reply is lost, and the client retries. Who holds the lock?',
  source: raftPaper('Section 8'),
  text: [
    prose`Raft keeps one log, and every server applies it in the same order. But Raft does *not*
      know that two entries are the same command, sent twice because the first reply was lost. The
      first entry acquires the lock for A. The second finds the lock taken, and A is rejected.`,
    prose`The fix is a *session* for each client, which stores the sequence number of its last
      command and the response. If the same number arrives again, the server returns that response
      and executes nothing. Sessions are part of the replicated state, so a new leader has them
      too.`,
  ],
  advice: prose`The solution is for clients to assign unique serial numbers to every command. Then,
    the state machine tracks the latest serial number processed for each client, along with the
    associated response.`,
  challenge: prose`Make A’s timeout ten times shorter, so that A sends many more commands twice. Why
    does the number of rejections hardly rise?`,
  goal: {
    variant: 'no-session',
    by: { patience: [10, 10] },
    shows: [{ violated: 'applied-twice' }],
    why: prose`Nearly every run now executes a command twice. But A is rejected only when the first
      reply is lost, and no more replies are lost than before.`,
  },
  seed: 15,
  parameters: [
    {
      name: 'patience',
      title: 'A retries after',
      unit: 'ms',
      least: 10,
      most: 500,
      usual: 100,
    },
    {
      name: 'lost',
      title: 'A’s messages: lose one in',
      unit: 'messages',
      least: 3,
      most: 50,
      usual: 10,
    },
  ],
  picture: {
    messages: ['ClientRequest', 'ClientReply'],
    holds: [{ name: 'holder', part: 'raft', path: ['state'] }],
  },
  claims: [REFUSED_BY_OWN_LOCK, APPLIED_TWICE, A_COMMAND_COMMITS, ...SAFETY],
  variants: [
    {
      id: 'no-session',
      title: 'no deduplication',
      kind: 'buggy',
      rule: prose`This is standard Raft, but without client sessions: the servers execute every
        command in the log and do not look for duplicates.`,
      ends: 'locked out by its own lock',
      expect: {
        ...safe,
        'refused-by-own-lock': sometimes(28),
        'applied-twice': sometimes(48),
        'a-command-commits': holds,
      },
      story: [...lostReplyBeats, ...duplicateBeats, allAnswered],
      otherwise: 'No command was executed twice this time.',
    },
    {
      id: 'session',
      title: 'client sessions',
      kind: 'fixed',
      rule: prose`This is standard Raft with client sessions: the servers remember each client’s
        last sequence number, and answer a repeat with the stored result.`,
      ends: 'applied once',
      expect: {
        ...safe,
        'refused-by-own-lock': holds,
        'applied-twice': holds,
        'a-command-commits': holds,
      },
      story: [
        ...lostReplyBeats,
        {
          when: { kind: 'fact', type: 'recalled' },
          text: prose`{node} recognises the sequence number, so it uses the cached reply and
            executes nothing.`,
          label: 'Duplicate: not executed',
        },
      ],
    },
  ],
};
