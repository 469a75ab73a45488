/**
 * Challenge goals. A run solves a lesson's challenge if it uses the required method and has the
 * required result.
 */
import type { Verdict } from '../checkers/claim.ts';
import type { Goal, Lesson } from '../lesson/lesson.ts';
import { withoutExtension } from '../lesson/edited-end.ts';
import type { PreparedRun } from './prepare.ts';
import { runCluster } from './run.ts';
import type { Cluster } from '../lesson/scenario.ts';
import type { RunSpec } from '../spec/spec.ts';
import { watchStory, type StoryWatcher } from '../lesson/story.ts';

export interface GoalWatcher {
  readonly see: StoryWatcher['see'];
  /** Call this after the run's claims have been evaluated. */
  isReached(verdicts: readonly Verdict[]): boolean;
}

/** Returns null if the user has not attempted the challenge. */
export function watchGoal(lesson: Lesson, spec: RunSpec): GoalWatcher | null {
  const { goal } = lesson;
  return goal && isAttempted(goal, lesson, spec) ? createGoalWatcher(goal) : null;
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

function isAttempted({ by, variant }: Goal, { parameters }: Lesson, spec: RunSpec): boolean {
  if (spec.variant !== variant) return false;
  if (by === 'hand') return spec.interventions.length > 0;
  if (by === 'seed') return spec.interventions.length === 0;
  if (by === 'text') return Object.values(spec.parameters).some((set) => typeof set === 'string');
  return Object.entries(by).every(([name, [least, most]]) => {
    const value = spec.parameters[name] ?? parameters.find((one) => one.name === name)?.usual;
    return typeof value === 'number' && value >= least && value <= most;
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
