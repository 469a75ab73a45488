/** Question: A buys at a price that it read earlier. Is that price still current? */
import { ms } from '../../../../sim-core/base/time.ts';
import { formatGap, getField, timeFrom } from '../../../../sim-core/lesson/run-history.ts';
import { drop, prose, type Question } from '../../../shared/vocabulary.ts';
import { firstArrival, arrivals } from '../arrivals.ts';
import sampled from './outcomes.json' with { type: 'json' };

export const question: Question = {
  stop: { kind: 'deliver', node: 'server' },

  ask: () => ({
    text: prose`The price starts at *501*, and B raises it four times. Every message takes a
      random time. A sends its first order.`,
    choices: [
      {
        text: 'The order is accepted at the current price',
        because: 'A has only just read the price.',
      },
      {
        text: 'The order is accepted at an outdated price',
        because: 'The price changes after A’s last read.',
        whyNot: 'The server compares the price and executes the order in one atomic step.',
        violates: 'acted-on-an-old-price',
      },
      {
        text: 'The order is rejected, because the price has changed',
        because: 'The server knows the current price.',
        whyNot: prose`An \`update\` carries no condition, so the server never compares A’s price
          with the current one.`,
      },
    ],
  }),
  order: [0, 2, 1],
  sampled,

  tell(run) {
    const order = firstArrival(run, 'A', 'update', 'compare_and_swap');
    const soFar = order ? run.before(order) : run;
    const read = arrivals(soFar, 'A', 'get').at(-1) ?? null;
    const change = arrivals(soFar, 'B', 'update').at(-1) ?? null;
    const isOld = (change?.index ?? 0) > (read?.index ?? 0);
    const isRejected = isOld && order?.type === 'compare_and_swap';
    const price = getField(change, 'content');
    const paid = parsePrice(getField(order, 'content'));
    const arrivalText = `${price} arrived ${formatGap(change, order)} before A’s order.`;
    return {
      right: isRejected ? 2 : isOld ? 1 : 0,
      happened: isRejected
        ? 'A’s first order was rejected.'
        : `A bought at *${paid}*, ${isOld ? 'an outdated' : 'the current'} price.`,
      because: isRejected
        ? `${arrivalText} The store compared the prices, rejected the order and returned the ` +
          'new price.'
        : isOld
          ? `${arrivalText} The store accepted the order, and A does not know about the change.`
          : 'No new price arrived between A’s last read and its order.',
      decides: isOld ? change : order,
      label: isOld ? `now the price is ${price}` : 'still the same price',
      shows: run.first({ kind: 'end', node: 'A', type: order?.type ?? '' }),
      measure: timeFrom(read, change),
    };
  },

  often: {
    ask: 'In how many of 100 runs has the price changed when A’s order arrives?',
    counts: [1, 2],
    yes: 'had a new price by then',
    no: 'still had the same price',
    by: { title: 'Arrival of the last change, relative to A’s last read', unit: 'ms' },
  },
  next: {
    ask: 'Which single message could you delay so that 502 is still the current price?',
    answer: 'B’s write of 503, by 20 ms. A’s order then arrives first.',
    change: { ...drop('B', 'server', 'update'), n: 1, do: 'delay', by: ms(20) },
  },
};

/** Extracts the price from an order such as `sold at 502`. */
function parsePrice(order: string): string {
  return order.split(' ').at(-1) ?? '';
}
