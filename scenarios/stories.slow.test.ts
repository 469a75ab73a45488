/** Checks the wording of every story step that occurs in a variant's run with the lesson's seed. */
import { expect, it } from 'vitest';
import { fillSentence } from '../sim-core/lesson/words/fill-sentence.ts';
import type { Variant } from '../sim-core/lesson/lesson.ts';
import type { Scenario } from '../sim-core/lesson/scenario.ts';
import { watchStory } from '../sim-core/lesson/story.ts';
import { run } from '../sim-core/run/run.ts';
import { openTrace } from '../sim-core/trace/trace.ts';
import { SCENARIOS } from './all.ts';

/** The stepper shows a sentence in two lines. */
const MAX_TEXT_LENGTH = 175;
const MAX_LABEL_LENGTH = 28;

/** Returns each text and label that lacks a placeholder's value, or is too long once filled. */
function findFaults(scenario: Scenario, { id: variant, story }: Variant): string[] {
  const { id, seed } = scenario.lesson;
  const spec = { scenario: id, variant, seed, parameters: {}, interventions: [] };
  const watch = watchStory(story);
  const result = run(scenario, spec, { record: true, recorder: { event: watch.see } });
  const trace = openTrace(result.trace!);
  return watch.found(result.verdicts).flatMap((event, beat) => {
    if (event < 0) return [];
    const check = (template: string, limit: number): string[] => {
      const filled = fillSentence(template, trace, event, story[beat]!.earlier);
      if (filled === null) return [`${variant}, not filled: ${template}`];
      return filled.length > limit ? [`${variant}, too long: ${filled}`] : [];
    };
    const { text, label = '' } = story[beat]!;
    return [...check(text, MAX_TEXT_LENGTH), ...check(label, MAX_LABEL_LENGTH)];
  });
}

it.each(SCENARIOS)('$lesson.id fills its placeholders, and has short steps', (scenario) => {
  expect(scenario.lesson.variants.flatMap((one) => findFaults(scenario, one))).toEqual([]);
});
