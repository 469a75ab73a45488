/** Servers that forget a client, and what they make of its last command. */
import {
  A_COMMAND_COMMITS,
  APPLIED_TWICE,
  SAFETY,
  SAME_LOG_OTHER_STATE,
} from '../../../sim-core/protocols/raft/claims/claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';
import { raftThesis, safe } from '../safe.ts';

const cutOff = { kind: 'partition' } as const;
const back = { kind: 'heal' } as const;

const silence: readonly Beat[] = [
  {
    when: { kind: 'deliver', node: 'A', type: 'ClientReply', data: { status: 'OK' } },
    text: 'A has registered. From now on the servers remember its last command.',
  },
  {
    when: cutOff,
    text: prose`A’s command has been carried out, but A is cut off now. It will not get the answer,
      and asks again and again.`,
  },
  {
    when: { kind: 'restart', node: 'S3' },
    text: 'S3 has restarted. It will carry out its log once more, from the first entry on.',
  },
  {
    when: back,
    text: 'A is back, and still waits for its answer.',
  },
];

const remembered: Beat = {
  when: { kind: 'fact', type: 'recalled', data: { request: 'A#1' } },
  text: 'A server that remembers A’s command does not carry it out again.',
};

const again: Beat = {
  when: { violated: 'applied-twice' },
  text: prose`A server that has forgotten A takes it for a new client, and carries out its command a
    second time.`,
};

const NOT_FORGOTTEN = 'A was still remembered when it came back, so its command counted once.';

export const lesson: Lesson = {
  id: 'raft/expired-session',
  title: 'A client that was silent',
  alsoCalled: ['session expiry', 'deduplication window', 'idempotency key', 'exactly once'],
  theme: 'consensus',
  question: 'Servers cannot remember every client for ever. When may they forget one?',
  source: raftThesis('Section 6.3'),
  text: [
    prose`So that no command is carried out twice, each server remembers the last command of every
      client. Most clients never come back, and no server can know which. So sooner or later it has
      to forget some.`,
    prose`If each server goes by *its own clock*, some forget a client that others remember. Then
      its command comes again: some carry it out, some do not. Their logs are the same, and their
      states are not. Nothing in Raft ever notices.`,
    prose`So the *log* has to say what time it is. The leader stamps every entry, and all servers
      forget the same clients at the same entry. That keeps them together. But if they take a
      forgotten client for a new one, they all carry out its command a second time.`,
    prose`Therefore a client *registers* before its first command. Servers that do not know its
      session refuse the command, and it is told that the session has expired. That does not mean
      “not carried out”: A’s command was. A client that is idle can keep its session by saying so
      now and then.`,
  ],
  advice: prose`Session expiry must be deterministic, just as normal state machine operations must
    be.`,
  challenge: prose`Stay with *a new session*, and let sessions last longer, until A’s command counts
    once. How would a server know that it is long enough?`,
  goal: {
    variant: 'a-new-session',
    by: { timeout: [1000, 3000] },
    keeps: ['applied-twice'],
    why: prose`A was back before it was forgotten. But no server can know how long a client will be
      silent: every limit is too short for some client.`,
  },
  seed: 2,
  parameters: [
    { name: 'timeout', title: 'A session lasts', unit: 'ms', least: 200, most: 3000, usual: 500 },
    { name: 'away', title: 'A is cut off for', unit: 'ms', least: 100, most: 2000, usual: 700 },
  ],
  picture: {
    messages: ['ClientRequest', 'ClientReply'],
    holds: [{ name: 'x', part: 'raft', path: ['state'] }],
  },
  claims: [SAME_LOG_OTHER_STATE, APPLIED_TWICE, A_COMMAND_COMMITS, ...SAFETY],
  variants: [
    {
      id: 'own-clocks',
      title: 'by each server’s clock',
      ends: 'one log, two states',
      expect: {
        ...safe,
        'same-log-other-state': sometimes(57),
        'applied-twice': sometimes(57),
        'a-command-commits': holds,
      },
      story: [
        ...silence,
        remembered,
        again,
        {
          when: { violated: 'same-log-other-state' },
          text: prose`The same log, and two values of *x*: some servers had forgotten A, and some
            had not.`,
        },
      ],
      otherwise: NOT_FORGOTTEN,
    },
    {
      id: 'a-new-session',
      title: 'a new session',
      ends: 'carried out twice',
      expect: {
        ...safe,
        'same-log-other-state': holds,
        'applied-twice': sometimes(57),
        'a-command-commits': holds,
      },
      story: [...silence, remembered, again],
      otherwise: NOT_FORGOTTEN,
    },
    {
      id: 'by-the-log',
      title: 'by the log, and refused',
      ends: 'refused, and told so',
      expect: {
        ...safe,
        'same-log-other-state': holds,
        'applied-twice': holds,
        'a-command-commits': holds,
      },
      story: [
        ...silence,
        remembered,
        {
          when: {
            kind: 'deliver',
            node: 'A',
            type: 'ClientReply',
            data: { status: 'SESSION_EXPIRED' },
          },
          text: prose`A is told that its session has expired. Its command was not carried out *this*
            time. Whether it was before, A cannot know.`,
        },
      ],
    },
  ],
};
