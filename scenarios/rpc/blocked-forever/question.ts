/** Question: how does a call end if its server restarts? */
import { apart, timeFrom, type Played } from '../../../sim-core/run/played.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { DONE, isOpen } from '../moments.ts';

export const question: Question = {
  // The server does not crash in the remaining variant.
  variants: ['no-time-out', 'lazy-pirate', 'backoff'],
  stop: (run) => {
    const asks = run.first({ kind: 'begin', node: 'C' });
    const dies = run.first({ kind: 'crash' });
    return asks && dies && asks.index < dies.index ? asks : dies;
  },

  ask: ({ parameters }) => ({
    text: prose`The server will soon crash, and restart after
      ${String((parameters['away'] ?? 0) / 1000)} s. At about the same time, C sends it a request
      and waits for the reply. What happens?`,
    choices: [
      { text: 'C gets its reply', because: 'ZeroMQ reconnects automatically.' },
      { text: 'C waits forever', because: 'The server may have forgotten C’s request.' },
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
      happened: ['C got its reply.', 'C waits forever.', 'C gave up.'][right] ?? '',
      because: right === 1 ? whyOpen(run) : whyAnswered(run),
      decides: right === 1 ? crash : arrives,
      ...(right === 1 ? { label: 'the request is lost in the crash' } : {}),
      shows: end,
    };
  },

  often: (variant) =>
    variant === 'no-time-out'
      ? {
          ask: 'In how many of 100 runs does C wait forever?',
          counts: [1],
          yes: 'made C wait forever',
          no: 'gave C a reply',
        }
      : null,
};

function whyOpen(run: Played): string {
  const arrives = run.first({ kind: 'deliver', node: 'S', peer: 'C', type: 'request' });
  const done = run.first({ ...DONE, data: { request: 'C#1' } });
  const by = apart(arrives, run.first({ kind: 'crash' }));
  const lost = !arrives
    ? 'Its request was in flight when the server crashed.'
    : done
      ? 'The server had executed C’s request, but the reply was lost when it crashed.'
      : `Its request arrived ${by} before the server crashed, and was lost in the crash.`;
  return `${lost} ZeroMQ reconnected, but it never resends a message.`;
}

function whyAnswered(run: Played): string {
  if (run.first({ kind: 'end', node: 'C' })?.why !== 'ok') {
    return 'It made three attempts, and the server was down the whole time.';
  }
  const crash = run.first({ kind: 'crash' });
  const sent = run.all({ kind: 'send', node: 'C', type: 'request' });
  if (sent.length > 1) return 'It retried after about 2.5 s without a reply.';
  return (timeFrom(crash, sent[0] ?? null) ?? 0) > 0
    ? 'Its request was still queued in its own socket when the server crashed, and was sent later.'
    : 'By chance, the reply came before the server crashed.';
}
