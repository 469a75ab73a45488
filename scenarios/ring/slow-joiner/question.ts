/** All four are told to stop: how many answer? */
import { apart, timeFrom } from '../../../sim-core/run/played.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { BEGINS, GOES_ON } from '../moments.ts';

export const question: Question = {
  // Before anything has happened: the time alone would say who comes first.
  stop: (run) => run.events.find(({ at }) => at > 0) ?? null,

  ask: ({ variant }) => ({
    text:
      variant === 'handshake'
        ? prose`The Master waits until D has subscribed, too, and then tells A, B, C and D to stop.
            How many will answer?`
        : prose`D needs 0.1 to 0.6 s to subscribe, and after 0.5 s the Master tells A, B, C and D to
            stop. How many will answer?`,
    choices: [
      { text: 'four', because: 'All four are members.' },
      { text: 'three, and the Master goes on without D', because: 'D has no jobs yet.' },
      { text: 'three, and the Master waits for D', because: 'It counts to four.' },
    ],
  }),

  tell(run) {
    const stops = run.first(BEGINS);
    const listens = run.first({ kind: 'deliver', node: 'Master', type: 'SUBSCRIBE' });
    const answers = run.first({ kind: 'deliver', node: 'Master', peer: 'D', type: 'SYNC' });
    const goesOn = run.first(GOES_ON);
    const by = apart(stops, listens);
    return {
      right: answers ? 0 : goesOn ? 1 : 2,
      happened: answers ? 'All four answered.' : 'Three answered, and the Master waits for ever.',
      because: answers
        ? run.variant === 'handshake'
          ? 'The Master had waited for D’s subscription before it told all to stop.'
          : `D’s subscription reached the Master ${by} before it told all to stop.`
        : prose`D’s subscription reached the Master ${by} after it had told all to stop. What was
            published before that is lost for D, and neither side gets an error.`,
      decides: listens,
      label: answers ? 'D has subscribed in time' : `too late, by ${by}`,
      shows: answers,
      measure: timeFrom(stops, listens),
    };
  },

  often: (variant) =>
    variant === 'handshake'
      ? null
      : {
          ask: 'In how many of 100 runs does the Master wait for ever?',
          counts: [2],
          yes: 'waited for ever',
          no: 'got all four answers',
          by: { title: 'When D’s subscription came, from the order to stop', unit: 'ms' },
        },
};
