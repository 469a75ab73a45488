/** The text of a lesson's `outcomes.json`. */
import type { SampledOutcomes } from '../../sim-core/lesson/question.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import { formatSource } from './files.ts';
import { getLessonFolder } from '../../sim-core/lesson/folder.ts';

export function outcomesPath({ lesson }: Scenario): string {
  return `${getLessonFolder(lesson.id)}/outcomes.json`;
}

export function printOutcomes(scenario: Scenario, outcomes: SampledOutcomes): Promise<string> {
  const rows = Object.entries(outcomes).map(([id, one]) => `"${id}": ${JSON.stringify(one)}`);
  return formatSource(outcomesPath(scenario), `{\n${rows.join(',\n')}\n}`);
}
