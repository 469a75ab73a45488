/** Question: S3 has not heard from a leader for a while. Who leads once it contacts the others? */
import type { RunHistory } from '../../../../sim-core/lesson/run-history.ts';
import { prose, type RateQuestion, type Question } from '../../../shared/vocabulary.ts';
import sampled from './outcomes.json' with { type: 'json' };

const REMOVED = { kind: 'end', node: 'O' } as const;
const HEALED = { kind: 'heal' } as const;

/** Values of the parameter `story` in which S3 lacks an entry. */
const BEHIND_STORIES: ReadonlySet<number> = new Set([1, 3]);

export const question: Question = {
  stop: (run) =>
    run.first(HEALED) ??
    run.first({ kind: 'send', node: 'S3', type: 'PreVote', after: REMOVED }) ??
    run.first({ kind: 'send', node: 'S3', type: 'RequestVote', after: REMOVED }),

  ask: (run) => ({
    text: describeSituation(run),
    choices: [
      {
        text: 'S1 stays leader, undisturbed',
        because: 'The others have no reason to replace S1.',
        whyNot: prose`S3 raised its term while it was isolated, and S1 must step down when it sees
          that term.`,
      },
      {
        text: 'S1 steps down, and S3 is elected',
        because: 'S3 is already asking for votes.',
        violates: 'healthy-leader-deposed',
      },
      {
        text: 'S1 steps down, and S1 or S2 is elected',
        because: 'S3 forces an election that anyone may win.',
        violates: 'healthy-leader-deposed',
      },
    ],
  }),
  sampled,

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
      happened: stepDown
        ? `S1 has to step down, and ${leader} wins the next election.`
        : 'S1 remains leader throughout.',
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

function describeSituation(run: RunHistory): string {
  const start = run.first({ kind: 'partition' })
    ? 'S3 has been isolated and is about to rejoin, while S1 has led S2 throughout.'
    : 'Operator O has removed S3, which now times out. S1 still leads the others.';
  const isBehind = BEHIND_STORIES.has(run.parameters['story'] ?? 0);
  return `${start} S3’s log is ${isBehind ? 'behind theirs' : 'as up to date as theirs'}.`;
}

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
