/** Question: links between servers have broken while one of them is leader. What happens next? */
import { formatTimes } from '../../../../sim-core/base/text/format.ts';
import {
  timeFrom,
  findViolation,
  type RunHistory,
} from '../../../../sim-core/lesson/run-history.ts';
import { prose, type RateQuestion, type Question } from '../../../shared/vocabulary.ts';
import sampled from './outcomes.json' with { type: 'json' };

const BROKEN = { kind: 'partition' } as const;
const LEADS = { kind: 'fact', type: 'leads' } as const;

/** The remaining links, indexed by the parameter `left`. */
const REMAINING_LINKS = [
  'S1-S2, S2-S3 and S3-S4',
  'S1-S2, S2-S3, S3-S4 and S4-S1',
  'S2-S1, S2-S3 and S2-S4',
];

export const question: Question = {
  stop: { kind: 'timerFired', type: 'electionTimeout', after: BROKEN },

  ask: ({ parameters }) => ({
    text: prose`Only the links ${REMAINING_LINKS[parameters['left'] ?? 0] ?? ''} still work. Which
      server was the leader when the other links broke varies from run to run.`,
    choices: [
      { text: 'The leader stays and keeps committing', because: 'Enough servers hear from it.' },
      {
        text: 'The leader stays but cannot commit',
        because: 'Too few servers hear from it.',
        whyNot: 'A leader that hears from no majority steps down.',
      },
      {
        text: 'A new leader is elected and stays',
        because: 'The servers find one that reaches a majority.',
        whyNot: prose`The leader never steps down, and its neighbours vote for no one else, so no
          rival gets three votes.`,
      },
      {
        text: 'Elections keep coming, and no leader lasts',
        because: 'Some server never hears from the leader.',
        whyNot: prose`A leader with a majority cannot be deposed, because its followers ignore vote
          requests.`,
      },
    ],
  }),
  sampled,

  tell(run) {
    const leader = findLeaderAtBreak(run);
    const elected = run.all({ ...LEADS, after: BROKEN });
    const isStuck = findViolation(run, 'leads-for-ever-without-a-majority') !== null;
    const right = !isStable(run) ? 3 : isStuck ? 1 : elected.length > 0 ? 2 : 0;
    const stepDown = run.first({ kind: 'fact', type: 'resigns', after: BROKEN });
    const last = elected.at(-1)?.node ?? '';
    return {
      right,
      happened: [
        `${leader} stays leader, and all is well.`,
        `${leader} stays leader but cannot commit.`,
        `${last} is elected and stays leader.`,
        elected.length > 0
          ? `Leadership changes ${formatTimes(elected.length)} in ten seconds.`
          : 'Elections never end, and no candidate wins.',
      ][right]!,
      because: [
        prose`${leader} reaches two others, and they vote for no other server while they hear from
          ${leader}.`,
        prose`${leader} reaches only one other server. That server hears from ${leader} and so votes
          for no one else.`,
        prose`${leader} stepped down because no majority replied. ${last} reaches enough of the
          others.`,
        elected.length > 0
          ? prose`Whichever server leads, another server cannot hear the leader and starts a higher
            term. The leader must then step down.`
          : prose`No candidate gets three votes: a server does not vote for one whose log is behind
            its own.`,
      ][right]!,
      decides: stepDown,
      label: stepDown ? `${stepDown.node} steps down` : '',
      shows: elected[0] ?? null,
    };
  },

  often: (variant) => RATE_QUESTIONS[variant] ?? null,
  next: {
    ask: 'Which servers have crashed?',
    answer: 'None. Each is running and reaches at least one other server.',
  },
};

const RATE_QUESTIONS: Readonly<Record<string, RateQuestion>> = {
  'votes-refused': {
    ask: 'In how many of 100 runs is the leader unable to commit?',
    counts: [1],
    yes: 'had a leader that was stuck',
    no: 'had a leader with a majority',
  },
  'steps-down': {
    ask: 'In how many of 100 runs is a new leader needed?',
    counts: [2],
    yes: 'had a new leader',
    no: 'kept the old one',
  },
};

function findLeaderAtBreak(run: RunHistory): string {
  const broke = run.first(BROKEN);
  return (broke ? run.before(broke).last(LEADS)?.node : null) ?? '';
}

/** True if the same server has been leader for a while at the end of the run. */
function isStable(run: RunHistory): boolean {
  const changes = run.events.filter(({ kind, type }) => {
    return kind === 'fact' && (type === 'leads' || type === 'resigns');
  });
  const last = changes.at(-1) ?? null;
  return (
    last?.type === 'leads' && (timeFrom(last, run.events.at(-1) ?? null) ?? 0) > MIN_STABLE_TIME
  );
}

/** In microseconds. */
const MIN_STABLE_TIME = 2_000_000;
