/** Diagram hints. The messages and values that a lesson highlights must occur in its runs. */
import { expect, it } from 'vitest';
import type { Scenario } from '../../../sim-core/lesson/scenario.ts';
import { run } from '../../../sim-core/run/run.ts';
import { findValueIntervals } from '../../../sim-core/trace/value-intervals.ts';

export function checkDiagram(scenario: Scenario): void {
  if (!scenario.lesson.picture) return;
  const { messages = [], holds = [] } = scenario.lesson.picture;

  it('diagram: has the highlighted messages and the values shown on its lanes', () => {
    const [first = '', ...others] = scenario.lesson.variants.map(({ id }) => id);
    const firstTrace = recordRun(scenario, first);
    const hasMessages = messages.every((type) => firstTrace.types.includes(type));
    const hasValues = holds.every((held) => findValueIntervals(firstTrace, held).length > 0);
    // A few lessons highlight something that occurs only in another variant.
    const otherTraces =
      hasMessages && hasValues ? [] : others.map((variant) => recordRun(scenario, variant));
    const traces = [firstTrace, ...otherTraces];
    const types = traces.flatMap((data) => data.types);
    expect(types).toEqual(expect.arrayContaining([...messages]));
    for (const held of holds) {
      const texts = traces
        .flatMap((data) => findValueIntervals(data, held))
        .map(({ text }) => text);
      expect(texts.length, held.path.join('.')).toBeGreaterThan(0);
      // The text must fit beside the others on a lane.
      for (const text of texts) expect(text.length, text).toBeLessThanOrEqual(28);
    }
  });
}

function recordRun({ lesson, ...scenario }: Scenario, variant: string) {
  const spec = { scenario: lesson.id, variant, parameters: {}, interventions: [] };
  return run({ lesson, ...scenario }, { ...spec, seed: lesson.seed }, { record: true }).trace!;
}
