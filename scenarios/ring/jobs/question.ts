/** A member leaves, and others get its jobs: also one that it has done? */
import { saidIn, type Played } from '../../../sim-core/run/played.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { GOES_ON } from '../moments.ts';

/** All have stopped, and the Master makes the new list. */
const cut = { kind: 'step', node: 'Master', enters: 'cutting' } as const;

export const question: Question = {
  // In the others the question is another one: what is handed in twice, and what is cut off.
  variants: ['at-the-least', 'at-the-most'],
  stop: cut,

  ask: (run) => ({
    text: prose`D has done *${doneIn(run)}*, and leaves the ring, so the others get its jobs. Will
      *${doneIn(run)}* be done again?`,
    choices: [
      { text: 'no', because: 'It is done, and the Master has its result.' },
      { text: 'yes, but only one result counts', because: 'The Master knows that it has one.' },
      { text: 'yes, and it gets two results', because: 'By the new list, another member has it.' },
    ],
  }),

  tell(run) {
    const job = doneIn(run);
    const syncTo = run.first({ kind: 'fact', type: 'believes', data: { about: 'sync_to' } });
    const again = run.first({
      kind: 'fact',
      type: 'executed',
      data: { request: job },
      nth: 2,
    });
    const results = run.all({ kind: 'fact', type: 'committed', data: { key: job } });
    const from = saidIn(syncTo, 'value');
    return {
      right: again ? (results.length > 1 ? 2 : 1) : 0,
      happened: again ? `${again.node} did *${job}* again.` : `*${job}* was done only once.`,
      because: again
        ? prose`The new list holds for all jobs after job ${from}, the last one that all members had
            passed. By that list *${job}* belongs to ${again.node}, and no one looks whether it is
            done.`
        : prose`The new list holds only for jobs after job ${from}, the last one that any member had
            done. But the slower members had to catch up first.`,
      decides: syncTo,
      label: `The new list begins after job ${from}`,
      shows: again ?? run.last(GOES_ON),
    };
  },
};

/** The last job that D has done before the new list is made. */
function doneIn(run: Played) {
  const begins = run.first(cut)?.index ?? run.events.length;
  const all = run.all({ kind: 'fact', node: 'D', type: 'executed' });
  const done = all.filter(({ index }) => index < begins).at(-1) ?? null;
  return saidIn(done, 'request');
}
