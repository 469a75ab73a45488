/**
 * Grading benchmark. Grades each challenge once and reports the longest CPU time. A correct
 * solution is the worst case, because it is tried on every seed and in every order. A challenge
 * that is solved by editing a run costs only one run.
 */
import { loadAllChallenges } from '../../../scenarios/challenges/load.ts';
import { gradeAttempt } from '../../../sim-core/teaching/grade.ts';
import { cpuStopwatch, printFigures } from '../measure/figure.ts';
import { pickCases } from '../measure/workload.ts';

const SOLUTIONS: Readonly<Record<string, object>> = {
  'order/where-the-lock-goes': { tiles: ['lock', 'get', 'update', 'unlock'] },
  'order/tidy-up': { tiles: ['car', 'motorbike', 'newest'] },
  'order/read-backwards': { tiles: ['done', 'car', 'motorbike', 'begun'] },
  'order/key-and-effect': { tiles: ['look', 'both', 'answer'] },
  'order/state-last': { tiles: ['queue', 'execute', 'state'] },
  'repair/refused-and-now': { switches: { does: 'both' } },
  'repair/ready-when-you-are': { switches: { does: 'in-band' } },
  'repair/three-switches': {
    switches: { expires: 'late', release: 'remove_if', onSilence: 'look' },
  },
  'repair/one-behind': { switches: { does: 'fresh' } },
  'repair/one-more-thread': { switches: { does: 'first' } },
  'predict/slow-people': { guesses: { counter: 2, seat: 95 } },
  'predict/one-more-server': { guesses: { four: 'no', six: 'no' } },
  'predict/only-by-waiting': {
    guesses: {
      ways: ['both-update', 'a-put-b-update', 'a-update-b-put', 'get-then-compare-and-swap'],
    },
  },
  'predict/one-more-client': { guesses: { answered: '2' } },
  'predict/sixty-per-cent': { guesses: { five: '3', four: '2', one: 'never' } },
};

const challenges = await loadAllChallenges();
const unsolved = challenges.find(({ card }) => card.play.by !== 'hand' && !(card.id in SOLUTIONS));
if (unsolved) throw new Error(`The benchmark needs a solution for ${unsolved.card.id}.`);

const seconds = pickCases(challenges).map((challenge) => {
  const { id, play } = challenge.card;
  const attempt = play.by === 'hand' ? { link: play.start } : SOLUTIONS[id];
  const elapsed = cpuStopwatch();
  const graded = gradeAttempt([challenge], { challenge: id, ...attempt });
  if (!graded.ok || (play.by !== 'hand' && !graded.value.solved)) {
    throw new Error(`The benchmark has a wrong solution for ${id}.`);
  }
  return elapsed();
});

printFigures({ 'challenges.grading.slowestCpuSeconds': Math.max(...seconds) });
