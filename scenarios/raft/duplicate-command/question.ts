/** Question: a client retries a command whose reply was lost. How often is it executed? */
import { prose, type Question } from '../../vocabulary.ts';

const OK = { status: 'OK' };
const COMMANDS = 6;

export const question: Question = {
  stop: { kind: 'begin', node: 'A' },

  ask: ({ parameters }) => ({
    text: prose`Client A has six commands. One in ${String(parameters['lost'])} of its messages is
      lost, so A retries each command until it gets a reply. How many commands will be executed?`,
    choices: [
      { text: 'six', because: 'A stops once it gets a reply.' },
      { text: 'more than six', because: 'Some are executed a second time.' },
      { text: 'fewer than six', because: 'Some are lost in transit.' },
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
        happened: 'More than six: one was executed twice.',
        because: isLost
          ? prose`The reply was lost, not the command. By the time A retried, the command had
            already been executed.`
          : 'A timed out before the reply arrived. It retried, and both copies were executed.',
        decides: isLost ? lost : again,
        label: isLost ? 'the reply is lost' : 'executed again',
        shows: again,
        measure,
      };
    }
    const done = run.all({ kind: 'end', node: 'A', why: 'ok' }).length;
    return {
      right: done === COMMANDS ? 0 : 2,
      happened:
        done === COMMANDS
          ? 'Six, each exactly once.'
          : `Fewer: A had received ${done} replies when the run ended.`,
      because: lost
        ? 'A reply was lost. A retried, and the server recognised the command by its sequence ' +
          'number.'
        : 'No reply was lost. A command that is lost before it reaches the leader does no harm.',
      decides: lost,
      ...(lost ? { label: 'the reply is lost' } : {}),
      shows: run.last({ kind: 'end', node: 'A' }),
      measure,
    };
  },

  often: {
    ask: 'In how many of 100 runs is a command executed twice?',
    counts: [1],
    yes: 'executed a command twice',
    no: 'executed each command once',
    by: { title: 'Number of ok replies lost', unit: 'times' },
  },
};
