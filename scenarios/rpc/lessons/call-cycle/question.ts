/** Question: which of two services that call each other finishes its work? */
import { formatGap, timeFrom, type RunHistory } from '../../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import sampled from './outcomes.json' with { type: 'json' };

export const question: Question = {
  // Leaves out the variant with timeouts, in which the services retry repeatedly.
  variants: ['crossed', 'serves-meanwhile'],
  stop: { kind: 'begin' },

  ask: () => ({
    text: prose`One service is about to start its task. The other may start before or after that
      task’s call reaches it.`,
    choices: [
      { text: 'Both services finish their tasks', because: 'Each can serve the other’s call.' },
      {
        text: 'Only the first caller finishes',
        because: 'First come, first served.',
        whyNot: 'A service that has finished is idle, so it answers the other’s call.',
      },
      {
        text: 'Only the second caller finishes',
        because: 'The first caller gives way to the second.',
        whyNot: 'The first caller never gives up, so it answers only after it has finished.',
      },
      {
        text: 'Neither service finishes',
        because: 'Each needs the other’s thread.',
        violates: 'deadlock',
      },
    ],
  }),
  sampled,

  tell(run) {
    const { first, second, arrives, begins } = findKeyEvents(run);
    const firstCaller = first?.node ?? '';
    const other = second?.node ?? '';
    const isStuck = run.first({ kind: 'end', node: firstCaller })?.why !== 'ok';
    return {
      right: isStuck ? 3 : 0,
      happened: isStuck
        ? 'Neither service will ever finish.'
        : 'Both services finished their tasks.',
      because: isStuck
        ? prose`${other} made its call ${formatGap(first, second)} after ${firstCaller}. Each waits
          for the other, and serves no requests while it waits.`
        : run.variant === 'serves-meanwhile'
          ? 'Each service keeps serving requests while it waits for its own reply.'
          : `By chance, ${firstCaller} had its reply before ${other} started its work.`,
      decides: isStuck ? second : arrives,
      ...(isStuck ? { label: 'now each waits for the other' } : {}),
      shows: isStuck ? null : run.last({ kind: 'end' }),
      measure: timeFrom(arrives, begins),
    };
  },

  often: (variant) =>
    variant === 'crossed'
      ? {
          ask: 'In how many of 100 runs does neither of them finish?',
          counts: [3],
          yes: 'deadlocked',
          no: 'finished',
          by: {
            title: 'Start of the second service’s work, relative to the first service’s call',
            unit: 'ms',
          },
        }
      : null,
};

/** Finds the two calls, the arrival of the first call, and the start of the callee's own work. */
function findKeyEvents(run: RunHistory) {
  const first = run.first({ kind: 'send', type: 'g' });
  const other = first?.peer ?? '';
  return {
    first,
    second: run.first({ kind: 'send', type: 'g', node: other }),
    arrives: run.first({ kind: 'deliver', type: 'g', node: other }),
    begins: run.first({ kind: 'begin', node: other }),
  };
}
