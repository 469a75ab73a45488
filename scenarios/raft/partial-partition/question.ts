/** Connections between servers have broken, and one of them leads. How does it go on? */
import { timeFrom, violationIn, type Played } from '../../../sim-core/run/played.ts';
import { prose, type HowOften, type Question } from '../../vocabulary.ts';

const BROKEN = { kind: 'partition' } as const;
const LEADS = { kind: 'fact', type: 'leads' } as const;

/** By the parameter `left`. */
const LEFT = [
  'S1 to S2, S2 to S3, and S3 to S4',
  'S1 to S2, S2 to S3, S3 to S4, and S4 to S1',
  'those of S2 with each of the others',
];

export const question: Question = {
  stop: { kind: 'timerFired', type: 'electionTimeout', after: BROKEN },

  ask(run) {
    const leader = run.last(LEADS)?.node ?? '';
    return {
      text: prose`Some connections between the servers have broken. Left are
        ${LEFT[run.parameters['left'] ?? 0] ?? ''}. ${leader} leads. What will happen?`,
      choices: [
        { text: `${leader} leads on, and all is well`, because: 'Enough of them hear it.' },
        { text: `${leader} leads on, and can commit nothing`, because: 'Too few of them hear it.' },
        { text: 'There is a new leader, and then peace', because: 'They find one that fits.' },
        { text: 'There are elections without end', because: 'Some server never hears the leader.' },
      ],
    };
  },

  tell(run) {
    const leader = leaderAtBreak(run);
    const elected = run.all({ ...LEADS, after: BROKEN });
    const isStuck = violationIn(run, 'leads-for-ever-without-a-majority') !== null;
    const right = !isQuiet(run) ? 3 : isStuck ? 1 : elected.length > 0 ? 2 : 0;
    const resigns = run.first({ kind: 'fact', type: 'resigns', after: BROKEN });
    const last = elected.at(-1)?.node ?? '';
    return {
      right,
      happened: [
        `${leader} leads on, and all is well.`,
        `${leader} leads on, and can commit nothing.`,
        `${last} leads, and then there is peace.`,
        elected.length > 0
          ? `${elected.length} new leaders in ten seconds.`
          : 'Elections without end, and no leader.',
      ][right]!,
      because: [
        prose`${leader} reaches two others, and they vote for no other server as long as they hear
          it.`,
        prose`${leader} reaches only one other server. That one hears it, and so it votes for no
          other.`,
        prose`${leader} stepped down, because no majority answered it. ${last} reaches enough of the
          others.`,
        elected.length > 0
          ? prose`Whichever server leads, another one does not hear it, and begins a later term.
            Then the leader has to resign.`
          : prose`None gets three votes: a server does not vote for one whose log is behind its
            own.`,
      ][right]!,
      decides: resigns,
      label: resigns ? `${resigns.node} resigns` : '',
      shows: elected[0] ?? null,
    };
  },

  often: (variant) => OFTEN[variant] ?? null,
  next: {
    ask: 'Which servers have crashed?',
    answer: 'None. Each of them runs, and reaches at least one of the others.',
  },
};

const OFTEN: Readonly<Record<string, HowOften>> = {
  'votes-refused': {
    ask: 'In how many of 100 runs can the leader commit nothing?',
    counts: [1],
    yes: 'had a leader that was stuck',
    no: 'had a leader with a majority',
  },
  'steps-down': {
    ask: 'In how many of 100 runs does it take a new leader?',
    counts: [2],
    yes: 'had a new leader',
    no: 'kept the old one',
  },
};

function leaderAtBreak(run: Played): string {
  const broke = run.first(BROKEN);
  return (broke ? run.before(broke).last(LEADS)?.node : null) ?? '';
}

/** At the end one server has led for a while, and no election has changed that. */
function isQuiet(run: Played): boolean {
  const changes = run.events.filter(({ kind, type }) => {
    return kind === 'fact' && (type === 'leads' || type === 'resigns');
  });
  const last = changes.at(-1) ?? null;
  return last?.type === 'leads' && (timeFrom(last, run.events.at(-1) ?? null) ?? 0) > A_WHILE;
}

/** In microseconds. */
const A_WHILE = 2_000_000;
