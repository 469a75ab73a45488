/** Question: how many of the four members reply to the Master's stop message (SYNC 1)? */
import { formatGap, timeFrom } from '../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { RESIZE_STARTS, RESUMES } from '../patterns.ts';

export const question: Question = {
  // Stop before anything happens, because the time alone would reveal which event comes first.
  stop: (run) => run.events.find(({ at }) => at > 0) ?? null,

  ask: ({ variant }) => ({
    text:
      variant === 'handshake'
        ? prose`The Master waits until D has also subscribed, and then tells A, B, C and D to stop.
          How many will reply?`
        : prose`D takes 0.1 to 0.6 s to subscribe, and the Master tells A, B, C and D to stop after
          0.5 s. How many will reply?`,
    choices: [
      { text: 'four', because: 'All four are members.' },
      { text: 'three, and the Master continues without D', because: 'D has no jobs yet.' },
      { text: 'three, and the Master waits for D', because: 'It expects four replies.' },
    ],
  }),

  tell(run) {
    const stops = run.first(RESIZE_STARTS);
    const subscription = run.first({ kind: 'deliver', node: 'Master', type: 'SUBSCRIBE' });
    const reply = run.first({ kind: 'deliver', node: 'Master', peer: 'D', type: 'SYNC' });
    const resumes = run.first(RESUMES);
    const gap = formatGap(stops, subscription);
    return {
      right: reply ? 0 : resumes ? 1 : 2,
      happened: reply ? 'All four replied.' : 'Three replied, and the Master waits forever.',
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
