/** A lock lasts for a while, and its owner may take longer. */
import { apart, saidIn, timeFrom, type Played } from '../../../sim-core/run/played.ts';
import { prose, type Answer, type Question } from '../../vocabulary.ts';

const IN_THE_FILE = { kind: 'fact', node: 'file' } as const;

const FIRST_WRITE = {
  title: 'When the second one read the file, from the first write',
  unit: 'ms',
} as const;

export const question: Question = {
  // A lock without a time limit has another question.
  variants: ['lease', 'second-command', 'writes-checked', 'all-checked'],
  stop: { kind: 'fact', type: 'holds' },

  ask(run) {
    const { first, other } = ownersIn(run);
    return {
      text: prose`${first} has the lock for ${String(run.parameters['lease'])} ms, and adds 1 to a
        number in a file. ${other} wants to do the same: will they get in each other’s way?`,
      choices: [
        { text: 'No, they take turns', because: 'That is what a lock is for.' },
        {
          text: 'Yes, one writes over the other’s update',
          because: 'The lock may expire too early.',
        },
        { text: 'Yes, the file refuses one of them', because: 'One of them may come too late.' },
      ],
    };
  },

  tell(run) {
    const write = run.first({ ...IN_THE_FILE, type: 'committed' });
    const read = run.first({ ...IN_THE_FILE, type: 'read', nth: 2 });
    const result = saidIn(run.last({ ...IN_THE_FILE, type: 'committed' }), 'value');
    const isRefused = run.first({ kind: 'end', why: 'fail' }) !== null;
    const by = apart(write, read);
    const { first, other } = ownersIn(run);
    const shows = run.last({ kind: 'end' });
    const measure = timeFrom(write, read);
    if (isRefused) return { ...refusal(run), shows, measure };
    if (result === '2') {
      return {
        right: 0,
        happened: 'They took turns, and both updates are there.',
        because: `${first} had written its *1* ${by} before ${other} read the file.`,
        decides: read,
        label: `${by} after ${first} has written`,
        shows,
        measure,
      };
    }
    return {
      right: 1,
      happened: 'One wrote over the other’s update, which is lost.',
      because: prose`${first} was not done when its lock expired, and was not told. ${other} got the
        lock, and read the file ${by} before there was anything new in it.`,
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
    // Where the file checks numbers, it is not the time alone that decides.
    ...(variant === 'lease' ? { by: FIRST_WRITE } : {}),
  }),
};

function refusal(
  run: Played,
): Pick<Answer, 'right' | 'happened' | 'because' | 'decides' | 'label'> {
  const { first, other } = ownersIn(run);
  const end = run.first({ kind: 'end', why: 'fail' });
  const refused = end?.node ?? '';
  return {
    right: 2,
    happened: `The file refused ${refused}’s update, and no update is lost.`,
    because:
      refused === first
        ? prose`${first} was not done when its lock expired. ${other} had come with a higher number
          by then, so the file knew that ${first} was late.`
        : prose`But ${refused} was the one that had the lock. ${first} was late, and fetched its
          number only then: so it had the higher one.`,
    decides: run.first({ kind: 'deliver', node: refused, data: { error: 'number too low' } }),
    label: `${refused} is refused`,
  };
}

function ownersIn(run: Played) {
  const lock = run.first({ kind: 'fact', type: 'committed', data: { key: 'lock' } });
  const first = saidIn(lock, 'value');
  return { first, other: first === 'A' ? 'B' : 'A' };
}
