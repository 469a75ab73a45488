/** Question: is a completed job run again when its member leaves? */
import { getField, type RunHistory } from '../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { RESUMES } from '../patterns.ts';

/** All members have stopped, and the Master computes the new list. */
const cut = { kind: 'step', node: 'Master', enters: 'cutting' } as const;

export const question: Question = {
  // The question does not apply to the variants about duplicate submissions and partitions.
  variants: ['at-the-least', 'at-the-most'],
  stop: cut,

  ask: (run) => ({
    text: prose`D has run *${findLastJobOfD(run)}* and leaves the ring, so the others get D’s jobs.
      Will *${findLastJobOfD(run)}* run again?`,
    choices: [
      { text: 'no', because: 'It is done, and the Master has its result.' },
      {
        text: 'yes, but only one result counts',
        because: 'The Master knows that the job has a result.',
      },
      {
        text: 'yes, and it gets two results',
        because: 'The new list assigns it to another member.',
      },
    ],
  }),

  tell(run) {
    const job = findLastJobOfD(run);
    const syncTo = run.first({ kind: 'fact', type: 'believes', data: { about: 'sync_to' } });
    const again = run.first({
      kind: 'fact',
      type: 'executed',
      data: { request: job },
      nth: 2,
    });
    const results = run.all({ kind: 'fact', type: 'committed', data: { key: job } });
    const from = getField(syncTo, 'value');
    return {
      right: again ? (results.length > 1 ? 2 : 1) : 0,
      happened: again ? `${again.node} ran *${job}* again.` : `*${job}* ran only once.`,
      because: again
        ? prose`The new list applies to all jobs after job ${from}, the last one that all members
          had passed. It assigns *${job}* to ${again.node}, and nothing checks whether that job is
          done.`
        : prose`The new list applies only to jobs after job ${from}, the last one that any member
          had completed. But the slower members had to catch up first.`,
      decides: syncTo,
      label: `The new list starts after job ${from}`,
      shows: again ?? run.last(RESUMES),
    };
  },
};

/** Finds the last job that D completed before the new list was computed. */
function findLastJobOfD(run: RunHistory) {
  const begins = run.first(cut)?.index ?? run.events.length;
  const executions = run.all({ kind: 'fact', node: 'D', type: 'executed' });
  const done = executions.filter(({ index }) => index < begins).at(-1) ?? null;
  return getField(done, 'request');
}
