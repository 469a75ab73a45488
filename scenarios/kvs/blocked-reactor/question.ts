/** How many answers will there be, of two services that ask each other? */
import { apart, type Played } from '../../../sim-core/run/played.ts';
import { prose, type Question } from '../../vocabulary.ts';

export const question: Question = {
  // Usually they ask so seldom that most runs go well.
  parameters: { think: 100 },
  stop: { kind: 'begin' },

  ask: () => ({
    text: prose`To answer A, the service \`jobs\` has to ask the service \`nodes\`. To answer B,
      \`nodes\` has to ask \`jobs\`. A and B ask twice each. How many of the four questions will
      be answered?`,
    choices: [
      { text: 'all four', because: 'Each service knows what it is asked.' },
      { text: 'one, two or three', because: 'Now and then they get in each other’s way.' },
      { text: 'none', because: 'Each waits for the other.' },
    ],
  }),

  tell(run) {
    const answers = run.all({ kind: 'end', why: 'ok' });
    const { first, second } = stuckIn(run);
    const isStuck = answers.length < 4;
    const [asker, other] = second?.node === 'rank1' ? ['jobs', 'nodes'] : ['nodes', 'jobs'];
    return {
      right: answers.length === 4 ? 0 : answers.length > 0 ? 1 : 2,
      happened: `${['None', 'One', 'Two', 'Three', 'All four'][answers.length] ?? ''} ${
        answers.length < 2 ? 'was' : 'were'
      } answered.`,
      because: isStuck
        ? prose`\`${asker ?? ''}\` asked ${apart(first, second)} after \`${other ?? ''}\`, whose
            question was still on its way. Now each waits for the other, and answers nothing.`
        : run.variant === 'blocking'
          ? 'Whenever one service waited, the other was free. That was luck.'
          : 'A service that waits for an answer goes on answering others.',
      decides: isStuck ? second : (answers.at(-1) ?? null),
      ...(isStuck ? { label: 'now each waits for the other' } : {}),
      shows: isStuck ? null : (answers.at(-1) ?? null),
      measure: closestIn(run),
    };
  },

  often: (variant) =>
    variant === 'blocking'
      ? {
          ask: 'In how many of 100 runs do the two get stuck?',
          counts: [1, 2],
          yes: 'got stuck',
          no: 'went well',
          by: { title: 'When one asked, from the arrival of the other’s question', unit: 'ms' },
        }
      : null,
  next: {
    ask: 'Which one message would have to come later, so that all four are answered?',
    answer: 'B’s first question. If it comes 10 ms later, `nodes` is free to answer `jobs`.',
    change: {
      do: 'delay',
      by: 10_000,
      from: 'B',
      to: 'rank2',
      type: 'nodes.drain',
      n: 0,
      copy: 0,
    },
  },
};

/** The last two questions between the services: in a run that got stuck, the two that did it. */
function stuckIn(run: Played) {
  const asked = run.all({ kind: 'fact', type: 'awaits' });
  return { first: asked.at(-2) ?? null, second: asked.at(-1) ?? null };
}

/** The closest they came: one's question, from the arrival of the other's before it. */
function closestIn(run: Played): number | null {
  const ways = [
    { asks: 'rank1', type: 'nodes.free', other: 'rank2', back: 'jobs.running' },
    { asks: 'rank2', type: 'jobs.running', other: 'rank1', back: 'nodes.free' },
  ];
  const gaps = ways.flatMap(({ asks, type, other, back }) => {
    const arrivals = run.all({ kind: 'deliver', node: other, peer: 'rank0', type });
    const answers = run.all({ kind: 'send', node: other, peer: 'rank0', type: back });
    return run.all({ kind: 'send', node: asks, peer: 'rank0', type }).flatMap((sent, place) => {
      const next = answers.find(({ index }) => index > sent.index);
      const arrival = arrivals[place];
      return next && arrival ? [next.at - arrival.at] : [];
    });
  });
  return gaps.length > 0 ? Math.min(...gaps) : null;
}
