/** A server restarts when it is asked. */
import { earlierOf, type Played } from '../../../sim-core/run/played.ts';
import { prose, type Answer, type Question } from '../../vocabulary.ts';

const DIES = { kind: 'crash', node: 'A' } as const;
const ASKS = { kind: 'begin', node: 'C', type: 'run' } as const;

export const question: Question = {
  stop: (run) => earlierOf(run.first(ASKS), run.first(DIES)),

  ask: () => ({
    text: prose`FlowAPI passes C’s request on to A, which restarts at about that time. Will C get an
      answer?`,
    choices: [
      { text: 'Yes, when A is back', because: 'The request waits for A.' },
      { text: 'Yes, when A is asked a second time', because: 'The silence may be noticed.' },
      { text: 'No, never', because: 'The request may be lost with A’s memory.' },
    ],
  }),

  tell(run) {
    const end = run.first({ kind: 'end', node: 'C', type: 'get', why: 'ok' });
    const again = run.first({ kind: 'timerFired', type: 'patience' });
    if (!end) return unanswered(run);
    if (again) {
      return {
        right: 1,
        happened: 'C got its answer, because A was asked again.',
        because: prose`${again.node === 'Broker' ? 'The broker' : again.node} still had the request.
          When there was no answer for two seconds, it sent the request again.`,
        decides: again,
        label: `${again.node} asks again`,
        shows: end,
      };
    }
    return {
      right: 0,
      happened: 'C got its answer when A was back.',
      because: prose`A went down when there was no request in its memory. The next one waited in
        FlowAPI, and was sent when A was back.`,
      decides: run.first(DIES),
      label: 'A has no request in its memory',
      shows: end,
    };
  },

  often: {
    ask: 'In how many of 100 runs does C never get an answer?',
    counts: [2],
    yes: 'left C without an answer',
    no: 'answered',
  },
};

function unanswered(run: Played): Answer {
  return {
    right: 2,
    happened: 'C will never get an answer.',
    because: prose`A had received the request, and had not answered it yet. The restart lost it, and
      FlowAPI waits for ever.`,
    decides: run.first(DIES),
    label: 'C’s request is lost',
    shows: null,
  };
}
