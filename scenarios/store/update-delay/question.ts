/** A buys at a price that it has seen. Is it still the price? */
import { ms } from '../../../sim-core/base/time.ts';
import { apart, saidIn, timeFrom } from '../../../sim-core/run/played.ts';
import { drop, prose, type Question } from '../../vocabulary.ts';
import { arrival, arrivals } from '../arrivals.ts';

export const question: Question = {
  stop: { kind: 'deliver', node: 'server' },

  ask: () => ({
    text: prose`A looks at the price now and then, and will buy at the one that it saw last.
      Meanwhile B changes it. Will A buy at the current price?`,
    choices: [
      { text: 'yes', because: 'It has only just looked.' },
      { text: 'no, and it is not told', because: 'The store cannot know what A has seen.' },
      { text: 'not at first: it is refused', because: 'The store checks every order.' },
    ],
  }),

  tell(run) {
    const order = arrival(run, 'A', 'update', 'compare_and_swap');
    const soFar = order ? run.before(order) : run;
    const look = arrivals(soFar, 'A', 'get').at(-1) ?? null;
    const change = arrivals(soFar, 'B', 'update').at(-1) ?? null;
    const isOld = (change?.index ?? 0) > (look?.index ?? 0);
    const isRefused = isOld && order?.type === 'compare_and_swap';
    const price = saidIn(change, 'content');
    const came = `${price} had come ${apart(change, order)} before A’s order.`;
    return {
      right: isRefused ? 2 : isOld ? 1 : 0,
      happened: isRefused
        ? 'Not at first: A was refused.'
        : `${isOld ? 'No' : 'Yes'}: A bought at *${priceIn(saidIn(order, 'content'))}*.`,
      because: isRefused
        ? `${came} The store compared, refused A, and told it the new price.`
        : isOld
          ? `${came} The store said ok, and A does not know.`
          : 'No new price came between A’s last look and its order.',
      decides: isOld ? change : order,
      label: isOld ? `now the price is ${price}` : 'still the same price',
      shows: run.first({ kind: 'end', node: 'A', type: order?.type ?? '' }),
      measure: timeFrom(look, change),
    };
  },

  often: {
    ask: 'In how many of 100 runs has the price changed when A’s order comes?',
    counts: [1, 2],
    yes: 'had another price by then',
    no: 'still had the same price',
    by: { title: 'When the last change came, from A’s last look', unit: 'ms' },
  },
  next: {
    ask: 'Which one message, moved, would make 502 the current price?',
    answer: 'B’s 503, 20 ms later. Then A’s order comes first.',
    change: { ...drop('B', 'server', 'update'), n: 1, do: 'delay', by: ms(20) },
  },
};

/** An order says `sold at 502`. */
function priceIn(order: string): string {
  return order.split(' ').at(-1) ?? '';
}
