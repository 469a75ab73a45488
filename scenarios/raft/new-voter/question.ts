/** A fourth server has just been added, and one of the first three dies. How long does A wait? */
import { apart, type Played } from '../../../sim-core/run/played.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import { prose, type Question } from '../../vocabulary.ts';

const DEATH = { kind: 'crash', node: 'S3' } as const;

export const question: Question = {
  // What is asked about has happened just now.
  stop: (run) => run.events[(run.first(DEATH)?.index ?? Infinity) + 1] ?? null,

  ask: () => ({
    text: prose`Three servers have got a fourth, S4, which has no entries yet. A writes something,
      and S3 dies: when is A’s write confirmed?`,
    choices: [
      { text: 'as fast as ever', because: 'Two of the old three are left.' },
      { text: 'when S4 has caught up', because: 'It has to help out.' },
      { text: 'when S3 is back', because: 'One of them is missing.' },
    ],
  }),

  tell(run) {
    const told = run.first({ kind: 'end', node: 'A', why: 'ok', after: DEATH });
    const request = told?.request ?? '';
    const asked = run.all({ kind: 'begin', node: 'A' }).find((one) => one.request === request);
    const committed = stated(run, 'applied', request)[0];
    const copied = stated(run, 'appended', request).find(({ node }) => node === 'S4');
    const isLate = (committed?.index ?? Infinity) > (copied?.index ?? Infinity);
    const right = told === null ? 2 : isLate ? 1 : 0;
    return {
      right,
      happened: told ? `After ${apart(asked ?? null, told)}.` : 'Not in this run.',
      because: isLate
        ? prose`S4 is one of four voters, and three are needed. S1 and S2 had to wait until S4 had
          the log.`
        : prose`S4 gets the log as a learner, and does not vote yet. S1 and S2 are two of three.`,
      decides: copied ?? null,
      label: 'S4 has it, too',
      shows: told,
    };
  },

  next: {
    ask: 'Would it be better to add S4 before one of the others is in trouble?',
    answer: prose`Yes. Until a new server has the log, it can only make things worse: it raises the
      number that a majority needs.`,
  },
};

/** What servers state of the entry that holds this request. */
function stated(run: Played, type: 'appended' | 'applied', request: string): readonly TraceEvent[] {
  return run.all({ kind: 'fact', type }).filter(({ data }) => {
    const { command } = data as unknown as { readonly command: Command | null };
    return command !== null && `${command.clientId}#${command.sequenceNum}` === request;
  });
}

interface Command {
  readonly clientId: string;
  readonly sequenceNum: number;
}
