/** The run of a system's introduction, as the page displays it. */
import { err, type Result } from '../../base/result.ts';
import { findIntroduction, type Introduction } from '../../lesson/introduction.ts';
import type { Scenario } from '../../lesson/scenario.ts';
import { runForDisplay, type RunPayload } from './display-run.ts';
import { findScenario } from '../prepare.ts';

/**
 * The result's spec does not reproduce the run, because a spec cannot remove a lesson's faults.
 * @param lesson any lesson about the system
 */
export function runIntroduction(
  scenarios: readonly Scenario[],
  lesson: string,
): Result<RunPayload> {
  const asked = findScenario(lesson, scenarios);
  if (!asked.ok) return asked;
  const introduction = findIntroduction(lesson, asked.value.family?.introductions ?? []);
  if (!introduction) return err(`${lesson} has no “How it works”.`);
  const base = findScenario(introduction.run.scenario, scenarios);
  if (!base.ok) return base;
  const spec = { ...introduction.run, interventions: [] };
  const options = { asks: false, isFrozen: false };
  return runForDisplay([toScenario(introduction, base.value)], spec, options);
}

function toScenario(introduction: Introduction, base: Scenario): Scenario {
  const { title, setting, summary, picture, story } = introduction;
  const lesson = {
    ...base.lesson,
    title: `How it works: ${title}`,
    setting,
    explanation: summary,
    picture: { ...base.lesson.picture, ...picture },
    variants: base.lesson.variants.map((variant) => ({ ...variant, story })),
  };
  return {
    ...base,
    lesson,
    build: (...args) => ({ ...base.build(...args), script: [], drawFaults: undefined }),
  };
}
