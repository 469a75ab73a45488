/** One comes late, or is one too many: what does the master do? */
import { apart, timeFrom } from '../../../sim-core/run/played.ts';
import type { Played } from '../../../sim-core/run/played.ts';
import { prose, type Answer, type Question } from '../../vocabulary.ts';

const found = { kind: 'end', node: 'master', type: 'Proxy' } as const;
const comes = { kind: 'begin', node: 'worker_2', type: 'Proxy' } as const;
const asks = { kind: 'deliver', node: 'master', peer: 'worker_3', type: 'check_in' } as const;

export const question: Question = {
  // In the others all come in time.
  variants: ['late', 'one-too-many'],
  stop: (run) => run.first(run.variant === 'late' ? comes : asks),

  ask: ({ variant }) =>
    variant === 'late'
      ? {
          text: prose`The master needs two workers, and gives up after 3.1 s. worker_1 is there, and
            worker_2 is starting only now: what will the master do?`,
          choices: [
            { text: 'begin with both', because: 'There is some time left.' },
            { text: 'begin with worker_1', because: 'One is better than none.' },
            { text: 'give up', because: 'It does not look all the time.' },
          ],
        }
      : {
          text: prose`The master needs two workers, and has found two. Now a third one sends it a
            message: what will the master do?`,
          choices: [
            { text: 'answer it', because: 'It is a worker like the others.' },
            { text: 'ignore it', because: 'It has all the workers that it needs.' },
            { text: 'end', because: 'It has no way to answer a stranger.' },
          ],
        },

  tell: (run) => (run.variant === 'late' ? searched(run) : answered(run)),
};

function searched(run: Played): Answer {
  const ends = run.first(found);
  const looks = run.all({ kind: 'timerFired', node: 'master', type: 'pause' });
  const last = looks.filter(({ index }) => index < (ends?.index ?? 0)).at(-2) ?? null;
  const late = run.first(comes);
  const hasBoth = ends?.why === 'ok';
  return {
    right: hasBoth ? 0 : 2,
    decides: late,
    shows: ends,
    measure: timeFrom(last, late),
    label: hasBoth ? 'in time' : 'The master has looked for the last time',
    happened: hasBoth ? 'The master began with both.' : 'The master gave up.',
    because: hasBoth
      ? 'worker_2 was there when the master looked again.'
      : prose`It had looked for the last time ${apart(last, late)} before worker_2 came. Then it
          slept, and gave up without looking again.`,
  };
}

function answered(run: Played): Answer {
  const ends = run.first({ kind: 'crash', node: 'master' });
  const answer = run.first({ kind: 'send', node: 'master', peer: 'worker_3', type: 'welcome' });
  return {
    right: ends ? 2 : answer ? 0 : 1,
    decides: ends ?? answer,
    shows: ends ?? answer,
    label: 'no socket for worker_3',
    happened: ends ? 'The master’s process ended.' : 'The master went on.',
    because: prose`It wanted to answer, but it has connected only to the two workers that it had
      found. In v0.3, a missing socket ends the process.`,
  };
}
