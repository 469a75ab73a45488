/** Question: how does a call end if its server restarts? */
import {
  formatGap,
  timeFrom,
  pickEarlier,
  type RunHistory,
} from '../../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import { EXECUTED, isStillOpen } from '../events.ts';
import sampled from './outcomes.json' with { type: 'json' };

export const question: Question = {
  // Leaves out `missing-frame`, in which the server does not crash.
  variants: ['no-time-out', 'lazy-pirate', 'backoff'],
  stop: (run) => {
    const arrives = run.first({ kind: 'deliver', node: 'S', peer: 'C', type: 'request' });
    const crash = run.first({ kind: 'crash' });
    return crash && pickEarlier(arrives, crash);
  },

  ask: ({ parameters }) => ({
    text: prose`S crashes shortly before, during or just after C’s call, and restarts
      ${String((parameters['away'] ?? 0) / 1000)} s later.`,
    choices: [
      { text: 'C gets its reply', because: 'ZeroMQ reconnects automatically.' },
      {
        text: 'C waits forever',
        because: 'A crash erases the server’s memory.',
        violates: 'waits-for-ever',
      },
      {
        text: 'C’s call ends with an error',
        because: 'A call fails when its connection breaks.',
        whyNot: 'C has no timeout, and ZeroMQ does not report the broken connection.',
      },
    ],
  }),
  order: [0, 2, 1],
  sampled,

  tell(run) {
    const end = run.first({ kind: 'end', node: 'C' });
    const crash = run.first({ kind: 'crash' });
    const arrives = run.first({ kind: 'deliver', node: 'S', peer: 'C', type: 'request' });
    const right = end?.why === 'ok' ? 0 : isStillOpen(end) ? 1 : 2;
    return {
      right,
      happened: ['C got its reply.', 'C waits forever.', 'C gave up with an error.'][right] ?? '',
      because: right === 1 ? explainHang(run) : explainOutcome(run),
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

function explainHang(run: RunHistory): string {
  const arrives = run.first({ kind: 'deliver', node: 'S', peer: 'C', type: 'request' });
  const done = run.first({ ...EXECUTED, data: { request: 'C#1' } });
  const delay = formatGap(arrives, run.first({ kind: 'crash' }));
  const lost = !arrives
    ? 'Its request was in flight when the server crashed.'
    : done
      ? 'The server had executed C’s request, but the reply was lost when it crashed.'
      : `Its request arrived ${delay} before the server crashed, and was lost in the crash.`;
  return `${lost} ZeroMQ reconnected, but it never resends a message.`;
}

function explainOutcome(run: RunHistory): string {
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
