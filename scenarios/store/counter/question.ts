/** Ten, one more, and one more: is that twelve? */
import { ms } from '../../../sim-core/base/time.ts';
import { beforeOrAfter, saidIn, timeFrom } from '../../../sim-core/run/played.ts';
import { drop, prose, type Question } from '../../vocabulary.ts';
import { arrival, otherOf } from '../arrivals.ts';

const WRITES = ['update', 'get_update', 'compare_and_swap'];

export const question: Question = {
  stop: { kind: 'deliver', node: 'server' },

  ask: () => ({
    text: 'The counter holds 10, and A and B each add one. What will it hold in the end?',
    choices: [
      { text: '*12*', because: 'Ten, one more, and one more.' },
      { text: '*11*', because: 'Both may start from 10.' },
      { text: '*10*', because: 'Two changes at once undo each other.' },
    ],
  }),

  tell(run) {
    const write = run.first({ kind: 'fact', type: 'committed' });
    const writer = arrival(run, 'A', ...WRITES)?.at === write?.at ? 'A' : 'B';
    const later = otherOf(writer);
    const look = arrival(run, later, 'get');
    const looked = beforeOrAfter(look, write);
    const last = run.last({ kind: 'fact', type: 'committed' });
    const refused = run.first({ kind: 'end', node: later, why: 'fail' });
    const right = ['12', '11', '10'].indexOf(saidIn(last, 'value'));
    const told = run.first({ kind: 'fact', type: 'noticed' })
      ? 'The answer said that it had replaced 11, and not 10.'
      : 'Each call was atomic, but not the two together.';
    const both = prose`${later} had read the counter ${looked} ${writer}’s 11 arrived, and
      wrote 11 as well. ${told}`;
    const refusal = prose`${later} had also read 10, and its 11 was refused. So it added its one
      to the 11 that was there.`;
    const inTurn = `${later} read the counter ${looked} ${writer}’s 11 had arrived.`;
    return {
      right,
      happened: right === 0 ? 'It holds *12*.' : 'It holds *11*: one of the two is missing.',
      because: right > 0 ? both : refused ? refusal : inTurn,
      decides: refused ?? look,
      label: refused ? `${later} is refused` : `${looked} the other’s 11`,
      shows: last,
      measure: timeFrom(write, look),
    };
  },

  often: {
    ask: 'In how many of 100 runs does the counter end at 11?',
    counts: [1],
    yes: 'ended at 11',
    no: 'ended at 12',
    by: { title: 'When the second `get` reached the server, from the first write', unit: 'ms' },
  },
  next: {
    ask: 'Which one message, moved, would make it 12?',
    answer: 'A’s `get`, 10 ms later. Then it finds B’s 11.',
    change: { ...drop('A', 'server', 'get'), do: 'delay', by: ms(10) },
  },
};
