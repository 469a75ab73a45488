/** Question: the Master's handling of a reply that may be late. */
import { apart, saidIn, timeFrom, type Played } from '../../../sim-core/run/played.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { syncToA } from '../four-members.ts';

const answer = { kind: 'send', node: 'A', type: 'SYNC', data: { phase: 1 } } as const;

export const question: Question = {
  // In the other variants the Master never times out, so no reply is too late.
  variants: ['no-number', 'number-alone'],
  stop: answer,

  ask: () => ({
    text: prose`The Master waits one second for A’s reply, then times out and retries later. What
      will it do with the reply that A sends now?`,
    choices: [
      { text: 'count it for this request', because: 'It is the reply to this request.' },
      { text: 'count it for a later request', because: 'By then it expects another reply.' },
      { text: 'ignore it', because: 'By then it has timed out.' },
    ],
  }),

  tell(run) {
    const { asked, arrives, outcome } = answerIn(run);
    const late = apart(asked, arrives);
    const base = { decides: arrives, shows: arrives, measure: timeFrom(asked, arrives) };
    if (outcome === 'in time') {
      return {
        ...base,
        right: 0,
        label: `after ${late}: in time`,
        happened: 'The Master counted it for this request.',
        because: `It arrived ${late} after the request, while the Master was still waiting for it.`,
      };
    }
    if (outcome === 'taken for another') {
      return {
        ...base,
        right: 1,
        label: 'counts for the new request',
        happened: 'The Master counted it for its next request.',
        because: prose`It arrived ${late} after the request, when the Master had timed out and
          retried. Nothing identifies the request that it belongs to, and A has resumed by now.`,
      };
    }
    return {
      ...base,
      right: 2,
      label: 'arrives too late',
      happened: 'The Master ignored it.',
      because: BECAUSE_IGNORED[outcome] ?? '',
    };
  },

  often: (variant) =>
    variant === 'no-number'
      ? {
          ask: 'In how many of 100 runs does A’s reply count for the wrong request?',
          counts: [1],
          yes: 'counted it for a later request',
          no: 'did not mix them up',
          by: { title: 'Arrival of A’s reply, relative to the request', unit: 'ms' },
        }
      : null,
};

const BECAUSE_IGNORED: Readonly<Record<string, string>> = {
  'not awaited': 'When it arrived, the Master was not waiting for such a reply.',
  'newer there': 'When it arrived, the Master already had a newer reply from A.',
  'another number': prose`When it arrived, the Master had retried. But each round has an epoch, and
    this reply has the old one.`,
};

/** Finds A’s first reply and classifies it by what the Master was waiting for when it arrived. */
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
  const outcome =
    saidIn(current, 'phase') !== '1'
      ? 'not awaited'
      : hasNewer
        ? 'newer there'
        : !gaveUp
          ? 'in time'
          : hasOldNumber
            ? 'another number'
            : 'taken for another';
  return { asked, arrives: arrives ?? null, outcome };
}
