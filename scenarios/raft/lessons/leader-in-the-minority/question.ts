/** Question: a leader is partitioned into a minority. What does it reply to its client? */
import { formatGap } from '../../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';

export const question: Question = {
  stop: { kind: 'begin', node: 'A', nth: 2 },

  ask: ({ parameters }) => ({
    text: prose`For ${String(parameters['wall'])} ms, a partition cuts leader S1, S2 and A off from
      the other three servers. A now asks S1 to write *2*. What does A get during the partition?`,
    choices: [
      { text: 'The reply *ok*', because: 'S1 is the leader, and S2 stores a copy.' },
      { text: 'The reply *failed*', because: 'S1 has no majority.' },
      { text: 'No reply at all', because: 'S1 waits for the others.' },
      { text: 'A redirect to another server', because: 'S1 notices that it is cut off.' },
    ],
  }),

  tell(run) {
    const healed = run.first({ kind: 'heal' });
    const soFar = healed ? run.before(healed) : run;
    const request = run.first({ kind: 'begin', node: 'A', nth: 2 });
    const end = soFar.first({ kind: 'end', node: 'A', nth: 2 });
    const redirect = soFar.first({
      kind: 'deliver',
      node: 'A',
      type: 'ClientReply',
      data: { status: 'NOT_LEADER' },
      after: { kind: 'begin', node: 'A', nth: 2 },
    });
    const stepDown = soFar.first({ kind: 'fact', node: 'S1', type: 'resigns' });
    const right = end ? (end.why === 'ok' ? 0 : 1) : redirect ? 3 : 2;
    return {
      right,
      happened: [
        'S1 acknowledges the write.',
        'S1 reports that the write failed.',
        'A hears nothing for as long as the partition lasts.',
        'S1 asks A to try another server.',
      ][right]!,
      because: redirect
        ? prose`S1 had not heard from a majority for too long and stepped down. It does not report
          “failed”, because the write may still be committed.`
        : prose`For all S1 knows, the others are merely slow, so it waits for them. A missing reply
          does not mean that the write failed.`,
      decides:
        stepDown ??
        run.first({
          kind: 'fact',
          node: 'S1',
          type: 'appended',
          after: { kind: 'begin', node: 'A', nth: 2 },
        }),
      label: stepDown
        ? `S1 steps down, after ${formatGap(request, stepDown)}`
        : 'appended, not committed',
      shows: redirect ?? end ?? healed,
    };
  },

  next: {
    ask: 'Which guarantee is violated?',
    answer: 'None. A never received a false reply.',
  },
};
