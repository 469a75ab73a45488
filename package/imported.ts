/**
 * Guards for a protocol that a test has imported. Its source was not compiled by Lightcone, so
 * nothing watches its variables. Instead, one seed runs twice before and after the work.
 */
import type { Protocol } from '../sim-core/authoring/api/protocol.ts';
import type { Program } from '../sim-core/authoring/program/program.ts';
import { clone } from '../sim-core/authoring/runtime/environment/clone.ts';
import { createProgram } from '../sim-core/authoring/loader/create-program.ts';
import { readNow, readRandom } from '../sim-core/authoring/runtime/environment/globals.ts';
import { createScenario } from '../sim-core/authoring/scenario/create-scenario.ts';
import { createLoopFinder } from '../sim-core/authoring/source/imported-loops.ts';
import { createImportedTest } from '../sim-core/authoring/source/limits/read-code.ts';
import { getBrokenInvariant } from '../sim-core/base/assert.ts';
import { ok } from '../sim-core/base/result.ts';
import type { Scenario } from '../sim-core/lesson/scenario.ts';
import { toSeedSpec } from '../sim-core/run/steps/example.ts';
import { buildCluster, runCluster } from '../sim-core/run/run.ts';
import { InputError, unwrap } from './input-error.ts';
import { readClosure } from './read-closure.ts';

const NOT_REPEATABLE =
  'The same seed gave two different runs. A handler or a claim probably changes a variable ' +
  'outside the nodes. Put that variable in a role’s state. To see its line, use loadProtocol.';

export function withImported<Value>(
  protocol: Protocol,
  work: (scenario: Scenario) => Value,
): Value {
  let replies: unknown[] | null = null;
  const findLoops = createLoopFinder(readClosure);
  const readers = { readClosure, findLoops, createSettlingTest: createImportedTest(readClosure) };
  const module = { file: null, isImported: true, ...readers, load: () => protocol };
  const program = unwrap(createProgram(module));
  const guarded = guardProgram(program, (reply) => replies?.push(reply));
  const scenario = unwrap(createScenario(guarded, null));
  // A fingerprint omits the nodes' states, so the code's own replies are compared.
  const record = (): string => {
    replies = [];
    for (const { id } of scenario.lesson.variants) {
      const spec = toSeedSpec(scenario, id, 1);
      // The search for an open end takes some runs only once.
      runCluster({ ...buildCluster(scenario, spec), openEnd: undefined }, spec);
    }
    const text = JSON.stringify(replies);
    replies = null;
    return text;
  };
  const first = record();
  const verify = (): void => {
    if (record() !== first) throw new InputError(NOT_REPEATABLE, { code: 'not-repeatable' });
  };
  verify();
  try {
    return work(scenario);
  } catch (error) {
    // The engine's invariants hold only for code that repeats itself.
    if (getBrokenInvariant(error) === null) throw error;
    throw new InputError(NOT_REPEATABLE, { code: 'not-repeatable', cause: error });
  } finally {
    verify();
  }
}

function guardProgram(program: Program, onReply: (reply: unknown) => void): Program {
  const observe = <Reply>(code: () => Reply): Reply => {
    const reply = withoutNondeterminism(code);
    onReply(reply);
    return reply;
  };
  return {
    title: program.title,
    build(setup) {
      const built = withoutNondeterminism(() => program.build(setup));
      if (!built.ok) return built;
      const build = built.value;
      return ok({
        ...build,
        step: (request) => observe(() => build.step(request)),
        callMachine: (request) => observe(() => withOwnClone(() => build.callMachine(request))),
        evaluate: (...args) => observe(() => build.evaluate(...args)),
      });
    },
  };
}

/** A machine's functions get proxies, which the host's `structuredClone` refuses. */
function withOwnClone<Value>(code: () => Value): Value {
  const before: unknown = Reflect.get(globalThis, 'structuredClone');
  Reflect.set(globalThis, 'structuredClone', clone);
  try {
    return code();
  } finally {
    Reflect.set(globalThis, 'structuredClone', before);
  }
}

function withoutNondeterminism<Value>(code: () => Value): Value {
  const random = Math.random;
  const now = Date.now;
  const prepare: unknown = Reflect.get(Error, 'prepareStackTrace');
  if (typeof prepare !== 'function') return withSources([readRandom, readNow], code);
  // A test runner formats stack traces with source maps, whose sorting draws random numbers.
  const prepareStackTrace = (...args: unknown[]): unknown =>
    withSources([random, now], () => Reflect.apply(prepare, Error, args));
  Object.assign(Error, { prepareStackTrace });
  try {
    return withSources([readRandom, readNow], code);
  } finally {
    Object.assign(Error, { prepareStackTrace: prepare });
  }
}

type Sources = readonly [random: () => number, now: () => number];

function withSources<Value>(sources: Sources, code: () => Value): Value {
  const before: Sources = [Math.random, Date.now];
  [Math.random, Date.now] = sources;
  try {
    return code();
  } finally {
    [Math.random, Date.now] = before;
  }
}
