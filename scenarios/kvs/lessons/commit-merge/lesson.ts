/** Lesson: merged commits share one version, and an invalid commit can fail its whole batch. */
import { CONTRACT } from '../../protocol/claims/words/claim-words.ts';
import {
  BAD_COMMIT_REJECTED,
  NUMBER_GIVEN_TWICE,
  VALID_COMMIT_REJECTED,
} from '../../protocol/claims/words/merge-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../../shared/vocabulary.ts';
import { contractHolds, VERSION_HELD } from '../instance.ts';
import { IS_APPEND, IS_PUT, labelCommits } from '../labels.ts';
import { commits, SHARES_VERSION } from '../patterns.ts';

const secondCommit: Beat = {
  when: { kind: 'begin', type: 'commit', nth: 2 },
  text: '{node} sends the second commit, which has to wait if rank0 is still storing the first.',
  label: '{node} commits too',
};

const merged: Beat = {
  ...SHARES_VERSION,
  text: 'Several commits are waiting, and rank0 stores them together.',
  label: 'Waiting commits are merged',
};

const sharedVersion: Beat = {
  when: { violated: 'number-given-twice' },
  text: prose`{node} is the second client to get version {value.rootseq}, because rank0 merged the
    commits that were waiting at the same time.`,
  label: 'Two clients, one position',
  looksBeyond: true,
};

const allHold = {
  ...contractHolds,
  'number-given-twice': holds,
  'refused-for-another': holds,
  'bad-commit-refused': holds,
};

export const lesson: Lesson = {
  id: 'kvs/commit-merge',
  title: 'A position in the queue',
  concept: 'Group commit',
  alsoCalled: [
    'Many commits, one version',
    'group commit',
    'batching',
    'sequence number',
    'A place in the queue',
  ],
  theme: 'conflicts',
  level: 'intermediate',
  setting: prose`rank0 is a key-value store that numbers its versions, and acks each commit with
    the number of the version that contains it. A, B, C and D each commit a different key, and X
    sends an invalid commit.`,
  explanation: prose`Under load, a store saves work by writing all waiting commits as one batch. A
    version number then identifies the batch and not the commit, so it cannot serve as a unique
    ticket.`,
  reading: {
    title: 'MariaDB, Group Commit for the Binary Log',
    url: 'https://mariadb.com/kb/en/group-commit-for-the-binary-log',
  },
  fix: {
    variant: 'no-merge',
    text: prose`The clients now ask rank0 not to merge their commits, so each gets a version of
      its own, at the cost of one write each. A design that keeps batching appends each name to
      one key and counts the names before it.`,
  },
  question:
    'Each commit returns a version number. Can a client use that number as its position in a queue?',
  source: { document: 'flux-kvs(1)', where: 'Consistency' },
  text: [
    prose`Clients line up. Each writes its name into the directory \`queue\` and uses the resulting
      version number as its position. This looks like a free counter, and it usually works.`,
    prose`But a version is not a commit. When several commits are waiting, rank 0, the broker that
      creates all versions, *merges* them into one new root, one event to all ranks and one version
      number. Merging saves most of the work under load, but two clients get the same position. If
      both write the same key, a watcher may see only the last value.`,
    prose`Client X sends an invalid commit, which appends to a directory. A merged batch that
      contains this commit fails as a whole. Flux’s rank 0 then retries each commit separately and
      rejects only X’s. The variant *group commit, all or none* shows what would happen without the
      retry.`,
  ],
  footnote: prose`The variant *group commit, all or none*, which merges without the retry, never
    existed in Flux. The \`fence\`, with which several clients deliberately made one commit, was
    removed in 2025. Hypothesis, from reading \`kvs.c\`: at any rank other than 0, even an unmerged
    commit returns the version before its own. A client at rank 0 and one at rank 2 can therefore
    get the same number.`,
  advice: prose`Versions do not count commits. If you need a position in a queue, append your name
    to one key and read where your name is in the value.`,
  challenge: prose`Make storing take ten times as long. For the last client in the queue, which of
    the three variants gets better, and which gets worse?`,
  goal: null,
  seed: 4,
  parameters: [
    { name: 'think', title: 'Clients commit within', unit: 'ms', least: 0, most: 500, usual: 30 },
    { name: 'busy', title: 'Storing takes up to', unit: 'ms', least: 0, most: 100, usual: 10 },
  ],
  picture: {
    lanes: { rank0: 'store' },
    holds: [VERSION_HELD],
    labels: {
      messages: {
        ...labelCommits([`${IS_PUT}commit {key}`, `${IS_PUT}{key}`, `${IS_APPEND}invalid commit`]),
        'kvs.commit response': [
          'error {error}',
          '{error}',
          'ack: version {rootseq}',
          'ack v{rootseq}',
        ],
      },
      operations: {
        commit: [
          '{outcome=ok}join queue → position {result.rootseq}',
          '{outcome=ok}position {result.rootseq}',
          '{outcome=fail}rejected: {error}',
          '{outcome=fail}rejected',
        ],
      },
    },
  },
  claims: [VALID_COMMIT_REJECTED, NUMBER_GIVEN_TWICE, BAD_COMMIT_REJECTED, ...CONTRACT],
  variants: [
    {
      id: 'merge',
      title: 'group commit',
      kind: 'buggy',
      rule: prose`Commits that arrive while rank0 is busy are stored together as one version; if
        such a batch fails, rank0 retries each of its commits alone.`,
      ends: 'shared version',
      expect: { ...allHold, 'number-given-twice': sometimes(22) },
      story: [
        secondCommit,
        merged,
        sharedVersion,
        {
          when: { kind: 'end', node: 'X', type: 'commit', why: 'fail' },
          text: prose`X’s invalid append to a directory gets the error \`EISDIR\`, and no other
            commit fails because of it.`,
          label: 'X’s commit is invalid',
          looksBeyond: true,
        },
      ],
      otherwise: 'No two valid commits were merged this time, so each client has its own number.',
    },
    {
      id: 'all-or-none',
      title: 'group commit, all or none',
      kind: 'buggy',
      rule: prose`Commits that arrive while rank0 is busy are stored together as one version; one
        invalid commit fails its whole batch, with no retry.`,
      ends: 'valid commit rejected',
      expect: {
        ...allHold,
        'number-given-twice': sometimes(21),
        'refused-for-another': sometimes(26),
      },
      story: [
        secondCommit,
        merged,
        sharedVersion,
        {
          when: { violated: 'refused-for-another' },
          text: prose`{node} gets \`EISDIR\` although its commit was valid, because it was merged
            with X’s commit.`,
          label: 'Valid, but fails with X’s',
        },
      ],
      otherwise: prose`Each client has its own number this time, and only X was rejected.`,
    },
    {
      id: 'no-merge',
      title: 'no batching',
      kind: 'fixed',
      rule: 'rank0 stores each commit as a version of its own, even if others are waiting.',
      ends: 'distinct versions',
      expect: allHold,
      story: [
        secondCommit,
        {
          when: { ...commits(), nth: 3 },
          text: prose`The third valid commit is stored alone, like every other, whatever else is
            waiting.`,
          label: 'Each commit is stored alone',
        },

        {
          when: { kind: 'end', type: 'commit', why: 'ok', nth: 4 },
          text: prose`The four clients get four different numbers, but each commit needs a write of
            its own, so they may wait longer.`,
          label: 'Four commits, four versions',
          looksBeyond: true,
        },
      ],
    },
  ],
};
