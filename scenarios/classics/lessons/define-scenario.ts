/** The scenario of a classic. It runs as a user's file does, but always has a deadline. */
import type { Protocol } from '../../../sim-core/authoring/api/protocol.ts';
import type { Program } from '../../../sim-core/authoring/program/program.ts';
import { createProgram } from '../../../sim-core/authoring/loader/create-program.ts';
import { assembleScenario } from '../../../sim-core/authoring/scenario/assemble-scenario.ts';
import { assert } from '../../../sim-core/base/assert.ts';
import { ok } from '../../../sim-core/base/result.ts';
import type { Lesson } from '../../../sim-core/lesson/lesson.ts';
import type { Question, SampledOutcomes } from '../../../sim-core/lesson/question.ts';
import { withoutRestClaims, type Scenario } from '../../../sim-core/lesson/scenario.ts';
import type { LiveSetup } from '../live/setups.ts';

/**
 * The protocol is described on first use, so loading the family stays cheap.
 * @param sampled the lesson's `outcomes.json`
 * @param goLive adds the lesson's own settings of the live screen
 */
export function defineScenario(
  protocol: Protocol,
  lesson: Lesson,
  sampled: SampledOutcomes,
  goLive?: LiveSetup,
): Scenario {
  let scenario: Scenario | undefined;
  const getScenario = (): Scenario => (scenario ??= toScenario(protocol));
  const getQuestion = (): Question => {
    const { question } = getScenario();
    assert(question !== undefined, `“${protocol.title}” has a question`);
    return question;
  };
  return {
    lesson,
    question: deferQuestion(getQuestion, sampled),
    ...deferBuilds(getScenario, goLive),
    withParameters(fixed) {
      const built = getScenario().withParameters?.(fixed);
      assert(built !== undefined, 'a protocol takes parameters');
      return built.ok ? ok({ lesson, fixed, ...deferBuilds(() => built.value, goLive) }) : built;
    },
  };
}

function deferBuilds(
  get: () => Scenario,
  goLive?: LiveSetup,
): Pick<Scenario, 'build' | 'minimalModel'> {
  return {
    build(variant, parameters, ...settings) {
      const cluster = get().build(variant, parameters, ...settings);
      if (!goLive) return cluster;
      return { ...cluster, live: { ...cluster.live, ...goLive(variant, parameters, cluster) } };
    },
    minimalModel(...args) {
      const model = get().minimalModel?.(...args);
      return model ? withoutRestClaims(model) : null;
    },
  };
}

function deferQuestion(get: () => Question, sampled: SampledOutcomes): Question {
  return {
    sampled,
    ask: (run) => get().ask(run),
    tell: (run) => get().tell(run),
    get variants() {
      return get().variants ?? [];
    },
    get stop() {
      return get().stop;
    },
    get order() {
      return get().order ?? [];
    },
    get often() {
      return get().often ?? (() => null);
    },
  };
}

export function toScenario(protocol: Protocol): Scenario {
  // A bundle's line numbers mean nothing to a reader, so the module has no file.
  const program = createProgram({ file: '', load: () => protocol });
  const scenario = program.ok ? assembleScenario(withDeadline(program.value), null) : program;
  assert(scenario.ok, `“${protocol.title}” is valid. ${scenario.ok ? '' : scenario.error}`);
  return scenario.value;
}

/** Released links end at the default duration, whatever their seeds and edits leave to do. */
function withDeadline(program: Program): Program {
  return {
    ...program,
    build(setup) {
      const build = program.build(setup);
      if (!build.ok) return build;
      const { isOpenEnded: _, ...declaration } = build.value.declaration;
      return ok({ ...build.value, declaration });
    },
  };
}
