/** Question: a client retries a command whose reply was lost. How often is it executed? */
import { prose, type Question } from '../../../shared/vocabulary.ts';
import sampled from './outcomes.json' with { type: 'json' };

const OK = { status: 'OK' };
const COMMANDS = 6;

export const question: Question = {
  stop: { kind: 'send', type: 'ClientReply', data: OK },

  ask: ({ parameters }) => ({
    text: prose`A sends six commands, one after the other. On average, one in
      ${String(parameters['lost'])} of the messages to or from A is lost.`,
    choices: [
      {
        text: 'Exactly six commands are executed',
        because: 'A stops retrying once it gets a reply.',
      },
      {
        text: 'More than six commands are executed',
        because: 'A retry looks like a new command.',
        violates: 'applied-twice',
      },
      {
        text: 'Fewer than six commands are executed',
        because: 'Some are lost in transit.',
        whyNot: 'A retries until it gets a reply, and a reply means that the command was executed.',
      },
    ],
  }),
  order: [1, 0, 2],
  sampled,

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
        happened: 'A command is executed twice.',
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
          ? 'Each of the six commands is executed once.'
          : `The run ends when A has only ${done} of its six replies.`,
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
