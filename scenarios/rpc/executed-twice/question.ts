/** How many times will the server do a job? */
import { saidIn, violationIn, type Played } from '../../../sim-core/run/played.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import { prose, type HowOften, type Question } from '../../vocabulary.ts';
import { DONE } from '../moments.ts';

const REQUESTS = ['C#1', 'C#2', 'C#3'];

export const question: Question = {
  stop: { kind: 'begin', node: 'C' },

  ask: () => ({
    text: prose`C has three jobs for the server, one after the other. If it hears nothing for 2.5
      s, it asks again. How many times will the server do a job, all in all?`,
    choices: [
      { text: 'three times', because: 'C asks again only if it got no answer.' },
      { text: 'more often', because: 'It may do a job that it did before.' },
      { text: 'less often', because: 'A job may get lost on its way.' },
    ],
  }),

  tell(run) {
    const again = violationIn(run, 'executed-twice');
    const missing = REQUESTS.find((request) => !run.first({ ...DONE, data: { request } }));
    const name = saidIn(again, 'request').replace('C#', 'Job ');
    if (again) {
      return {
        right: 1,
        happened: `${name} was done again.`,
        because: whyAgain(run, again),
        decides: firstOf(run, again),
        label: `${name} is done`,
        shows: again,
      };
    }
    if (missing) {
      return {
        right: 2,
        happened: `${missing.replace('C#', 'Job ')} was never done.`,
        because: prose`The server had written down that it would do it, and died before it did.
          When C asked again, the job looked done.`,
        decides: run.last({ kind: 'crash' }),
        label: 'written down, and not done',
        shows: null,
      };
    }
    return {
      right: 0,
      happened: 'Each job was done once.',
      because: ONCE[run.variant] ?? '',
      decides: run.last(DONE),
      shows: run.last({ kind: 'end', node: 'C' }),
    };
  },

  often: (variant) =>
    variant === 'key-with-the-effect' ? null : variant === 'at-most-once' ? NEVER : AGAIN,
};

const AGAIN: HowOften = {
  ask: 'In how many of 100 runs is a job done again?',
  counts: [1],
  yes: 'did a job again',
  no: 'did each once',
};

const NEVER: HowOften = {
  ask: 'In how many of 100 runs is a job never done?',
  counts: [2],
  yes: 'never did a job',
  no: 'did each once',
};

const ONCE: Readonly<Record<string, string>> = {
  'at-least-once': 'Whenever C had to ask again, the job had not been done yet. That was luck.',
  'key-in-memory': 'The server did not die between a job and its answer. That was luck.',
  'key-with-the-effect':
    'The server writes down each job with its result, so it knows what it has done.',
  'at-most-once': 'The server did not die in the middle of a job. That was luck.',
  'two-at-a-time': 'No job came again while a thread was still at it. That was luck.',
};

function whyAgain(run: Played, again: TraceEvent): string {
  const before = firstOf(run, again)?.index ?? 0;
  const died = run
    .all({ kind: 'crash' })
    .some((one) => one.index > before && one.index < again.index);
  if (run.variant === 'two-at-a-time') {
    return prose`One thread was still at it when C asked again. There was no result yet, so another
      thread began it, too.`;
  }
  if (!died) return 'The server was only slow. C had asked again before the answer came.';
  return run.variant === 'key-in-memory'
    ? 'The server died before C was answered, and forgot: what it had done was in its memory only.'
    : 'The server had done it, and died before C was answered. To C, that looks like “not done”.';
}

function firstOf(run: Played, again: TraceEvent): TraceEvent | null {
  return run.first({ ...DONE, data: { request: saidIn(again, 'request') } });
}
