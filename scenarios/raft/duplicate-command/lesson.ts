/** A command that is sent twice because its answer was lost, and a lock held by oneself. */
import {
  A_COMMAND_COMMITS,
  APPLIED_TWICE,
  REFUSED_BY_OWN_LOCK,
  SAFETY,
} from '../../../sim-core/protocols/raft/claims/claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';
import { raftPaper, safe } from '../safe.ts';

const lost = { kind: 'lose', type: 'ClientReply', data: { status: 'OK' } } as const;

const silence: readonly Beat[] = [
  {
    when: { kind: 'begin', type: 'acquire' },
    text: 'A asks for the lock. Its command has a number, the same on every copy and retry.',
  },
  {
    when: lost,
    text: 'An answer is lost. The command was carried out, and A does not know.',
  },
  {
    when: { kind: 'send', type: 'ClientRequest', after: lost },
    text: 'A has waited long enough, and asks again: the same command, with the same number.',
  },
];

const again: readonly Beat[] = [
  {
    when: { violated: 'applied-twice' },
    text: 'The same command is in the log twice, and a server carries it out a second time.',
  },
  {
    when: { violated: 'refused-by-own-lock' },
    text: 'A is told that the lock is taken. A itself has it.',
  },
];

export const lesson: Lesson = {
  id: 'raft/duplicate-command',
  title: 'A lock and a lost answer',
  alsoCalled: ['Locked out by your own lock', 'exactly once', 'idempotence', 'duplicate request'],
  theme: 'consensus',
  question: 'The answer is lost, and the client asks again. Who has the lock?',
  source: raftPaper('Section 8'),
  text: [
    prose`Raft keeps one log, and every server applies it in the same order. But Raft does *not*
      know that two entries are the same command, sent twice because the answer to the first was
      lost. The first one takes the lock for A; the second one finds it taken, and A is refused.`,
    prose`The cure is a *session* for each client: the number of its last command, and the answer
      to it. If a command with the same number comes again, the server gives that answer, and
      carries out nothing. Sessions are part of the replicated state, so a new leader knows them
      as well.`,
  ],
  advice: prose`The solution is for clients to assign unique serial numbers to every command. Then,
    the state machine tracks the latest serial number processed for each client, along with the
    associated response.`,
  challenge: prose`Make A ten times as impatient. It sends many more commands twice. Why is it
    refused hardly any more often?`,
  goal: {
    variant: 'no-session',
    by: { patience: [10, 10] },
    shows: [{ violated: 'applied-twice' }],
    why: prose`Commands are carried out twice in nearly every run now. A is refused only where
      the first answer was lost, and no more answers are lost than before.`,
  },
  seed: 15,
  parameters: [
    {
      name: 'patience',
      title: 'A asks again after',
      unit: 'ms',
      least: 10,
      most: 500,
      usual: 100,
    },
    {
      name: 'lost',
      title: 'Of A’s messages, one is lost in',
      unit: 'messages',
      least: 3,
      most: 50,
      usual: 10,
    },
  ],
  picture: {
    messages: ['ClientRequest', 'ClientReply'],
    holds: [{ name: 'lock', part: 'raft', path: ['state'] }],
  },
  claims: [REFUSED_BY_OWN_LOCK, APPLIED_TWICE, A_COMMAND_COMMITS, ...SAFETY],
  variants: [
    {
      id: 'no-session',
      title: 'no session',
      ends: 'refused by its own lock',
      expect: {
        ...safe,
        'refused-by-own-lock': sometimes(28),
        'applied-twice': sometimes(48),
        'a-command-commits': holds,
      },
      story: [...silence, ...again],
      otherwise: 'No command was carried out twice this time.',
    },
    {
      id: 'session',
      title: 'a session',
      ends: 'applied once',
      expect: {
        ...safe,
        'refused-by-own-lock': holds,
        'applied-twice': holds,
        'a-command-commits': holds,
      },
      story: [
        ...silence,
        {
          when: { kind: 'fact', type: 'recalled' },
          text: 'The server knows this number: it repeats its answer, and carries out nothing.',
        },
      ],
    },
  ],
};
