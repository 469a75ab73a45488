/**
 * Challenge goals. A run solves a lesson's challenge if it uses the required method and has the
 * required result.
 */
import type { Verdict } from '../checkers/claim.ts';
import type { Goal, Lesson } from '../lesson/lesson.ts';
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

/** True unless the challenge asks for an edit and the unedited run already solves it. */
export function needsIntervention({ goal }: Lesson, cluster: Cluster, spec: RunSpec): boolean {
  if (goal?.by !== 'hand') return true;
  const { see, isReached } = createGoalWatcher(goal);
  const { verdicts } = runCluster(
    cluster,
    { ...spec, interventions: [] },
    { recorder: { event: see } },
  );
  return !isReached(verdicts);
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
