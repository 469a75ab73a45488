/** An answer that takes its time: what does the Master do with it? */
import { apart, saidIn, timeFrom, type Played } from '../../../sim-core/run/played.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { syncToA } from '../four-members.ts';

const answer = { kind: 'send', node: 'A', type: 'SYNC', data: { phase: 1 } } as const;

export const question: Question = {
  // In the others the Master does not give up: an answer that is late is in time.
  variants: ['no-number', 'number-alone'],
  stop: answer,

  ask: () => ({
    text: prose`The Master waits for A’s answer for one second, then gives up, and asks again later.
      What will it do with the answer that A sends now?`,
    choices: [
      { text: 'count it for this question', because: 'It is the answer to it.' },
      { text: 'count it for a later question', because: 'By then it waits for another answer.' },
      { text: 'ignore it', because: 'By then it has given up.' },
    ],
  }),

  tell(run) {
    const { asked, arrives, fate } = answerIn(run);
    const late = apart(asked, arrives);
    const base = { decides: arrives, shows: arrives, measure: timeFrom(asked, arrives) };
    if (fate === 'in time') {
      return {
        ...base,
        right: 0,
        label: `after ${late}: in time`,
        happened: 'The Master counted it for this question.',
        because: `It came ${late} after the question, and the Master was still waiting for it.`,
      };
    }
    if (fate === 'taken for another') {
      return {
        ...base,
        right: 1,
        label: 'counts for the new question',
        happened: 'The Master counted it for its next question.',
        because: prose`It came ${late} after the question, when the Master had given up and asked
          again. No number says which question it answers, and A is at work by now.`,
      };
    }
    return {
      ...base,
      right: 2,
      label: 'comes too late',
      happened: 'The Master ignored it.',
      because: BECAUSE_IGNORED[fate] ?? '',
    };
  },

  often: (variant) =>
    variant === 'no-number'
      ? {
          ask: 'In how many of 100 runs does A’s answer count for the wrong question?',
          counts: [1],
          yes: 'took it for the answer to a later question',
          no: 'did not mix them up',
          by: { title: 'When A’s answer came, from the question', unit: 'ms' },
        }
      : null,
};

const BECAUSE_IGNORED: Readonly<Record<string, string>> = {
  'not awaited': 'When it came, the Master was not waiting for such an answer.',
  'newer there': 'When it came, the Master already had a newer answer from A.',
  'another number': prose`When it came, the Master had asked again. But each round has a number, and
    this answer has the old one.`,
};

/** A’s first answer, and what the Master was waiting for when it came. */
function answerIn(run: Played) {
  const sent = run.first(answer);
  const asked = run.first(syncToA(1));
  const arrives = run.events.find(({ kind, cause }) => {
    return kind === 'deliver' && cause === sent?.index;
  });
  const until = (event: { readonly index: number }) => event.index < (arrives?.index ?? Infinity);
  const question = run.all({ kind: 'send', node: 'Master', peer: 'A', type: 'SYNC' });
  const current = question.filter(until).at(-1) ?? null;
  const heard = run.all({ ...answer, kind: 'deliver', node: 'Master', peer: 'A' });
  const hasNewer = heard.some((event) => until(event) && event.cause > (sent?.index ?? 0));
  const gaveUp = run.all(syncToA(3)).some(until);
  const hasOldNumber = saidIn(current, 'epoch') !== saidIn(sent, 'epoch');
  const fate =
    saidIn(current, 'phase') !== '1'
      ? 'not awaited'
      : hasNewer
        ? 'newer there'
        : !gaveUp
          ? 'in time'
          : hasOldNumber
            ? 'another number'
            : 'taken for another';
  return { asked, arrives: arrives ?? null, fate };
}
