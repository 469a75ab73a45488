/**
 * Challenge goals. A run solves a lesson's challenge if it uses the required method and has the
 * required result.
 */
import type { Verdict } from '../../checkers/claims/claim.ts';
import type { Goal, Lesson } from '../../lesson/lesson.ts';
import { withoutExtension } from '../../lesson/edited-end.ts';
import { areEditsAllowed } from './goal-edits.ts';
import type { PreparedRun } from '../prepare.ts';
import { runCluster } from '../run.ts';
import type { Cluster, Scenario } from '../../lesson/scenario.ts';
import type { RunSpec } from '../../spec/spec.ts';
import { watchStory, type StoryWatcher } from '../../lesson/story.ts';

export interface GoalWatcher {
  readonly see: StoryWatcher['see'];
  /** Call this after the run's claims have been evaluated. */
  isReached(verdicts: readonly Verdict[]): boolean;
}

type GoalScenario = Pick<Scenario, 'lesson' | 'question'>;

/** Returns null unless the user has attempted the challenge in the way that it states. */
export function watchGoal(scenario: GoalScenario, spec: RunSpec): GoalWatcher | null {
  const { goal } = scenario.lesson;
  return goal && isAttempted(goal, scenario, spec) ? createGoalWatcher(goal) : null;
}

/**
 * An extended run is judged at the lesson's own end, so that more time neither solves the challenge
 * nor spoils a solution.
 * @param watcher has seen the run that has these verdicts
 */
export function isSolved(
  { scenario: { lesson }, cluster, spec }: PreparedRun,
  watcher: GoalWatcher,
  verdicts: readonly Verdict[],
): boolean {
  const own = withoutExtension(spec);
  const { goal } = lesson;
  const isReached =
    own === spec ? watcher.isReached(verdicts) : goal && reaches(goal, cluster, own);
  return isReached === true && needsIntervention(lesson, cluster, own);
}

/** True unless the challenge asks for an edit and the unedited run already solves it. */
export function needsIntervention({ goal }: Lesson, cluster: Cluster, spec: RunSpec): boolean {
  return goal?.by !== 'hand' || !reaches(goal, cluster, { ...spec, interventions: [] });
}

function reaches(goal: Goal, cluster: Cluster, spec: RunSpec): boolean {
  const { see, isReached } = createGoalWatcher(goal);
  return isReached(runCluster(cluster, spec, { recorder: { event: see } }).verdicts);
}

function isAttempted({ by, variant, edits = {} }: Goal, scenario: GoalScenario, spec: RunSpec) {
  const { interventions } = spec;
  if (spec.variant !== variant) return false;
  if (by === 'hand') return interventions.length > 0 && areEditsAllowed(edits, interventions);
  if (interventions.length > 0) return false;
  const isTyped = Object.values(spec.parameters).some((set) => typeof set === 'string');
  if (by === 'text' && !isTyped) return false;
  return scenario.lesson.parameters.every(({ name, usual }) => {
    const value = spec.parameters[name] ?? usual;
    const range = typeof by === 'object' ? by[name] : undefined;
    if (range) return typeof value === 'number' && value >= range[0] && value <= range[1];
    const isUnchanged = value === usual || value === scenario.question?.parameters?.[name];
    return isUnchanged || (by === 'text' && typeof value === 'string');
  });
}

function createGoalWatcher({ shows = [], keeps = [] }: Goal): GoalWatcher {
  const { see, found } = watchStory(shows.map((when) => ({ when, text: '' })));
  return {
    see,
    isReached: (verdicts) =>
      found(verdicts).every((event) => event >= 0) &&
      keeps.every((name) => {
        return verdicts.some(({ claim, outcome }) => claim === name && outcome === 'holds');
      }),
  };
}
