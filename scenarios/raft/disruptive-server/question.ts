/** S3 has heard no leader for a while. Who leads once the others hear from it? */
import type { Played } from '../../../sim-core/run/played.ts';
import { prose, type HowOften, type Question } from '../../vocabulary.ts';

const REMOVED = { kind: 'end', node: 'O' } as const;
const BACK = { kind: 'heal' } as const;

export const question: Question = {
  stop: (run) =>
    run.first(BACK) ??
    run.first({ kind: 'send', node: 'S3', type: 'PreVote', after: REMOVED }) ??
    run.first({ kind: 'send', node: 'S3', type: 'RequestVote', after: REMOVED }),

  ask(run) {
    const wall = run.first({ kind: 'partition' });
    return {
      text: wall
        ? prose`S3 was cut off for a while, and is about to come back. S1 has led the others all the
          time. Who will lead them in half a second?`
        : prose`S3 was removed from the cluster, and does not know it. It hears no leader, and wants
          to be one. S1 leads the others. Who will lead them in half a second?`,
      choices: [
        { text: 'S1, undisturbed', because: 'The others are content with it.' },
        { text: 'S3', because: 'It is the first to ask for votes.' },
        { text: 'S1 or S2, newly elected', because: 'S3 forces an election.' },
      ],
    };
  },

  tell(run) {
    const stop = run.first(BACK) ?? run.first(REMOVED);
    const after = stop?.index ?? 0;
    const resigns = run.all({ kind: 'fact', node: 'S1', type: 'resigns' })[0] ?? null;
    const next = run
      .all({ kind: 'fact', type: 'leads' })
      .find(({ index }) => index > Math.max(after, resigns?.index ?? Infinity));
    const leader = next?.node ?? 'S1';
    const right = !resigns ? 0 : leader === 'S3' ? 1 : 2;
    return {
      right,
      happened: resigns ? `${leader}, newly elected.` : 'S1, undisturbed.',
      because: resigns ? whyDeposed(run) : whyNot(run),
      decides: resigns,
      label: resigns ? 'S1 has to resign' : '',
      shows: next ?? null,
    };
  },

  often: (variant) => OFTEN[variant] ?? null,
  next: {
    ask: 'What would S1 lose if it just ignored the later term?',
    answer: 'S3, for ever: a server never follows a leader whose term is older than its own.',
  },
};

const NEXT_LEADER: HowOften = {
  ask: 'In how many of 100 runs is S3 the next leader?',
  counts: [1],
  yes: 'had S3 as the next leader',
  no: 'had another leader',
};

const OFTEN: Readonly<Record<string, HowOften>> = {
  plain: NEXT_LEADER,
  'votes-refused': NEXT_LEADER,
  'pre-vote-by-logs': {
    ask: 'In how many of 100 runs does S1 have to resign?',
    counts: [1, 2],
    yes: 'had S1 resign',
    no: 'had S1 lead on',
  },
};

function whyDeposed(run: Played): string {
  return run.variant === 'pre-vote-by-logs'
    ? prose`S3 asked whether it would win before it heard from S1. Its log was up to date, so the
      others said yes.`
    : prose`S3 had begun new terms while it heard no leader. S1 heard of the latest one, and then it
      had to resign.`;
}

function whyNot(run: Played): string {
  return run.variant === 'votes-refused'
    ? 'The others heard S1, and so they did not even take S3’s term.'
    : 'S3 begins no new term before enough others say that it would win.';
}
