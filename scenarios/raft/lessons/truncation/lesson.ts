/** Log truncation: an overtaken message makes a server delete too much. */
import {
  A_COMMAND_COMMITS,
  COMMITTED_ENTRY_LOST,
  SAFETY,
} from '../../protocol/claims/claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../../shared/vocabulary.ts';
import { matchReplication } from '../patterns.ts';
import { citeStudentsGuide } from '../readings.ts';
import { raftPaper, safe } from '../safe.ts';

const crashed = { kind: 'crash' } as const;

const truncated = { kind: 'fact', type: 'truncated' } as const;
const secondLeader = { kind: 'fact', type: 'leads', nth: 2 } as const;

const acknowledged = { kind: 'end', node: 'A', why: 'ok', data: { value: 'c' } } as const;

const written: Beat = {
  when: acknowledged,
  text: 'A’s write of *c* has reached a majority, so it is committed and acknowledged.',
  label: 'c is committed',
  messages: matchReplication({ index: 4, term: 1 }, ['S2', 'S3']),
};

const elected: Beat = {
  when: { kind: 'fact', type: 'leads', after: crashed },
  text: 'The other two elect {node} in term {term}, so its log is now authoritative.',
  label: '{node} is the new leader',
};

const deletes: Beat = {
  when: truncated,
  unless: secondLeader,
  text: prose`A message repeats entries that {node} has, so {node} replaces its log from entry
    {index} on, and loses newer entries if the message is old.`,
  label: 'Repeated entries cut the log',
};

const deletesAgain: Beat = {
  when: { ...truncated, nth: 2 },
  unless: secondLeader,
  text: 'Another message repeats entries, and {node} deletes its log from entry {index} on.',
  label: '{node}’s log is cut',
};

const leaderCrashes: Beat = {
  when: crashed,
  text: '{node}, the first leader, crashes.',
  label: 'Leader crashes',
};

const lost: Beat = {
  when: { violated: 'committed-entry-lost' },
  text: prose`{node}, the leader of term {term}, lacks one of A’s acknowledged writes, because an
    old message made a follower delete the entry.`,
  label: 'New leader lacks a write',
  looksBeyond: true,
};

export const lesson: Lesson = {
  id: 'raft/truncation',
  title: 'An overtaken message',
  concept: 'Stale AppendEntries',
  alsoCalled: [
    'log truncation',
    'reordered messages',
    'outdated RPC',
    'A message that was overtaken',
  ],
  theme: 'consensus',
  level: 'intermediate',
  setting: prose`S1 to S3 are Raft servers, and A is a client that keeps writing. The network
    sometimes reorders messages.`,
  explanation: prose`A late message describes the leader’s log as it was, not as it is. A follower
    that treats the message as the end of the log deletes entries that it has already acknowledged.
    The leader still counts those copies, so a committed write can be lost.`,
  reading: citeStudentsGuide('The importance of details'),
  fix: {
    variant: 'on-conflict',
    text: prose`A follower now deletes entries only from the first one that conflicts with the
      message: same index, different term. A late message from the same leader conflicts with
      nothing, so it changes nothing.`,
  },
  question:
    'An old message reaches a follower whose log already has newer entries. What happens to those entries?',
  source: raftPaper('Figure 2: AppendEntries RPC'),
  text: [
    prose`An \`AppendEntries\` message carries new entries and names the entry that they follow. It
      is tempting to delete everything after the named entry and insert what the message carries.
      That works as long as messages arrive in order, because each message carries everything that
      was deleted, and more.`,
    prose`But a message can be late. A late message lacks the entries that were sent after it, so
      the server deletes those entries. The server had acknowledged them, and the leader relied on
      that acknowledgement when it acknowledged A’s write. Nor does the leader resend the entries,
      because it believes that the server has them.`,
    prose`If the leader crashes now, a server without these entries can be elected, and an
      acknowledged write is lost.`,
    prose`The paper says *if*: an entry and all that follow it are deleted only if it *conflicts*
      with an entry in the message (same index, different term). An old message from the same leader
      conflicts with nothing.`,
  ],
  advice: prose`If an existing entry conflicts with a new one (same index but different terms),
    delete the existing entry and all that follow it.`,
  challenge: prose`A late message causes one of A’s writes to be lost. Drop one of the leader’s
    messages so that no write is lost.`,
  goal: {
    variant: 'always',
    by: 'hand',
    edits: { kinds: ['drop'], most: 1, at: ['S1'] },
    keeps: ['committed-entry-lost'],
    why: prose`A message that never arrives does no harm here, because its entries come with the
      next one. The harm comes from a message that arrives late.`,
  },
  seed: 24,
  parameters: [
    {
      name: 'late',
      title: 'A late message takes up to',
      unit: 'ms',
      least: 20,
      most: 400,
      usual: 200,
    },
  ],
  picture: {
    logs: [
      { step: written, caption: 'c is on a majority' },
      { step: deletes, caption: 'Repeated entries cut a log' },
      { step: deletesAgain, caption: 'Another message cuts a log' },
      { step: elected, caption: 'The new leader has every committed entry' },
      { step: lost, caption: 'The new leader lacks a committed entry' },
    ],
    holds: [
      { name: 'last entry', part: 'raft', path: ['log', '-1', 'command', 'command', 'value'] },
    ],
  },
  claims: [COMMITTED_ENTRY_LOST, A_COMMAND_COMMITS, ...SAFETY],
  variants: [
    {
      id: 'always',
      title: 'unconditional truncation',
      kind: 'buggy',
      rule: prose`This Raft has one bug: when entries arrive, a follower cuts its log at the point
        where they start and then appends them, without checking for a conflict.`,
      ends: 'a write lost',
      expect: {
        ...safe,
        'leader-completeness': sometimes(28),
        'state-machine-safety': sometimes(24),
        'committed-entry-lost': sometimes(28),
        'a-command-commits': holds,
      },
      story: [written, deletes, deletesAgain, leaderCrashes, lost],
      otherwise:
        'No write was lost this time: the new leader had kept them all or received them again.',
    },
    {
      id: 'on-conflict',
      title: 'truncation on conflict only',
      kind: 'fixed',
      rule: prose`This is standard Raft: a follower cuts its log only where an incoming entry has
        the same index as its own but a different term.`,
      ends: 'safe',
      expect: { ...safe, 'committed-entry-lost': holds, 'a-command-commits': holds },
      story: [
        written,
        {
          when: {
            kind: 'deliver',
            node: 'S3',
            type: 'AppendEntries',
            data: { term: 1, prevLogIndex: 2 },
            after: acknowledged,
          },
          unless: crashed,
          text: prose`A message that starts at entry 3 reaches S3 after *c* is committed, but it
            conflicts with no entry, so S3 deletes nothing.`,
          label: 'Late message deletes nothing',
        },
        {
          when: crashed,
          text: prose`{node}, the first leader, crashes; its messages never conflict with its own
            entries, so no late message has deleted one of them.`,
          label: 'Leader crashes, logs intact',
          looksBeyond: true,
        },
        elected,
      ],
    },
  ],
};
