/** A leader is about to restart. What does that mean for its client? */
import { apart, earlierOf, violationIn, type Played } from '../../../sim-core/run/played.ts';
import { prose, type Question } from '../../vocabulary.ts';

export const question: Question = {
  stop: updateOf,

  ask: ({ parameters }) => ({
    text: prose`S1 leads, and has to restart for an update. That takes ${String(parameters['down'])}
      ms. For how long will no command be carried out?`,
    choices: [
      { text: 'hardly at all', because: 'Another server takes over.' },
      { text: 'until the others miss S1', because: 'Only then do they elect a leader.' },
      { text: 'until S1 is back', because: 'S1 is the leader.' },
    ],
  }),

  tell(run) {
    const stops = run.first({ kind: 'crash', node: 'S1' });
    const leads = run.first({
      kind: 'fact',
      type: 'leads',
      after: { kind: 'fact', type: 'leads' },
    });
    const next = leads?.node ?? '';
    const isLong = violationIn(run, 'no-leader-for-long') !== null;
    const told = run.first({ kind: 'send', type: 'TimeoutNow' });
    const missed = run.first({ kind: 'fact', type: 'stands', after: { kind: 'crash' } });
    return {
      right: !isLong ? 0 : next === 'S1' ? 2 : 1,
      happened: isLong
        ? `Until ${next} was elected, ${apart(stops, leads)} later.`
        : `Hardly at all: ${next} took over.`,
      because: isLong
        ? prose`The others were not told that S1 was gone. They waited for an election time-out, as
          they do for a leader that is only slow.`
        : prose`S1 told ${next} to stand for election. So ${next} did not wait for a time-out, and
          led ${apart(told, leads)} later.`,
      decides: told ?? missed,
      label: told ? `S1 tells ${next} to stand` : `S1 is missed, after ${apart(stops, missed)}`,
      shows: leads,
    };
  },
};

/** The operator begins with the update: by asking S1 to hand over, or by stopping it. */
function updateOf(run: Played) {
  return earlierOf(run.first({ kind: 'crash' }), run.first({ kind: 'begin', node: 'Operator' }));
}
