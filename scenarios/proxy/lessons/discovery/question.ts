/** Question: the master's reaction to a late worker or an extra one. */
import { formatGap, timeFrom } from '../../../../sim-core/lesson/run-history.ts';
import type { RunHistory } from '../../../../sim-core/lesson/run-history.ts';
import { prose, type Answer, type Question } from '../../../shared/vocabulary.ts';

const discoveryEnds = { kind: 'end', node: 'master', type: 'Proxy' } as const;
const lateStart = { kind: 'begin', node: 'worker_2', type: 'Proxy' } as const;
const extraCheckIn = {
  kind: 'deliver',
  node: 'master',
  peer: 'worker_3',
  type: 'check_in',
} as const;

export const question: Question = {
  // In the other variants, all workers start in time.
  variants: ['late', 'one-too-many'],
  stop: (run) => run.first(run.variant === 'late' ? lateStart : extraCheckIn),

  ask: ({ variant, parameters: { late = 0 } }) =>
    variant === 'late'
      ? {
          text: prose`worker_1 has registered. worker_2 is starting only now, between
            ${String(late)} and ${String(late + 1200)} ms after the master.
            What will the master do?`,
          choices: [
            {
              text: 'start with both workers',
              because: 'Its sleeps add up to 3.1 s, so there is time left.',
            },
            { text: 'start with worker_1 only', because: 'One is better than none.' },
            { text: 'give up with an error', because: 'It does not check continuously.' },
          ],
        }
      : {
          text: prose`The master has found worker_1 and worker_2, and its code replies to every
            check-in. Now one arrives from worker_3. What will the master do?`,
          choices: [
            { text: 'reply to worker_3', because: 'The sender is a worker like the others.' },
            { text: 'ignore the message', because: 'It has all the workers that it needs.' },
            { text: 'exit with an error', because: 'It cannot reply to an unknown peer.' },
          ],
        },

  tell: (run) => (run.variant === 'late' ? explainLateWorker(run) : explainExtraWorker(run)),
};

function explainLateWorker(run: RunHistory): Answer {
  const ends = run.first(discoveryEnds);
  const checks = run.all({ kind: 'timerFired', node: 'master', type: 'pause' });
  const last = checks.filter(({ index }) => index < (ends?.index ?? 0)).at(-2) ?? null;
  const late = run.first(lateStart);
  const hasBoth = ends?.why === 'ok';
  return {
    right: hasBoth ? 0 : 2,
    decides: late,
    shows: ends,
    measure: timeFrom(last, late),
    label: hasBoth ? 'in time' : 'The master has made its last check',
    happened: hasBoth ? 'The master started with both.' : 'The master gave up.',
    because: hasBoth
      ? 'worker_2 had registered when the master checked again.'
      : prose`The master made its last check ${formatGap(last, late)} before worker_2 started. The
        master then slept and gave up without checking again.`,
  };
}

function explainExtraWorker(run: RunHistory): Answer {
  const ends = run.first({ kind: 'crash', node: 'master' });
  const answer = run.first({ kind: 'send', node: 'master', peer: 'worker_3', type: 'welcome' });
  return {
    right: ends ? 2 : answer ? 0 : 1,
    decides: ends ?? answer,
    shows: ends ?? answer,
    label: 'no socket for worker_3',
    happened: ends ? 'The master’s process exited.' : 'The master continued.',
    because: prose`The master tried to reply, but it is connected only to the two workers that it
      found. In v0.3, a missing socket terminates the process.`,
  };
}
