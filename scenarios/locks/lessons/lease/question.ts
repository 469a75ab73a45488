/** Question: the outcome when the lock holder may outlast its lease. */
import {
  formatGap,
  getField,
  timeFrom,
  type RunHistory,
} from '../../../../sim-core/lesson/run-history.ts';
import { prose, type Answer, type Question } from '../../../shared/vocabulary.ts';
import sampled from './outcomes.json' with { type: 'json' };

const IN_THE_FILE = { kind: 'fact', node: 'file' } as const;

const FIRST_WRITE = {
  title: 'The second read of the file, relative to the first write',
  unit: 'ms',
} as const;

export const question: Question = {
  // The question does not apply to the variant without a lease.
  variants: ['lease', 'second-command', 'writes-checked', 'all-checked'],
  stop: { kind: 'fact', type: 'holds' },

  ask(run) {
    const lease = String(run.parameters['lease']);
    return {
      text: prose`The lease lasts ${lease} ms, and an update normally takes about 40 ms. The first
        holder may be paused for 130 ms during its update, without noticing.`,
      choices: [
        { text: 'Both updates are applied', because: 'That is what a lock is for.' },
        {
          text: 'One update overwrites the other',
          because: 'The lease expires too early.',
          whyNot: prose`Once the file has seen a higher token, even in a read, it rejects the holder
            of the lower one.`,
          violates: 'update-lost',
        },
        {
          text: 'The file rejects one of the updates',
          because: 'A late writer no longer holds the lock.',
          whyNot: 'The file knows nothing about the lock and accepts every write.',
        },
        {
          text: 'Redis blocks the late holder’s write',
          because: 'Redis knows that the lease has expired.',
          whyNot: prose`Writes go directly to the file. Redis only deletes its key, and cannot stop
            a process.`,
        },
      ],
    };
  },
  order: [2, 0, 3, 1],
  sampled,

  tell(run) {
    const write = run.first({ ...IN_THE_FILE, type: 'committed' });
    const read = run.first({ ...IN_THE_FILE, type: 'read', nth: 2 });
    const result = getField(run.last({ ...IN_THE_FILE, type: 'committed' }), 'value');
    const isRejected = run.first({ kind: 'end', why: 'fail' }) !== null;
    const by = formatGap(write, read);
    const { first, other } = findOwners(run);
    const shows = run.last({ kind: 'end' });
    const measure = timeFrom(write, read);
    if (isRejected) return { ...explainRejection(run), shows, measure };
    if (result === '2') {
      return {
        right: 0,
        happened: 'A and B took turns, and both updates were applied.',
        because: `${first} wrote *1* ${by} before ${other} read the file.`,
        decides: read,
        label: `${by} after ${first} wrote`,
        shows,
        measure,
      };
    }
    return {
      right: 1,
      happened: 'One update overwrote the other, which is lost.',
      because: prose`${first} ${describeDelay(run)} when its lease expired, and was not notified.
        ${other} got the lock and read the file ${by} before the first write.`,
      decides: run.first({ kind: 'timerFired', node: 'Redis', type: 'expiry' }),
      label: `${first}’s lease expires`,
      shows,
      measure,
    };
  },

  often: (variant) => ({
    ask: 'In how many of 100 runs is an update lost?',
    counts: [1],
    yes: 'lost an update',
    no: 'lost none',
    // If the file checks tokens, timing alone does not determine the outcome.
    ...(variant === 'lease' ? { by: FIRST_WRITE } : {}),
  }),
};

function explainRejection(
  run: RunHistory,
): Pick<Answer, 'right' | 'happened' | 'because' | 'decides' | 'label'> {
  const { first, other } = findOwners(run);
  const end = run.first({ kind: 'end', why: 'fail' });
  const rejected = end?.node ?? '';
  return {
    right: 2,
    happened: `The file rejected ${rejected}’s update, so no update is lost.`,
    because:
      rejected === first
        ? prose`${first} ${describeDelay(run)} when its lease expired. The file then saw
          ${other}’s higher token, so it knew that ${first} was late.`
        : prose`But ${rejected} held the lock. ${first} was delayed and fetched its token last, so
          ${first} got the higher token.`,
    decides: run.first({ kind: 'deliver', node: rejected, data: { error: 'number too low' } }),
    label: `${rejected} is rejected`,
  };
}

function describeDelay(run: RunHistory): string {
  const resumes = run.first({ kind: 'resume' });
  const expires = run.first({ kind: 'timerFired', node: 'Redis', type: 'expiry' });
  const pause = run.first({ kind: 'pause' });
  const isPaused = pause && resumes && expires && pause.at < expires.at && expires.at < resumes.at;
  return isPaused ? `was in a pause of ${formatGap(pause, resumes)}` : 'was still working';
}

function findOwners(run: RunHistory) {
  const lock = run.first({ kind: 'fact', type: 'committed', data: { key: 'lock' } });
  const first = getField(lock, 'value');
  return { first, other: first === 'A' ? 'B' : 'A' };
}
