/** Question: how many requests complete when two services call each other? */
import { formatGap, type RunHistory } from '../../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import sampled from './outcomes.json' with { type: 'json' };

export const question: Question = {
  // With the default think time, calls are so rare that most runs succeed.
  parameters: { think: 100 },
  // Stops while only one client's request is under way.
  stop(run) {
    const second = run.first({ kind: 'begin', nth: 2 });
    const relayed = run.first({ kind: 'deliver', node: 'rank0', after: { kind: 'begin' } });
    return second && relayed && second.index < relayed.index ? second : relayed;
  },

  ask: () => ({
    text: prose`To serve A, \`jobs\` calls \`nodes\`. To serve B, \`nodes\` calls \`jobs\`. A and
      B each send two requests, one after the other, at random times.`,
    choices: [
      {
        text: 'All four requests succeed',
        because: 'Each service has the data that it is asked for.',
      },
      {
        text: 'Some requests succeed, and then both clients hang forever',
        because: 'The services block each other only later.',
      },
      {
        text: 'No request succeeds, and both clients hang forever',
        because: 'Each service waits for the other from the start.',
      },
      {
        text: 'The services stall for a while, and then return errors',
        because: 'A call that gets no reply fails in the end.',
        whyNot: 'There are no timeouts, so nothing ever ends a call except its reply.',
      },
    ],
  }),
  order: [0, 3, 1, 2],
  sampled,

  tell(run) {
    const responses = run.all({ kind: 'end', why: 'ok' });
    const { first, second } = findLastCalls(run);
    const isStuck = responses.length < 4;
    const [caller, other] = second?.node === 'rank1' ? ['jobs', 'nodes'] : ['nodes', 'jobs'];
    return {
      right: responses.length === 4 ? 0 : responses.length > 0 ? 1 : 2,
      happened: isStuck
        ? `The services deadlocked after ${responses.length} of the 4 requests had completed.`
        : 'All four requests completed.',
      because: isStuck
        ? prose`\`${caller ?? ''}\` made its call ${formatGap(first, second)} after
          \`${other ?? ''}\`, whose request was still in flight. Now each waits for the other and
          serves nothing.`
        : run.variant === 'blocking'
          ? 'By chance, whenever one service waited, the other was free.'
          : 'A service that is waiting for a response keeps serving other requests.',
      decides: isStuck ? second : (responses.at(-1) ?? null),
      ...(isStuck ? { label: 'now each waits for the other' } : {}),
      shows: isStuck ? null : (responses.at(-1) ?? null),
      measure: computeSmallestGap(run),
    };
  },

  often: (variant) =>
    variant === 'blocking'
      ? {
          ask: 'In how many of 100 runs do the services deadlock?',
          counts: [1, 2],
          yes: 'deadlocked',
          no: 'completed',
          by: {
            title: 'Time of one call, relative to the arrival of the other’s request',
            unit: 'ms',
          },
        }
      : null,
  next: {
    ask: 'Which single message must be delayed so that all four requests complete?',
    answer: 'B’s first request. If it arrives 10 ms later, `nodes` is free to respond to `jobs`.',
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

/**
 * Returns the last two calls between the services. In a deadlocked run, these caused the deadlock.
 */
function findLastCalls(run: RunHistory) {
  const waits = run.all({ kind: 'fact', type: 'awaits' });
  return { first: waits.at(-2) ?? null, second: waits.at(-1) ?? null };
}

/** Returns the smallest gap from the arrival of one service's call to the other's next call. */
function computeSmallestGap(run: RunHistory): number | null {
  const directions = [
    { asks: 'rank1', type: 'nodes.free', other: 'rank2', back: 'jobs.running' },
    { asks: 'rank2', type: 'jobs.running', other: 'rank1', back: 'nodes.free' },
  ];
  const gaps = directions.flatMap(({ asks, type, other, back }) => {
    const arrivals = run.all({ kind: 'deliver', node: other, peer: 'rank0', type });
    const responses = run.all({ kind: 'send', node: other, peer: 'rank0', type: back });
    return run.all({ kind: 'send', node: asks, peer: 'rank0', type }).flatMap((sent) => {
      const next = responses.find(({ index }) => index > sent.index);
      const arrival = arrivals.find(
        (one) => one.request === sent.request && one.index > sent.index,
      );
      return next && arrival ? [next.at - arrival.at] : [];
    });
  });
  return gaps.length > 0 ? Math.min(...gaps) : null;
}
