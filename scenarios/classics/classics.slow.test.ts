/** Every classic is a short file in the public API, which runs the same in the playground. */
import { describe, expect, it } from 'vitest';
import { parseImports } from '../../scripts/tidy/imports.ts';
import { loadTrustedScenario } from '../../sim-core/authoring/source/load-trusted.ts';
import { toAlgorithmSource } from '../../sim-core/lesson/classic-source.ts';
import { run } from '../../sim-core/run/run.ts';
import { readText } from '../../sim-core/testing/repository.ts';
import { SCENARIOS } from './scenarios.ts';
import { getLessonFolder } from '../../sim-core/lesson/folder.ts';

describe.each(SCENARIOS)('$lesson.id', (scenario) => {
  const { id, seed, variants } = scenario.lesson;
  const path = `${getLessonFolder(id)}/protocol.ts`;
  const source = readText(path)!;
  const algorithm = toAlgorithmSource(source);

  it('imports only the public API, and is short', () => {
    expect(parseImports(path, source).map(({ specifier }) => specifier)).toEqual(['#lightcone']);
    // Commands bring their handlers, and claims that do not depend on the script.
    const limit = algorithm.includes('.command(') ? 165 : 110;
    expect(algorithm.trimEnd().split('\n').length).toBeLessThanOrEqual(limit);
    expect(readText(`${getLessonFolder(id)}/lesson.ts`)!.split('\n').length).toBeLessThanOrEqual(
      120,
    );
  });

  it('shows students none of the lesson’s texts with the code', () => {
    expect(algorithm).not.toMatch(/sim\.(?:lesson|question|step)\b/);
  });

  it.each([
    ['its source', source.replace('#lightcone', 'lightcone')],
    ['its algorithm', algorithm],
  ])('gives the same runs and verdicts when %s is loaded as a user’s file', (_, text) => {
    const edited = loadTrustedScenario(text).value!;
    for (const { id: variant } of variants) {
      const [lesson, file] = [scenario, edited].map((one) => {
        const spec = { scenario: one.lesson.id, variant, seed, parameters: {}, interventions: [] };
        const { fingerprint, verdicts } = run(one, spec);
        return [fingerprint, verdicts.map(({ outcome }) => outcome)];
      });
      expect(file, variant).toEqual(lesson);
    }
  });

  it('states the rate of every violation', () => {
    const unstated = variants
      .flatMap((variant) => Object.entries(variant.expect))
      .filter(([, one]) => one.is === 'sometimes' && !one.isObservation && !one.share);
    expect(unstated).toEqual([]);
  });
});
