/**
 * Question: two leaders on opposite sides of a partition remove each other. Which side can commit?
 */
import type { RunHistory } from '../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../vocabulary.ts';

const SECOND_PARTITION = { kind: 'partition', nth: 2 } as const;

const NEITHER = 0;
const BOTH = 1;
const S1_AND_S4 = 2;
const S2_AND_S3 = 3;

export const question: Question = {
  stop: { kind: 'deliver', node: 'S2', type: 'RemoveServer' },

  ask: () => ({
    text: prose`In a cluster of four, S1 is removing S2, and S2 is asked to remove S1. A partition
      separates S1 and S4 from S2 and S3. Which side can still commit writes?`,
    choices: [
      { text: 'neither side', because: 'Two of four are not a majority.' },
      { text: 'both sides', because: 'Each excludes one server.' },
      { text: 'S1 and S4', because: 'S1 was the first leader.' },
      { text: 'S2 and S3', because: 'S2 is the latest leader.' },
    ],
  }),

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
      happened: ['Neither side.', 'Both sides.', 'S1 and S4.', 'S2 and S3.'][right]!,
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
