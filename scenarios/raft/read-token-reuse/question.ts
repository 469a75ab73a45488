/** A read waits at a leader that leads no more. What is its client told when the wall falls? */
import { saidIn, type Played } from '../../../sim-core/run/played.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import { prose, type Question } from '../../vocabulary.ts';

const FALLS = { kind: 'heal' } as const;
const WRITTEN = { kind: 'end', node: 'C', why: 'ok', nth: 2 } as const;

const BY_NAME = 'named-by-the-caller';
const NAMED = 'S1 knows reads by name, and an old yes to A’s is on its way.';
const NUMBERED = 'S1 asks them whether it still leads, in a new round.';

export const question: Question = {
  stop: (run) => {
    const falls = run.first(FALLS);
    const soFar = falls ? run.before(falls) : run;
    return soFar.first({ kind: 'begin', node: 'B', after: WRITTEN }) ? falls : null;
  },

  ask: ({ variant }) => ({
    text: prose`B reads *x* at S1. The others have another leader, and C has changed *x* from 1
      to 2. ${variant === BY_NAME ? NAMED : NUMBERED} The wall falls: what is B told?`,
    choices: [
      { text: 'to ask another server', because: 'S1 hears that it leads no more.' },
      { text: 'that it is 1', because: 'An answer confirms that S1 leads.' },
      { text: 'that it is 2', because: 'S1 catches up before it answers.' },
    ],
  }),

  tell(run) {
    const told = run.first({ kind: 'deliver', node: 'B', type: 'ClientReply', after: FALLS });
    const answer = run.first({ kind: 'send', node: 'S1', peer: 'B', type: 'ClientReply' });
    const cause = answer ? causeOf(answer, run) : null;
    const value = saidIn(told, 'response');
    const right = value === '' ? 0 : value === '1' ? 1 : 2;
    return {
      right,
      happened: ['To ask another server.', 'That it is 1.', 'That it is 2.'][right]!,
      because:
        right === 1
          ? prose`${cause?.peer ?? ''} had confirmed A’s first request, long ago. That came now, and
            counted for A’s second one, and for all that had waited for longer.`
          : prose`S1 heard of a later term before anything confirmed B’s read.`,
      decides: cause,
      label: right === 1 ? 'an old answer' : 'a later term',
      shows: told,
    };
  },

  often: (variant) =>
    variant === BY_NAME
      ? {
          ask: 'In how many of 100 runs is B told the old value?',
          counts: [1],
          yes: 'told B the old value',
          no: 'did not',
        }
      : null,
};

/** The message that S1 was handling when it sent this. */
function causeOf(answer: TraceEvent, run: Played): TraceEvent | null {
  return run.before(answer).last({ kind: 'deliver', node: 'S1' });
}
