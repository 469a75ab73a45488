/** Question: what does B do if it needs A's query after the registry is lost? */
import { timeFrom } from '../../../../sim-core/lesson/run-history.ts';
import type { Question } from '../../../shared/vocabulary.ts';
import { formatLongGap } from '../format-gap.ts';
import sampled from './outcomes.json' with { type: 'json' };

const LOST = { kind: 'crash', node: 'Redis' } as const;
const DONE = { kind: 'fact', type: 'executed', data: { request: 'Q' } } as const;

const WHEN_B_ASKED = { title: 'Time of B’s request, relative to A finishing', unit: 'ms' } as const;

/** Reasons why B cannot see A's query, for the variants in which A is still running the query. */
const NOT_LISTED: Readonly<Record<string, string>> = {
  flushed: 'The registry was empty after the restart',
  'failed-over': 'The replica that took over had no record of Q',
  'resync-too-early': 'Only finished queries had been registered again',
};

export const question: Question = {
  stop: (run) => run.events[(run.first(LOST)?.index ?? -2) + 1] ?? null,

  ask(run) {
    const situation = run.first(DONE)
      ? 'A has computed query Q, and Redis has just crashed. Later'
      : 'A is running query Q, and Redis has just crashed. Before or after A finishes';
    return {
      text: `${situation}, B asks for the result of Q.`,
      choices: [
        {
          text: 'B uses A’s result and computes nothing',
          because: 'The registry is lost, but A’s work is not.',
        },
        { text: 'B starts computing Q itself', because: 'Nothing shows that A has run Q.' },
        {
          text: 'B gets an error from Redis',
          because: 'Nothing works without the registry.',
          whyNot: 'The registry is available again, and a query without a record simply looks new.',
        },
        {
          text: 'B waits forever, as Q stays marked as running',
          because: 'A can no longer report that it has finished.',
          whyNot: 'The mark was lost with the rest of the registry, so it cannot hold B up.',
        },
      ],
    };
  },
  order: [0, 3, 1, 2],
  sampled,
  // B asks before the replica has been promoted.
  rareSeeds: [357],
  releasedKeys: { 'failed-over': { possible: [0, 1] } },

  tell(run) {
    const request = run.first({ kind: 'begin', node: 'B', data: { key: 'Q' } });
    const done = run.first(DONE);
    const moment = { decides: request, measure: timeFrom(done, request) };
    const fails = run.first({ kind: 'end', node: 'B', why: 'fail' });
    if (fails) {
      return {
        right: 2,
        happened: 'B got an error from Redis.',
        because:
          run.variant === 'failed-over'
            ? 'B asked before the failover was complete, and the replica was still read-only.'
            : 'B checks the registry first, and the registry is unavailable because Redis was ' +
              'not restarted.',
        label: 'B cannot reach the registry',
        shows: fails,
        ...moment,
      };
    }
    const rerun =
      run.first({ kind: 'fact', type: 'wants', data: { by: 'B: Q' } }) ??
      run.first({ kind: 'begin', node: 'FlowDB', type: 'SELECT' });
    const gap = formatLongGap(done, request);
    const notListed = NOT_LISTED[run.variant];
    if (rerun) {
      return {
        right: 1,
        happened: 'B started running Q itself.',
        because: notListed
          ? `${notListed}, and B asked ${gap} before A’s table existed.`
          : 'Q’s table existed, but B checked the registry, which was empty.',
        label: 'B does not find Q in the registry',
        shows: rerun,
        ...moment,
      };
    }
    return {
      right: 0,
      happened: 'B got A’s result.',
      because: notListed
        ? `A’s table appeared ${gap} before B asked. If B had asked earlier, both would have run Q.`
        : 'All queries whose tables exist had been registered again.',
      label: 'A’s table exists',
      shows: run.last({ kind: 'end', node: 'B', type: 'get' }),
      ...moment,
    };
  },

  often: (variant) => ({
    ask: 'In how many of 100 runs does B run Q itself?',
    counts: [1],
    yes: 'ran it in B',
    no: 'got A’s result',
    // In the other variants, the time of B's request does not matter.
    ...(NOT_LISTED[variant] ? { by: WHEN_B_ASKED } : {}),
  }),
};
