/** Question: is a completed job run again when its member leaves? */
import { getField, type RunHistory } from '../../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import { RESUMES } from '../patterns.ts';

/** All members have stopped, and the Master computes the new list. */
const cut = { kind: 'step', node: 'Master', enters: 'cutting' } as const;

export const question: Question = {
  // The question does not apply to the variants about duplicate submissions and partitions.
  variants: ['at-the-least', 'at-the-most'],
  stop: cut,

  ask: (run) => ({
    text: prose`D’s last job was *${findLastJob(run, 'D')}*, and the slow member B has reached
      *${findLastJob(run, 'B')}*. Will *${findLastJob(run, 'D')}* run again after D has left?`,
    choices: [
      { text: 'No, a finished job stays finished', because: 'The Master already has its result.' },
      {
        text: 'Yes, but the second result is discarded',
        because: 'The Master knows that the job has a result.',
      },
      {
        text: 'Yes, and a second result is recorded',
        because: 'The new list assigns it to another member.',
      },
    ],
  }),
  order: [0, 2, 1],

  tell(run) {
    const job = findLastJob(run, 'D');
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
      happened: again
        ? `${again.node} ran *${job}* again, so it has two results.`
        : `*${job}* ran only once.`,
      because: again
        ? prose`The new list applies to all jobs after job ${from}, the lowest that any member
          reported. It assigns *${job}* to ${again.node}, and nothing checks whether that job is
          done.`
        : prose`The new list applies only to jobs after job ${from}, the highest that any member
          reported. But the slower members had to catch up first.`,
      decides: syncTo,
      label: `The new list starts after job ${from}`,
      shows: again ?? run.last(RESUMES),
    };
  },
};

/** Finds the last job that a member completed before the new list was computed. */
function findLastJob(run: RunHistory, node: string): string {
  const begins = run.first(cut)?.index ?? run.events.length;
  const executions = run.all({ kind: 'fact', node, type: 'executed' });
  const done = executions.filter(({ index }) => index < begins).at(-1) ?? null;
  return getField(done, 'request');
}
