/** A's command comes a second time, after a long silence. How often does it count? */
import { apart, earlierOf, saidIn, timeFrom, type Played } from '../../../sim-core/run/played.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import { prose, type Question } from '../../vocabulary.ts';

const CARRIED_OUT = { kind: 'fact', type: 'executed', data: { request: 'A#1' } } as const;
const AGAIN = {
  ...({ kind: 'deliver', peer: 'A', type: 'ClientRequest' } as const),
  after: { kind: 'heal' },
} as const;

export const question: Question = {
  stop: AGAIN,

  ask(run) {
    const silent = apart(run.first(CARRIED_OUT), run.last({ kind: 'send', node: 'A' }));
    return {
      text: prose`*x* was 0, and A’s *add 1* has been carried out. A never got the answer, and asks
        again, ${silent} later. What will *x* be on the three servers?`,
      choices: [
        { text: '1 on all', because: 'The same command counts only once.' },
        { text: '2 on all', because: 'They have forgotten A.' },
        { text: '1 here, 2 there', because: 'Only some of them remember A.' },
      ],
    };
  },

  tell(run) {
    const values = ['S1', 'S2', 'S3'].map((node) => {
      return saidIn(run.last({ kind: 'fact', type: 'became', node }), 'state');
    });
    const [first = '', ...others] = values;
    const isSame = others.every((value) => value === first);
    const right = isSame ? (first === '1' ? 0 : 1) : 2;
    const isRefused = run.first({ kind: 'end', node: 'A', why: 'info' }) !== null;
    const isForgotten = right > 0 || isRefused;
    return {
      right,
      happened: isSame ? `${first} on all.` : `${values.join(', ')}: they differ.`,
      because: isForgotten
        ? whyForgotten(right)
        : prose`A was still remembered: while it was away, no
        other command came late enough to show that its session had run out.`,
      decides: judgedAgain(run),
      label: isForgotten ? 'A has been forgotten' : 'A is remembered',
      shows: run.last({ kind: 'fact', type: 'became' }),
      measure: timeFrom(run.first(CARRIED_OUT), lastBefore(run)),
    };
  },

  often: (variant) =>
    variant === 'by-the-log'
      ? null
      : {
          ask: 'In how many of 100 runs is A’s command carried out twice?',
          counts: [1, 2],
          yes: 'carried it out twice',
          no: 'carried it out once',
          by: { title: 'When B’s last command before that came, after A’s', unit: 'ms' },
        },
  next: {
    ask: 'Whose promise is broken?',
    answer: 'Raft’s: servers that carry out the same log are in the same state.',
  },
};

function whyForgotten(right: number): string {
  if (right === 2) {
    return prose`Each server went by its own clock. Some had forgotten A, and carried its command
      out again; for S3, which had restarted, A was there only a moment ago.`;
  }
  return right === 1
    ? 'All servers had forgotten A by the same entry, and all took it for a new client.'
    : 'All servers had forgotten A, and refused its command. A is told that its session expired.';
}

/** Where a server carries the command out again, recalls it, or A is told that it is refused. */
function judgedAgain(run: Played): TraceEvent | null {
  const about = { kind: 'fact', data: { request: 'A#1' }, after: AGAIN } as const;
  const [carried, recalled] = ['executed', 'recalled'].map((type) => run.first({ ...about, type }));
  const refused = run.first({ kind: 'end', node: 'A', why: 'info', after: AGAIN });
  return earlierOf(earlierOf(carried ?? null, recalled ?? null), refused);
}

/** What the leader carried out last before A was back: by that it knows how late it is. */
function lastBefore(run: Played): TraceEvent | null {
  const again = run.first(AGAIN);
  const others = { kind: 'fact', type: 'executed', node: 'S1', after: CARRIED_OUT } as const;
  return again && run.before(again).last(others);
}
