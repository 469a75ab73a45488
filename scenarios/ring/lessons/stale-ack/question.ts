/** Question: the Master's handling of a reply that may be late. */
import {
  formatGap,
  getField,
  timeFrom,
  type RunHistory,
} from '../../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import { syncToA } from '../four-members.ts';
import sampled from './outcomes.json' with { type: 'json' };

const REPLY = { kind: 'send', node: 'A', type: 'SYNC', data: { phase: 1 } } as const;

export const question: Question = {
  // In the other variants the Master never times out, so no reply is too late.
  variants: ['no-number', 'number-alone'],
  stop: REPLY,

  ask: () => ({
    text: 'A has stopped for the first round, and now sends its reply.',
    choices: [
      {
        text: 'The Master counts the reply for this round',
        because: 'It is the reply to this round’s request.',
      },
      {
        text: 'The Master counts the reply for a later round',
        because: 'By then the Master expects another reply from A.',
        whyNot: 'The reply carries its round number, which matches no later round.',
      },
      { text: 'The Master ignores the reply', because: 'By then the Master has timed out.' },
    ],
  }),
  sampled,

  tell(run) {
    const { asked, arrives, outcome } = classifyReply(run);
    const late = formatGap(asked, arrives);
    const base = { decides: arrives, shows: arrives, measure: timeFrom(asked, arrives) };
    if (outcome === 'in time') {
      return {
        ...base,
        right: 0,
        label: `after ${late}: in time`,
        happened: 'The Master counted A’s reply for the round that it belongs to.',
        because: `The reply arrived ${late} after the request, while the Master was still waiting.`,
      };
    }
    if (outcome === 'taken for another') {
      return {
        ...base,
        right: 1,
        label: 'counts for the new request',
        happened: 'A’s old reply was counted for the next round.',
        because: prose`The reply arrived ${late} after the request, when the Master had timed out
          and retried. Nothing identifies the request that the reply belongs to, and A has resumed
          by now.`,
      };
    }
    return {
      ...base,
      right: 2,
      label: 'arrives too late',
      happened: 'The Master ignored A’s reply.',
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
  'not awaited': 'When the reply arrived, the Master was not waiting for such a reply.',
  'newer there': 'When the reply arrived, the Master already had a newer one from A.',
  'another number': prose`When the reply arrived, the Master had retried. But each round has an
    epoch, and this reply has the old one.`,
};

/** Finds A’s first reply and classifies it by what the Master was waiting for when it arrived. */
function classifyReply(run: RunHistory) {
  const sent = run.first(REPLY);
  const asked = run.first(syncToA(1));
  const arrives = run.events.find(({ kind, cause }) => {
    return kind === 'deliver' && cause === sent?.index;
  });
  const isBeforeArrival = (event: { readonly index: number }) =>
    event.index < (arrives?.index ?? Infinity);
  const question = run.all({ kind: 'send', node: 'Master', peer: 'A', type: 'SYNC' });
  const current = question.filter(isBeforeArrival).at(-1) ?? null;
  const replies = run.all({ ...REPLY, kind: 'deliver', node: 'Master', peer: 'A' });
  const hasNewer = replies.some(
    (event) => isBeforeArrival(event) && event.cause > (sent?.index ?? 0),
  );
  const hasTimedOut = run.all(syncToA(3)).some(isBeforeArrival);
  const hasOldEpoch = getField(current, 'epoch') !== getField(sent, 'epoch');
  const outcome =
    getField(current, 'phase') !== '1'
      ? 'not awaited'
      : hasNewer
        ? 'newer there'
        : !hasTimedOut
          ? 'in time'
          : hasOldEpoch
            ? 'another number'
            : 'taken for another';
  return { asked, arrives: arrives ?? null, outcome };
}
