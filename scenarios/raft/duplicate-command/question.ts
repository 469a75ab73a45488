/** A command whose answer was lost is sent again. How often is it carried out? */
import { prose, type Question } from '../../vocabulary.ts';

const OK = { status: 'OK' };
const COMMANDS = 6;

export const question: Question = {
  stop: { kind: 'begin', node: 'A' },

  ask: ({ parameters }) => ({
    text: prose`A has six commands. Of its messages one in ${String(parameters['lost'])} is lost,
      so it repeats each command until it is answered. How many will be carried out?`,
    choices: [
      { text: 'six', because: 'A stops when it is answered.' },
      { text: 'more than six', because: 'Some are carried out a second time.' },
      { text: 'fewer than six', because: 'Some are lost on the way.' },
    ],
  }),

  tell(run) {
    const claim = run.verdicts.find((verdict) => verdict.claim === 'applied-twice');
    const again =
      claim?.outcome === 'violated' ? run.events[claim.witness.at(-1) ?? -1] : undefined;
    const lost = run.first({ kind: 'lose', type: 'ClientReply', data: OK });
    const measure = run.all({ kind: 'lose', type: 'ClientReply', data: OK }).length;
    if (again) {
      const isLost = lost !== null && lost.index < again.index;
      return {
        right: 1,
        happened: 'More than six: one was carried out twice.',
        because: isLost
          ? prose`The answer was lost, and not the command. When A asked again, the command had
            already been carried out.`
          : 'A did not wait long enough for the answer. It asked again, and both were carried out.',
        decides: isLost ? lost : again,
        label: isLost ? 'the answer is lost' : 'carried out again',
        shows: again,
        measure,
      };
    }
    const done = run.all({ kind: 'end', node: 'A', why: 'ok' }).length;
    return {
      right: done === COMMANDS ? 0 : 2,
      happened:
        done === COMMANDS
          ? 'Six, each of them once.'
          : `Fewer: A has had ${done} answers when the run ends.`,
      because: lost
        ? 'An answer was lost. A asked again, and the server knew the command by its number.'
        : 'No answer was lost. A command that is lost on the way to the leader does no harm.',
      decides: lost,
      ...(lost ? { label: 'the answer is lost' } : {}),
      shows: run.last({ kind: 'end', node: 'A' }),
      measure,
    };
  },

  often: {
    ask: 'In how many of 100 runs is a command carried out twice?',
    counts: [1],
    yes: 'carried a command out twice',
    no: 'carried each command out once',
    by: { title: 'How many answers with ok were lost', unit: 'times' },
  },
};
