/** How does a call end whose server is started again? */
import { apart, timeFrom, type Played } from '../../../sim-core/run/played.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { DONE, isOpen } from '../moments.ts';

export const question: Question = {
  // In the other the server does not die.
  variants: ['no-time-out', 'lazy-pirate', 'backoff'],
  stop: (run) => {
    const asks = run.first({ kind: 'begin', node: 'C' });
    const dies = run.first({ kind: 'crash' });
    return asks && dies && asks.index < dies.index ? asks : dies;
  },

  ask: ({ parameters }) => ({
    text: prose`The server will soon die, and be back after
      ${String((parameters['away'] ?? 0) / 1000)} s. At about that time, C asks it something, and
      waits for the answer. How does that end?`,
    choices: [
      { text: 'C gets its answer', because: 'The connection is made again, all by itself.' },
      { text: 'C waits for ever', because: 'The server may have forgotten C’s request.' },
      { text: 'C gets an error', because: 'A broken connection is reported.' },
    ],
  }),

  tell(run) {
    const end = run.first({ kind: 'end', node: 'C' });
    const crash = run.first({ kind: 'crash' });
    const arrives = run.first({ kind: 'deliver', node: 'S', peer: 'C', type: 'request' });
    const right = end?.why === 'ok' ? 0 : isOpen(end) ? 1 : 2;
    return {
      right,
      happened: ['C got its answer.', 'C waits for ever.', 'C gave up.'][right] ?? '',
      because: right === 1 ? whyOpen(run) : whyAnswered(run),
      decides: right === 1 ? crash : arrives,
      ...(right === 1 ? { label: 'the server dies with it' } : {}),
      shows: end,
    };
  },

  often: (variant) =>
    variant === 'no-time-out'
      ? {
          ask: 'In how many of 100 runs does C wait for ever?',
          counts: [1],
          yes: 'made C wait for ever',
          no: 'answered C',
        }
      : null,
};

function whyOpen(run: Played): string {
  const arrives = run.first({ kind: 'deliver', node: 'S', peer: 'C', type: 'request' });
  const done = run.first({ ...DONE, data: { request: 'C#1' } });
  const by = apart(arrives, run.first({ kind: 'crash' }));
  const lost = !arrives
    ? 'Its request was on its way when the server died.'
    : done
      ? 'The server had done what C asked, but the answer was lost when it died.'
      : `Its request had come ${by} before the server died, and was lost with it.`;
  return `${lost} The connection came back, but nothing is sent a second time.`;
}

function whyAnswered(run: Played): string {
  if (run.first({ kind: 'end', node: 'C' })?.why !== 'ok') {
    return 'It had asked three times, and the server was down all the while.';
  }
  const crash = run.first({ kind: 'crash' });
  const sent = run.all({ kind: 'send', node: 'C', type: 'request' });
  if (sent.length > 1) return 'It asked again when it had heard nothing for about 2.5 s.';
  return (timeFrom(crash, sent[0] ?? null) ?? 0) > 0
    ? 'Its request was still in its own socket when the server died, and was sent later.'
    : 'The answer came before the server died. That was luck.';
}
