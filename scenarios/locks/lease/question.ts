/** Question: the outcome when the lock holder may outlast its lease. */
import {
  formatGap,
  getField,
  timeFrom,
  type RunHistory,
} from '../../../sim-core/lesson/run-history.ts';
import { prose, type Answer, type Question } from '../../vocabulary.ts';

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
    const { first, other } = findOwners(run);
    return {
      text: prose`${first} holds the lock for ${String(run.parameters['lease'])} ms and adds 1 to a
        number in a file. ${other} wants to do the same. Will they conflict?`,
      choices: [
        { text: 'No, they take turns', because: 'That is what a lock is for.' },
        {
          text: 'Yes, one overwrites the other’s update',
          because: 'The lock may expire too early.',
        },
        { text: 'Yes, the file rejects one of them', because: 'One of them may arrive too late.' },
      ],
    };
  },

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
        happened: 'They took turns, and both updates were applied.',
        because: `${first} wrote *1* ${by} before ${other} read the file.`,
        decides: read,
        label: `${by} after ${first} wrote`,
        shows,
        measure,
      };
    }
    return {
      right: 1,
      happened: 'One overwrote the other’s update, which is lost.',
      because: prose`${first} was still working when its lock expired, and was not notified.
        ${other} got the lock and read the file ${by} before the first write.`,
      decides: run.first({ kind: 'timerFired', node: 'Redis', type: 'expiry' }),
      label: `${first}’s lock expires`,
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
        ? prose`${first} was still working when its lock expired. By then the file had seen
          ${other}’s higher token, so it knew that ${first} was late.`
        : prose`But ${rejected} held the lock. ${first} was delayed and fetched its token last, so
          ${first} got the higher token.`,
    decides: run.first({ kind: 'deliver', node: rejected, data: { error: 'number too low' } }),
    label: `${rejected} is rejected`,
  };
}

function findOwners(run: RunHistory) {
  const lock = run.first({ kind: 'fact', type: 'committed', data: { key: 'lock' } });
  const first = getField(lock, 'value');
  return { first, other: first === 'A' ? 'B' : 'A' };
}
