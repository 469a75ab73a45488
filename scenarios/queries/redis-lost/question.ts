/** The list of who does what is lost, and B wants what A is working on. */
import { timeFrom } from '../../../sim-core/run/played.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { longApart } from '../long-apart.ts';

const LOST = { kind: 'crash', node: 'Redis' } as const;
const DONE = { kind: 'fact', type: 'executed', data: { request: 'Q' } } as const;

const WHEN_B_ASKED = { title: 'When B asked, from when A was done', unit: 'ms' } as const;

/** Why B cannot see that A is at work, where it is. */
const NOT_LISTED: Readonly<Record<string, string>> = {
  flushed: 'The list was empty when it came back',
  'failed-over': 'The copy of the list that took over had never heard of Q',
  'resync-too-early': 'Only finished queries had been entered in the list again',
};

export const question: Question = {
  stop: (run) => run.events[(run.first(LOST)?.index ?? -2) + 1] ?? null,

  ask(run) {
    const did = run.first(DONE) ? 'has worked out Q' : 'is working on Q';
    return {
      text: prose`A ${did}, and the list that says so has just been lost. B wants the result of Q,
        too: what will it do?`,
      choices: [
        { text: 'It will get A’s result', because: 'The list is lost, but not A’s work.' },
        { text: 'It will work on Q itself', because: 'Nothing says that A does it.' },
        { text: 'It will get an error', because: 'Nothing works without the list.' },
      ],
    };
  },

  tell(run) {
    const asks = run.first({ kind: 'begin', node: 'B', data: { key: 'Q' } });
    const done = run.first(DONE);
    const moment = { decides: asks, measure: timeFrom(done, asks) };
    const fails = run.first({ kind: 'end', node: 'B', why: 'fail' });
    if (fails) {
      return {
        right: 2,
        happened: 'B got an error, although A was still at work.',
        because: 'B looks at the list first, and there is none: Redis was not restarted.',
        label: 'B finds no list',
        shows: fails,
        ...moment,
      };
    }
    const works =
      run.first({ kind: 'fact', type: 'wants', data: { by: 'B: Q' } }) ??
      run.first({ kind: 'begin', node: 'FlowDB', type: 'SELECT' });
    const by = longApart(done, asks);
    const notListed = NOT_LISTED[run.variant];
    if (works) {
      return {
        right: 1,
        happened: 'B began to work on Q itself.',
        because: notListed
          ? `${notListed}, and B asked ${by} before A’s table was there.`
          : 'Q’s table was there, but B asked the list, and the list was empty.',
        label: 'B finds no Q on the list',
        shows: works,
        ...moment,
      };
    }
    return {
      right: 0,
      happened: 'B got A’s result.',
      because: notListed
        ? `A’s table was there ${by} before B asked. Had B asked earlier, both would have made it.`
        : 'All queries whose tables are there had been entered in the list again.',
      label: 'A’s table is there',
      shows: run.last({ kind: 'end', node: 'B', type: 'get' }),
      ...moment,
    };
  },

  often: (variant) => ({
    ask: 'In how many of 100 runs does B work on Q itself?',
    counts: [1],
    yes: 'worked on it itself',
    no: 'got A’s result',
    // Elsewhere it makes no difference when B asks.
    ...(NOT_LISTED[variant] ? { by: WHEN_B_ASKED } : {}),
  }),
};
