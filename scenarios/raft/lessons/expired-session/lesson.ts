/** Session expiry: servers forget a client, and then its last command arrives again. */
import {
  A_COMMAND_COMMITS,
  APPLIED_TWICE,
  SAFETY,
  SAME_LOG_OTHER_STATE,
} from '../../protocol/claims/claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../../shared/vocabulary.ts';
import { citeThesis } from '../readings.ts';
import { raftThesis, safe } from '../safe.ts';

const cutOff = { kind: 'partition' } as const;
const healed = { kind: 'heal' } as const;

const silence: readonly Beat[] = [
  {
    when: cutOff,
    text: prose`Leader {executed.node} has executed A’s command and remembers it, but A is now
      isolated, so it gets no reply and keeps retrying.`,
    soFar: prose`Leader {executed.node} has executed A’s command and remembers it, but A is now
      isolated.`,
    earlier: { executed: { kind: 'fact', type: 'executed', data: { request: 'A#1' } } },
    label: 'Executed, but A is cut off',
    looksBeyond: true,
  },
  {
    when: { kind: 'restart', node: 'S3' },
    text: 'S3 has restarted, and replays its log from the first entry.',
    label: 'S3 restarts, replays its log',
  },
  {
    when: healed,
    text: 'A is reconnected and still waiting for its reply.',
    label: 'A is back',
    looksBeyond: true,
  },
];

const remembered: Beat = {
  when: { kind: 'fact', type: 'recalled', data: { request: 'A#1' } },
  text: '{node} remembers A’s command, and does not execute it again.',
  label: 'Remembers A: skips the retry',
};

const again: Beat = {
  when: { violated: 'applied-twice' },
  text: prose`{node} has forgotten A, so it treats A as a new client and executes the command a
    second time.`,
  label: 'Forgot A: adds again',
};

const NOT_FORGOTTEN =
  'A’s session was still alive when A reconnected, so its command was executed once.';

export const lesson: Lesson = {
  id: 'raft/expired-session',
  title: 'A client that was silent',
  concept: 'Session expiry',
  alsoCalled: ['deduplication window', 'idempotency key', 'exactly once'],
  theme: 'consensus',
  level: 'advanced',
  setting: prose`S1 to S3 replicate a counter *x* with Raft, and keep a session per client to detect
    client A’s retries. Idle sessions are removed only just after a command is applied, such as one
    of client B’s occasional reads.`,
  explanation: prose`Replicas stay equal only if applying the log is deterministic, and a local
    clock is an input that is not in the log. If expiry depends on it, a retry is a duplicate to one
    server and a new command to another.`,
  reading: citeThesis('clients', 'Implementing linearizable semantics'),
  fix: {
    variant: 'by-the-log',
    text: prose`Sessions now expire by timestamps that the leader writes into the log, so all
      servers forget A at the same entry. A command from an unknown session is rejected, so it is
      never executed twice.`,
  },
  question:
    'Servers remember each client’s last command to detect retries. When may they forget a client?',
  source: raftThesis('Section 6.3'),
  text: [
    prose`To avoid executing a command twice, each server remembers the last command of every
      client. Most clients never return, and no server can know which ones will. So sooner or later
      a server has to forget some clients.`,
    prose`If each server uses *its own clock*, some servers forget a client that others remember.
      When the client retries, some servers execute the command again and some do not. Their logs
      are equal, but their states differ. Nothing in Raft ever detects the difference.`,
    prose`So the time must come from the *log*. The leader timestamps every entry, and all servers
      expire the same sessions at the same entry. That keeps their states equal. But if they treat a
      forgotten client as a new one, they all execute its command a second time.`,
    prose`A client therefore *registers* before its first command. Servers that do not know its
      session reject the command and reply that the session has expired. That does not mean “not
      executed”: A’s command was executed. An idle client can keep its session by sending
      keep-alives.`,
  ],
  advice: prose`Session expiry must be deterministic, just as normal state machine operations must
    be.`,
  challenge: prose`In the variant *expiry by log time, new session*, make sessions last longer,
    until A’s command is executed only once. How could a server know that a session lasts long
    enough?`,
  goal: {
    variant: 'a-new-session',
    by: { timeout: [1000, 3000] },
    keeps: ['applied-twice'],
    why: prose`A reconnected before its session expired. But no server can know how long a client
      will be silent, so any limit is too short for some client.`,
  },
  seed: 2,
  parameters: [
    { name: 'timeout', title: 'A session lasts', unit: 'ms', least: 200, most: 3000, usual: 500 },
    { name: 'away', title: 'A is isolated for', unit: 'ms', least: 100, most: 2000, usual: 700 },
  ],
  picture: {
    messages: ['ClientRequest', 'ClientReply'],
    holds: [{ name: 'x', part: 'raft', path: ['state'] }],
  },
  claims: [SAME_LOG_OTHER_STATE, APPLIED_TWICE, A_COMMAND_COMMITS, ...SAFETY],
  variants: [
    {
      id: 'own-clocks',
      title: 'expiry by local clock',
      kind: 'buggy',
      rule: prose`Raft is standard, but the sessions have a bug: each server counts idle time on its
        own clock, from when it applied an entry, and treats a forgotten client as new.`,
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
          text: prose`The logs are equal, but after entry {index} *x* is {state} on {node} and
            differs elsewhere, because only some servers had forgotten A.`,
          label: 'Same log, different x',
          looksBeyond: true,
        },
      ],
      otherwise: NOT_FORGOTTEN,
    },
    {
      id: 'a-new-session',
      title: 'expiry by log time, new session',
      kind: 'tempting',
      rule: prose`Raft is standard, and idle time is measured by timestamps in the log, but the
        servers treat a forgotten client as new.`,
      ends: 'executed twice',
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
      title: 'expiry by log time, rejection',
      kind: 'fixed',
      rule: prose`Raft is standard, idle time is measured by timestamps in the log, and the servers
        reject commands from a forgotten client.`,
      ends: 'rejected as expired',
      expect: {
        ...safe,
        'same-log-other-state': holds,
        'applied-twice': holds,
        'a-command-commits': holds,
      },
      story: [
        ...[...silence, remembered].map((beat): Beat => ({ ...beat, isContext: true })),
        {
          when: {
            kind: 'deliver',
            node: 'A',
            type: 'ClientReply',
            data: { status: 'SESSION_EXPIRED' },
          },
          text: prose`A learns that its session has expired, so its command was not executed *this*
            time, but A cannot know whether it was executed earlier.`,
          label: 'Outcome unknown to A',
        },
      ],
      otherwise: 'A’s session did not expire before A got its reply in this run.',
    },
  ],
};
