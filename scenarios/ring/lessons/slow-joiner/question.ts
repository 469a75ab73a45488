/** Question: how many of the four members reply to the Master's stop message (SYNC 1)? */
import { formatGap, timeFrom } from '../../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import { RESIZE_STARTS, RESUMES } from '../patterns.ts';
import sampled from './outcomes.json' with { type: 'json' };

export const question: Question = {
  // Stop before anything happens, because the time alone would reveal which event comes first.
  stop: (run) => run.events.find(({ at }) => at > 0) ?? null,

  ask: () => ({
    text: prose`A, B and C have already subscribed. D is starting, and takes between 0.1 and 0.6 s
      to subscribe.`,
    choices: [
      {
        text: 'D gets *stop* on time, and all four reply',
        because: 'D subscribes before the Master publishes.',
      },
      {
        text: 'Three reply, and the Master goes on without D',
        because: 'D has no jobs yet.',
        whyNot: 'The Master needs all four replies, and has no timeout.',
      },
      {
        text: 'Three reply, and the Master waits forever',
        because: 'The Master expects four replies.',
        violates: 'ring-stopped-for-ever',
      },
      {
        text: 'D subscribes late, and then gets the *stop* it missed',
        because: 'Messages wait for their subscriber.',
        whyNot: 'A published message is not stored for later subscribers.',
      },
    ],
  }),
  order: [0, 3, 2, 1],
  sampled,

  tell(run) {
    const stops = run.first(RESIZE_STARTS);
    const subscription = run.first({ kind: 'deliver', node: 'Master', type: 'SUBSCRIBE' });
    const reply = run.first({ kind: 'deliver', node: 'Master', peer: 'D', type: 'SYNC' });
    const resumes = run.first(RESUMES);
    const gap = formatGap(stops, subscription);
    return {
      right: reply ? 0 : resumes ? 1 : 2,
      happened: reply
        ? 'All four members replied.'
        : 'D never replied, so the Master waits forever.',
      because: reply
        ? run.variant === 'handshake'
          ? 'The Master waited for D’s subscription before it told the members to stop.'
          : `D’s subscription arrived ${gap} before the Master told the members to stop.`
        : prose`D’s subscription arrived ${gap} after the Master told the members to stop. D misses
          everything published earlier, and neither side gets an error.`,
      decides: subscription,
      label: reply ? 'D subscribed in time' : `too late by ${gap}`,
      shows: reply,
      measure: timeFrom(stops, subscription),
    };
  },

  often: (variant) =>
    variant === 'handshake'
      ? null
      : {
          ask: 'In how many of 100 runs does the Master wait forever?',
          counts: [2],
          yes: 'waited forever',
          no: 'got all four replies',
          by: { title: 'Arrival of D’s subscription, relative to the stop message', unit: 'ms' },
        },
};
