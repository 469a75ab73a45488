/** Question: S3 has not heard from a leader for a while. Who leads once it contacts the others? */
import type { RunHistory } from '../../../sim-core/lesson/run-history.ts';
import { prose, type RateQuestion, type Question } from '../../vocabulary.ts';

const REMOVED = { kind: 'end', node: 'O' } as const;
const HEALED = { kind: 'heal' } as const;

export const question: Question = {
  stop: (run) =>
    run.first(HEALED) ??
    run.first({ kind: 'send', node: 'S3', type: 'PreVote', after: REMOVED }) ??
    run.first({ kind: 'send', node: 'S3', type: 'RequestVote', after: REMOVED }),

  ask(run) {
    const partitioned = run.first({ kind: 'partition' });
    return {
      text: partitioned
        ? prose`S3 was isolated for a while and is about to rejoin. S1 has led the others
          throughout. Who will be leader in half a second?`
        : prose`S3 does not know that it was removed from the cluster. It hears from no leader and
          starts an election. S1 leads the others. Who will be leader in half a second?`,
      choices: [
        { text: 'S1, undisturbed', because: 'The others have no reason to replace S1.' },
        { text: 'S3', because: 'It is the first to request votes.' },
        { text: 'S1 or S2, newly elected', because: 'S3 forces an election.' },
      ],
    };
  },

  tell(run) {
    const stop = run.first(HEALED) ?? run.first(REMOVED);
    const after = stop?.index ?? 0;
    const stepDown = run.all({ kind: 'fact', node: 'S1', type: 'resigns' })[0] ?? null;
    const next = run
      .all({ kind: 'fact', type: 'leads' })
      .find(({ index }) => index > Math.max(after, stepDown?.index ?? Infinity));
    const leader = next?.node ?? 'S1';
    const right = !stepDown ? 0 : leader === 'S3' ? 1 : 2;
    return {
      right,
      happened: stepDown ? `${leader}, newly elected.` : 'S1, undisturbed.',
      because: stepDown ? explainDeposed(run) : explainUndisturbed(run),
      decides: stepDown,
      label: stepDown ? 'S1 must step down' : '',
      shows: next ?? null,
    };
  },

  often: (variant) => RATE_QUESTIONS[variant] ?? null,
  next: {
    ask: 'What would S1 lose if it just ignored the higher term?',
    answer: 'S3, forever: a server never follows a leader whose term is lower than its own.',
  },
};

const NEXT_LEADER: RateQuestion = {
  ask: 'In how many of 100 runs is S3 the next leader?',
  counts: [1],
  yes: 'had S3 as the next leader',
  no: 'had another leader',
};

const RATE_QUESTIONS: Readonly<Record<string, RateQuestion>> = {
  plain: NEXT_LEADER,
  'votes-refused': NEXT_LEADER,
  'pre-vote-by-logs': {
    ask: 'In how many of 100 runs must S1 step down?',
    counts: [1, 2],
    yes: 'made S1 step down',
    no: 'kept S1 as leader',
  },
};

function explainDeposed(run: RunHistory): string {
  return run.variant === 'pre-vote-by-logs'
    ? prose`S3 sent its PreVote before it heard from S1. S3’s log was up to date, so the others said
      yes.`
    : prose`S3 started new terms while it had no leader. When S1 saw the latest term, it had to step
      down.`;
}

function explainUndisturbed(run: RunHistory): string {
  return run.variant === 'votes-refused'
    ? 'The others were hearing from S1, so they did not even adopt S3’s term.'
    : 'S3 starts no new term until enough servers say that it would win.';
}
