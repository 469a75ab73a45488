/** Lazy loading of lessons and state machines, so that programs that need neither skip the cost. */
import type { Lesson } from '../sim-core/lesson/lesson.ts';
import type { Scenario } from '../sim-core/lesson/scenario.ts';

export async function loadLessons(): Promise<readonly Lesson[]> {
  return (await import('../scenarios/load.ts')).loadLessons();
}

/** Loads the scenarios of this id's family, or all scenarios if there is no such family. */
export async function loadScenarios(id: string): Promise<readonly Scenario[]> {
  return (await import('../scenarios/load.ts')).loadScenariosFor(id);
}
