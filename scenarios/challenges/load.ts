/** Lazy loading of challenge graders. Grading an attempt loads only that challenge's family. */
import { assert } from '../../sim-core/base/assert.ts';
import type { Result } from '../../sim-core/base/result.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import {
  createEditChallenge,
  getScenarioId,
  type EditChallenge,
} from '../../sim-core/teaching/edit-challenge.ts';
import type { Challenge, AttemptResult } from '../../sim-core/teaching/challenge.ts';
import { checkAttempt, gradeAttempt } from '../../sim-core/teaching/grade.ts';
import {
  createPredictionChallenge,
  listScenarios,
  type Prediction,
} from '../../sim-core/teaching/prediction.ts';
import { loadScenariosFor } from '../load.ts';
import { CHALLENGES } from './all.ts';
import { aFriendFreesIt } from './make/a-friend-frees-it.ts';
import { forgetfulMajority } from './make/forgetful-majority.ts';
import { killToSave } from './make/kill-to-save.ts';
import { lostBooking } from './make/lost-booking.ts';
import { okAndGone } from './make/ok-and-gone.ts';
import { oldPriceWins } from './make/old-price-wins.ts';
import { rightVictim } from './make/right-victim.ts';
import { sleeper } from './make/sleeper.ts';
import { threeIsACrowd } from './make/three-is-a-crowd.ts';
import { oneMoreClient } from './predict/one-more-client.ts';
import { oneMoreServer } from './predict/one-more-server.ts';
import { onlyByWaiting } from './predict/only-by-waiting.ts';
import { sixtyPerCent } from './predict/sixty-per-cent.ts';
import { slowPeople } from './predict/slow-people.ts';

/** @param attempt the submitted attempt, not yet validated */
export async function gradeSubmission(attempt: unknown): Promise<Result<AttemptResult>> {
  const checked = checkAttempt(CHALLENGES, attempt);
  if (!checked.ok) return checked;
  const { challenge: id } = checked.value;
  const challenge = loaded.get(id) ?? (await loadChallenge(id));
  loaded.set(id, challenge);
  return gradeAttempt([challenge], checked.value);
}

/** Cache of loaded challenges. A prediction memoizes the results of its runs. */
const loaded = new Map<string, Challenge>();

/** Loads all challenges, in list order. */
export async function loadAllChallenges(): Promise<readonly Challenge[]> {
  return Promise.all(CHALLENGES.map(({ id }) => loadChallenge(id)));
}

/** Challenges in which the player edits a lesson's run. */
export const MAKE: readonly EditChallenge[] = [
  lostBooking,
  oldPriceWins,
  aFriendFreesIt,
  threeIsACrowd,
  okAndGone,
  killToSave,
  forgetfulMajority,
  sleeper,
  rightVictim,
];

/** Challenges in which the player predicts the outcome of a lesson's runs. */
export const PREDICT: readonly Prediction[] = [
  slowPeople,
  oneMoreServer,
  onlyByWaiting,
  oneMoreClient,
  sixtyPerCent,
];

/** Challenges that define their own scenarios. */
const LOADERS: { readonly [id: string]: () => Promise<{ readonly challenge: Challenge }> } = {
  'order/where-the-lock-goes': () => import('./order/where-the-lock-goes.ts'),
  'order/tidy-up': () => import('./order/tidy-up.ts'),
  'order/read-backwards': () => import('./order/read-backwards.ts'),
  'order/key-and-effect': () => import('./order/key-and-effect.ts'),
  'order/state-last': () => import('./order/state-last.ts'),
  'repair/refused-and-now': () => import('./repair/refused-and-now.ts'),
  'repair/ready-when-you-are': () => import('./repair/ready-when-you-are.ts'),
  'repair/three-switches': () => import('./repair/three-switches.ts'),
  'repair/one-behind': () => import('./repair/one-behind.ts'),
  'repair/one-more-thread': () => import('./repair/one-more-thread.ts'),
};

async function loadChallenge(id: string): Promise<Challenge> {
  const editChallenge = MAKE.find(({ card }) => card.id === id);
  if (editChallenge)
    return createEditChallenge(editChallenge, await loadScenario(getScenarioId(editChallenge)));
  const prediction = PREDICT.find(({ card }) => card.id === id);
  if (prediction)
    return createPredictionChallenge(
      prediction,
      await Promise.all(listScenarios(prediction).map(loadScenario)),
    );
  const load = LOADERS[id];
  assert(load !== undefined, `the challenge ${id} can be loaded`);
  return (await load()).challenge;
}

async function loadScenario(id: string): Promise<Scenario> {
  const scenario = (await loadScenariosFor(id)).find(({ lesson }) => lesson.id === id);
  assert(scenario !== undefined, `the scenario ${id} exists`);
  return scenario;
}
