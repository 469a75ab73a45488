/** An answer to an old question, counted for a new one because both have the same name. */
import {
  A_COMMAND_COMMITS,
  READ_OLDER_THAN_ACKNOWLEDGED,
  SAFETY,
} from '../../../sim-core/protocols/raft/claims/claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';
import { safe } from '../safe.ts';

const walled = { kind: 'partition' } as const;
const fallen = { kind: 'heal' } as const;

const before: readonly Beat[] = [
  {
    when: { kind: 'begin', node: 'A' },
    text: prose`A reads *x*. Before S1 answers, it asks S2 and S3 whether it still leads. One of
      them is enough.`,
  },
  {
    when: walled,
    text: prose`One has confirmed it, and S1 has answered A. Now a wall cuts S1 off from both. What
      was on its way is held back, and arrives when the wall falls.`,
  },
  {
    when: { kind: 'fact', type: 'leads', after: walled },
    unless: fallen,
    text: 'S2 and S3 no longer hear from S1, and elect another leader.',
  },
  {
    when: { kind: 'end', node: 'C', why: 'ok', data: { value: '2' }, after: walled },
    unless: fallen,
    text: 'C has written 2, and is told ok.',
  },
  {
    when: { kind: 'begin', node: 'B', after: walled },
    unless: fallen,
    text: 'B reads *x* at S1, which still believes that it leads. It asks the others, and waits.',
  },
  {
    when: { kind: 'send', node: 'A', type: 'ClientQuery', nth: 2 },
    unless: fallen,
    text: 'The answer to A takes long. A asks again, under the same name as before: `A#1`.',
  },
  { when: fallen, text: 'The wall falls. What was held back arrives, the oldest first.' },
];

export const lesson: Lesson = {
  id: 'raft/read-token-reuse',
  title: 'A read that is asked twice',
  alsoCalled: ['ReadIndex', 'request ID reuse', 'etcd 20418'],
  theme: 'consensus',
  question: 'A leader asks whether it still leads. Which question does an answer belong to?',
  source: { document: 'etcd, issue 20418 (2025)', where: 'Stale reads caused by process pausing' },
  text: [
    prose`A leader may have been replaced without knowing it. So before it answers a read, it sends
      heartbeats, and waits until a majority has confirmed that it still leads. An answer that was
      sent *before* the read came says nothing about that.`,
    prose`etcd knew an answer by the name of the read that had asked for it, and that name came from
      the caller. A caller that hears nothing asks again, under the same name. Then an old answer,
      to the first time, counts for the second, and confirms with it all reads that have waited for
      longer. B’s is one of them.`,
    prose`The leader has to number its questions *itself*, and never use a number twice. Then an old
      answer is known to be old. The mistake was in etcd for nearly ten years, and was found by
      pausing processes at random.`,
  ],
  footnote: prose`In etcd the leader was paused, and the caller was another server that had been
    asked by a client. Here a wall holds the old answer back, and clients ask the leader
    themselves.`,
  advice: 'Number your own questions. A name that others give you may come twice.',
  isOurAdvice: true,
  challenge: 'Make A so patient that B is told the truth. What has A to do with it?',
  goal: {
    variant: 'named-by-the-caller',
    by: { patience: [400, 600] },
    keeps: ['read-older-than-acknowledged'],
    why: prose`A does not ask again, so no read with that name is waiting when the old answer comes.
      S1 throws it away.`,
  },
  seed: 1,
  parameters: [
    {
      name: 'patience',
      title: 'A asks again after',
      unit: 'ms',
      least: 100,
      most: 600,
      usual: 320,
    },
  ],
  picture: {
    messages: ['ClientQuery', 'ClientReply', 'AppendEntriesReply'],
    holds: [{ name: 'x', part: 'raft', path: ['state'] }],
  },
  claims: [READ_OLDER_THAN_ACKNOWLEDGED, A_COMMAND_COMMITS, ...SAFETY],
  variants: [
    {
      id: 'named-by-the-caller',
      title: 'named by the caller',
      ends: 'an old value read',
      expect: {
        ...safe,
        'read-older-than-acknowledged': sometimes(60),
        'a-command-commits': holds,
      },
      story: [
        ...before,
        {
          when: { violated: 'read-older-than-acknowledged' },
          text: prose`B is told that *x* is 1. An old answer to \`A#1\` has confirmed A’s second
            request, and with it B’s read, which had waited for longer.`,
        },
      ],
      otherwise: 'B was not told an old value this time.',
    },
    {
      id: 'numbered-by-the-leader',
      title: 'numbered by the leader',
      ends: 'told to ask again',
      expect: { ...safe, 'read-older-than-acknowledged': holds, 'a-command-commits': holds },
      story: [
        ...before,
        {
          when: { kind: 'fact', type: 'resigns', node: 'S1', after: fallen },
          text: prose`S1 hears of a later term, and leads no more. Clients that still wait for it
            are told to ask another server.`,
        },
        {
          when: { kind: 'end', node: 'B', why: 'ok', after: fallen },
          text: 'B is answered after all, and what it reads is not old.',
        },
      ],
    },
  ],
};
