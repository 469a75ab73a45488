/** Which answers will the watchman get, and in which order? */
import { apart, saidIn, timeFrom, type Played } from '../../../sim-core/run/played.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import { prose, type Question } from '../../vocabulary.ts';

const ORDERS = ['open, closed', 'closed, open', 'closed, closed'];

export const question: Question = {
  // Usually it stays open for so long that the answers seldom cross.
  parameters: { open: 20 },
  stop: { kind: 'begin', node: 'keeper' },

  ask: () => ({
    text: prose`The door will be opened, and soon closed again. Each time the watchman is told that
      it has moved, and asks how it stands. Which two answers will he get, in which order?`,
    choices: [
      { text: '*open*, then *closed*', because: 'That is how it happens.' },
      { text: '*closed*, then *open*', because: 'One answer may take longer than the other.' },
      { text: '*closed*, and again *closed*', because: 'He may ask too late to find it open.' },
    ],
  }),

  tell(run) {
    const { answers, fetched, again } = momentsOf(run);
    const order = answers.map(doorIn).join(', ');
    const right = ORDERS.indexOf(order);
    return {
      right,
      happened:
        ['The answers came in order.', 'The answers crossed.'][right] ??
        'He was told twice that the door is closed.',
      because: becauseOf(run, right),
      decides: right === 2 ? (answers[0] ?? null) : fetched,
      ...(right === 1 ? { label: 'now rank 1 has what it needs' } : {}),
      shows: answers.at(-1) ?? null,
      measure: timeFrom(fetched, again),
    };
  },

  often: (variant) =>
    variant === 'wait'
      ? null
      : {
          ask: 'In how many of 100 runs do the answers cross?',
          counts: [1],
          yes: 'crossed',
          no: 'came in order',
          by: { title: 'When he asked again, from the moment when rank 1 had it all', unit: 'ms' },
        },
};

function doorIn(answer: TraceEvent): string {
  return saidIn(answer, 'val').includes('open') ? 'open' : 'closed';
}

function becauseOf(run: Played, right: number): string {
  const { fetched, again } = momentsOf(run);
  if (right === 2) return 'When he first asked, his machine had heard of both changes.';
  if (run.variant === 'wait') return 'He asked again only when he had his first answer.';
  const by = apart(fetched, again);
  if (right === 0) return `He asked again ${by} after his machine had fetched the first answer.`;
  return prose`*open* was new, and his machine had to fetch it. It still had *closed* from before,
    and he asked for that ${by} too early.
    ${run.variant === 'by-number' ? 'But the answers are numbered, so he is not misled.' : ''}`;
}

function momentsOf(run: Played) {
  const question = { kind: 'deliver', node: 'rank1', type: 'kvs.lookup' } as const;
  return {
    answers: run.all({ kind: 'deliver', node: 'watchman', type: 'kvs.lookup response' }),
    fetched: run.first({
      kind: 'deliver',
      node: 'rank1',
      type: 'kvs.load response',
      after: question,
    }),
    again: run.first({ ...question, nth: 2 }),
  };
}
