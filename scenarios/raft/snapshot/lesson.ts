/** A server comes back and needs entries that the others have thrown away. */
import {
  A_COMMAND_COMMITS,
  COMMITTED_ENTRY_LOST,
  SAFETY,
  SAME_LOG_OTHER_STATE,
  STILL_ANSWERS,
} from '../../../sim-core/protocols/raft/claims/claim-words.ts';
import { breaks, holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';
import { raftPaper, safe } from '../safe.ts';

const back = { kind: 'heal' } as const;
const death = { kind: 'crash', node: 'S1' } as const;
const unheard = { kind: 'lose', node: 'B', type: 'ClientReply', data: { status: 'OK' } } as const;

const away: readonly Beat[] = [
  {
    when: { kind: 'partition' },
    text: prose`S3 is cut off. S1, which leads, and S2 go on without it: they are two of three. When
      their logs get long, they put a snapshot in the place of old entries.`,
  },
  {
    when: back,
    text: 'S3 is back, and now S2 is cut off. So S1 needs S3 for every command.',
  },
  {
    when: {
      kind: 'deliver',
      node: 'S1',
      peer: 'S3',
      type: 'AppendEntriesReply',
      data: { success: false },
      after: back,
    },
    text: 'S3 refuses the entries that S1 has sent: it lacks some that come before them.',
  },
];

const dead: Beat = {
  when: death,
  text: 'S1 dies, and S2 is back. Again two of the three servers run, and reach each other.',
};

const installed: Beat = {
  when: { kind: 'fact', type: 'installed', node: 'S3' },
  text: prose`S3 gets a snapshot: not the entries, but what they have led to. From here on it can
    follow again.`,
};

const answered: Beat = {
  when: { kind: 'end', why: 'ok', after: death },
  text: 'A client is answered again: the two that are left are enough.',
};

const forgotten: readonly Beat[] = [
  {
    when: unheard,
    text: 'B’s command was carried out, but the answer is lost. B will ask again, much later.',
  },
  {
    when: { kind: 'send', node: 'B', type: 'ClientRequest', after: { ...death, after: unheard } },
    text: 'B asks again: the same command, with the same number.',
  },
];

const committing = { 'a-command-commits': holds } as const;

export const lesson: Lesson = {
  id: 'raft/snapshot',
  title: 'A follower too far behind',
  alsoCalled: ['log compaction', 'InstallSnapshot', 'log truncation', 'snapshotting'],
  theme: 'consensus',
  question: 'A server needs entry 4. The others have thrown it away. What do they send?',
  source: raftPaper('Section 7'),
  text: [
    prose`A log cannot grow for ever. So each server lets a *snapshot* stand for the oldest
      entries: the state that they have led to. But then a server that was away may need entries
      that no longer exist anywhere.`,
    prose`If the others can only send entries, that server never follows again, though it runs and
      answers. Nothing seems wrong until another one fails. Then two of three servers are up, and
      no command is carried out any more.`,
    prose`So the leader sends the snapshot. It may send it twice, when the answer takes long, and
      the second copy may come late. A server that throws its log away for *every* snapshot also
      throws away what it has acknowledged since. The leader counts on that, and does not send it
      again.`,
    prose`And the state is not all of it. The snapshot has to say whose commands were carried out,
      or a server that has it carries out a command again which the others remember. They have the
      same log then, and not the same state.`,
  ],
  advice: prose`If the follower receives a snapshot that describes a prefix of its log, then log
    entries covered by the snapshot are deleted but entries following the snapshot are still valid
    and must be retained.`,
  challenge: prose`Stay with *log only*, and let the servers keep longer logs. How long must they be
    for the cluster to survive? Would that always be enough?`,
  goal: {
    variant: 'log-only',
    by: { after: [20, 40] },
    keeps: ['still-answers'],
    why: prose`The entries that S3 needed were still there. No log is long enough for a server that
      stays away longer: that is why etcd keeps 5000 old entries, and sends snapshots all the
      same.`,
  },
  seed: 14,
  parameters: [
    {
      name: 'after',
      title: 'A snapshot stands for at least',
      unit: 'entries',
      least: 2,
      most: 40,
      usual: 4,
    },
  ],
  picture: {
    messages: ['ClientRequest', 'ClientReply', 'InstallSnapshot'],
    holds: [{ name: 'sum', part: 'raft', path: ['state'] }],
  },
  claims: [STILL_ANSWERS, COMMITTED_ENTRY_LOST, SAME_LOG_OTHER_STATE, A_COMMAND_COMMITS, ...SAFETY],
  variants: [
    {
      id: 'log-only',
      title: 'log only',
      ends: 'no more answers',
      expect: {
        ...safe,
        ...committing,
        'still-answers': breaks,
        'committed-entry-lost': holds,
        'same-log-other-state': holds,
      },
      story: [
        ...away,
        dead,
        {
          when: { kind: 'end', why: 'info', after: death },
          unless: { kind: 'end', why: 'ok', after: death },
          text: prose`A gives up. Two of three servers run, and since S1 died no command has been
            carried out.`,
        },
      ],
    },
    {
      id: 'takes-every-snapshot',
      title: 'takes every snapshot',
      ends: 'an entry is lost',
      expect: {
        'election-safety': holds,
        'leader-append-only': holds,
        'log-matching': holds,
        ...committing,
        'leader-completeness': sometimes(18),
        'state-machine-safety': sometimes(18),
        'committed-entry-lost': sometimes(18),
      },
      story: [
        ...away,
        installed,
        {
          when: { kind: 'fact', type: 'installed', node: 'S3', nth: 2 },
          unless: death,
          text: prose`Another snapshot arrives, and S3 throws its log away once more. Whenever such
            a snapshot is late, S3 loses what it has acknowledged since that was sent.`,
        },
        dead,
        {
          when: { violated: 'committed-entry-lost' },
          text: prose`The new leader lacks a command for which a client was told ok. S1 had it, and
            S3 had it for a while.`,
        },
        answered,
      ],
      otherwise: prose`No committed entry was lost this time: whatever S3 threw away, the next leader
        had.`,
    },
    {
      id: 'without-sessions',
      title: 'without the sessions',
      ends: 'one log, two states',
      expect: {
        ...safe,
        ...committing,
        'still-answers': holds,
        'committed-entry-lost': holds,
        'same-log-other-state': sometimes(29),
      },
      story: [
        ...away,
        installed,
        ...forgotten,
        dead,
        {
          when: { violated: 'same-log-other-state' },
          text: prose`The same entry leads to two states: one server carries B’s command out a
            second time, the other one remembers it.`,
        },
      ],
      otherwise: prose`All states are the same this time: B was answered, or no server that
        remembered it was left.`,
    },
    {
      id: 'state-and-sessions',
      title: 'state and sessions',
      ends: 'back in step',
      expect: {
        ...safe,
        ...committing,
        'still-answers': holds,
        'committed-entry-lost': holds,
        'same-log-other-state': holds,
      },
      story: [
        ...away,
        installed,
        ...forgotten,
        dead,
        answered,
        {
          when: { kind: 'fact', type: 'recalled', data: { request: 'B#1' } },
          text: prose`This server knows that B’s command was carried out: that is part of the
            snapshot, too. B gets the answer that was lost.`,
        },
      ],
    },
  ],
};
