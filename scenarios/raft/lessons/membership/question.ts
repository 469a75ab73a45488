/**
 * Question: two leaders on opposite sides of a partition remove each other. Which side can commit?
 */
import type { RunHistory } from '../../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import sampled from './outcomes.json' with { type: 'json' };

const SECOND_PARTITION = { kind: 'partition', nth: 2 } as const;

const NEITHER = 0;
const BOTH = 1;
const S1_AND_S4 = 2;
const S2_AND_S3 = 3;

export const question: Question = {
  stop: { kind: 'deliver', node: 'S2', type: 'RemoveServer' },

  ask: () => ({
    text: prose`S1, cut off, logged S2’s removal. The others elected S2, which is now asked to
      remove S1. A new partition separates S1 and S4 from S2 and S3; S4 may or may not have an entry
      from S2’s term.`,
    choices: [
      {
        text: 'Neither side commits writes',
        because: 'Two of four are not a majority.',
        whyNot: 'S2 removes S1 at once, and then S2 and S3 are two of its three members.',
      },
      {
        text: 'Both sides commit writes',
        because: 'Each side excludes one server.',
        whyNot: prose`S2 makes its change only once S4 has an entry of its term, and then S4 will
          not vote for S1.`,
        violates: 'committed-on-both-sides',
      },
      {
        text: 'Only S1 and S4 commit writes',
        because: 'S1 made its change first.',
        whyNot: prose`S2 is leader and removes S1 at once, so S2 and S3 can always commit as two of
          three.`,
      },
      { text: 'Only S2 and S3 commit writes', because: 'S2 is the latest leader.' },
    ],
  }),
  order: [0, 2, 3, 1],
  sampled,

  tell(run) {
    const healed = run.first({ kind: 'heal', nth: 2 });
    const soFar = healed ? run.before(healed) : run;
    const [a, b] = ['A', 'B'].map((node) => {
      return soFar.first({ kind: 'end', node, why: 'ok', after: SECOND_PARTITION });
    });
    const right = a && b ? BOTH : a ? S1_AND_S4 : b ? S2_AND_S3 : NEITHER;
    const vote = soFar.first({
      kind: 'send',
      node: 'S4',
      peer: 'S1',
      type: 'RequestVoteReply',
      after: SECOND_PARTITION,
    });
    const isGranted = (vote?.data as { readonly voteGranted?: boolean } | null)?.voteGranted;
    return {
      right,
      happened: [
        'No write commits during the partition.',
        'Writes commit on both sides of the partition.',
        'S1 and S4 commit writes, and the other side does not.',
        'S2 and S3 commit writes, and the other side does not.',
      ][right]!,
      because: explainOutcome(run, right),
      decides: vote,
      label: isGranted ? 'S4 votes for S1' : 'S4 does not vote for S1',
      shows: right === BOTH && a!.index < b!.index ? b! : (a ?? b ?? healed),
    };
  },

  often: (variant) =>
    variant === 'joint-consensus'
      ? null
      : {
          ask: 'In how many of 100 runs can both sides commit writes?',
          counts: [BOTH],
          yes: 'had two majorities',
          no: 'had at most one',
        },
  next: {
    ask: 'Could both sides also commit in a cluster of five?',
    answer: prose`No. Removing one server leaves four, and a majority of four is three. Two groups
      of three among five servers always overlap.`,
  },
};

function explainOutcome({ variant }: RunHistory, right: number): string {
  if (variant === 'joint-consensus') {
    return (
      'Until its change completes, each side needs three of the old four servers. Each has only ' +
      'two.'
    );
  }
  if (right === BOTH) {
    return (
      'Each side has two of the three servers in its own configuration. The two majorities are ' +
      'disjoint.'
    );
  }
  if (right === S1_AND_S4) {
    return prose`S1 had already made its change and needs two of three. S2 must first commit an
      entry of its own term on three of four.`;
  }
  const heard = 'S4 heard from S2 before the partition shifted and did not vote for S1.';
  if (right === S2_AND_S3) return heard;
  return `${heard} And S2 does not yet have an entry of its own term on three of four servers.`;
}
