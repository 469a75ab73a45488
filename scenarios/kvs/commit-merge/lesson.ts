/** Many commits, one version: a number for two, and one bad commit among good ones. */
import { CONTRACT } from '../../../sim-core/protocols/kvs/claim-words.ts';
import {
  BAD_COMMIT_REFUSED,
  NUMBER_GIVEN_TWICE,
  REFUSED_FOR_ANOTHER,
} from '../../../sim-core/protocols/kvs/merge-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';
import { kept, VERSION_HELD } from '../instance.ts';

const begun: Beat = {
  when: { kind: 'begin', type: 'commit', nth: 2 },
  text: prose`A second client commits. While rank 0 stores one commit, others have to wait.`,
};

const same: Beat = {
  when: { violated: 'number-given-twice' },
  text: prose`Two clients are told ok, and both are told the same number. Their commits were
    neighbours in the queue, so rank 0 made one version of them.`,
};

const fine = {
  ...kept,
  'number-given-twice': holds,
  'refused-for-another': holds,
  'bad-commit-refused': holds,
};

export const lesson: Lesson = {
  id: 'kvs/commit-merge',
  title: 'A place in the queue',
  alsoCalled: ['Many commits, one version', 'group commit', 'batching', 'sequence number'],
  theme: 'conflicts',
  question: 'Each commit is answered with a version. Can that be your place in a queue?',
  source: { document: 'flux-kvs(1)', where: 'Consistency' },
  text: [
    prose`Clients line up. Each writes its name into the directory \`queue\`, is told which version
      that made, and takes this number for its place. It looks like a counter that comes for free, and mostly it works.`,
    prose`But a version is not a commit. When several commits are waiting, rank 0 *merges* them: one
      new root, one event to all ranks, one number. That saves most of the work when many commit at once. But two clients have the same place. And if both write the same key, a watcher may be told of the last value only.`,
    prose`X asks for something impossible: it appends to a directory. A merged batch with X in it
      fails as a whole. As built, rank 0 then does each commit by itself, and only X is refused.
      “All or none” shows what would happen if it did not.`,
  ],
  footnote: prose`“All or none” never existed in Flux: it is what merging would be without the
    second try. A \`fence\`, with which several clients made one commit on purpose, was removed in
    2025. Hypothesis, from reading \`kvs.c\`: at any other rank than 0, even a commit that was never merged is answered with the version before its own. So a client at rank 0 and one at rank 2 can be told the same number.`,
  advice: prose`A version is not a count of commits. If you need a place in a queue, append your name to one key, and look where it stands.`,
  challenge: prose`Let storing take ten times as long. For the last one in the queue, which of the three
    variants gets better, and which gets worse?`,
  goal: null,
  seed: 4,
  parameters: [
    { name: 'think', title: 'Each commits within', unit: 'ms', least: 0, most: 500, usual: 30 },
    { name: 'busy', title: 'Storing takes up to', unit: 'ms', least: 0, most: 100, usual: 10 },
  ],
  picture: { holds: [VERSION_HELD] },
  claims: [REFUSED_FOR_ANOTHER, NUMBER_GIVEN_TWICE, BAD_COMMIT_REFUSED, ...CONTRACT],
  variants: [
    {
      id: 'merge',
      title: 'merged',
      ends: 'one number for two',
      expect: { ...fine, 'number-given-twice': sometimes(22) },
      story: [
        begun,
        same,
        {
          when: { kind: 'end', node: 'X', type: 'commit', why: 'fail' },
          text: prose`X is told \`EISDIR\`. If other commits were in one batch with it, they have lost some time, and nothing else: rank 0 has done each of them again, alone.`,
        },
      ],
      otherwise: 'No two good commits were merged this time: each client has a number of its own.',
    },
    {
      id: 'all-or-none',
      title: 'merged, all or none',
      ends: 'refused for another',
      expect: {
        ...fine,
        'number-given-twice': sometimes(21),
        'refused-for-another': sometimes(26),
      },
      story: [
        begun,
        same,
        {
          when: { violated: 'refused-for-another' },
          text: prose`This client is told \`EISDIR\`, though it did nothing wrong. Its commit was merged with the one of X.`,
        },
      ],
      otherwise: prose`Each client has a number of its own this time, and only X was refused.`,
    },
    {
      id: 'no-merge',
      title: 'each alone',
      ends: 'a number each',
      expect: fine,
      story: [
        begun,
        {
          when: { kind: 'end', type: 'commit', why: 'ok', nth: 4 },
          text: prose`With \`FLUX_KVS_NO_MERGE\` each commit takes a version, an event to all ranks, and a turn at rank 0. Four clients have four numbers: here, where all are connected to rank 0.`,
        },
      ],
    },
  ],
};
