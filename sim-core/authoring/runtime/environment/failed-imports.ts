/**
 * What an application's machine imports. Its file may start a demo, or import a client that cannot
 * load here. Neither matters to a protocol, which takes only the machine.
 */
import { createActor, createMachine, setup, SimulatedClock } from 'xstate';
import { type AnyActorLogic, type AnyStateMachine } from 'xstate';
import { stripNpm, VIEW_PACKAGES } from '../../../conventions/machine-file.ts';
import { quoted } from '../../../base/text/quoted.ts';
import { listStates } from '../../../kernel/parts/stepper.ts';
import { blameMachine, describeError, UsageError } from '../../program/errors.ts';
import { checkValue, createStandIn, noteSkipped } from '../memory/stand-ins.ts';

/** The import of a module that the source does not carry. */
export class UncarriedError extends UsageError {}

/** The import of a module that the bundler could not find or carry. */
export class FailedImportError extends UsageError {}

/** The import of one of Node's own modules. */
export class NodeModuleError extends UsageError {}

/** Returns XState's exports for creating an actor, which only the user's own code calls. */
export function wrapActors(isLoading: () => boolean): object {
  const create = (logic: AnyActorLogic, options?: object): object =>
    isLoading() ? createDemoActor(logic, options) : createActor(logic, options);
  return { createActor: create, interpret: create };
}

/** A state value is data, which has at most 64 levels. */
const MAX_STATE_DEPTH = 64;

/** Throws for states that are nested too deeply, before XState overflows the stack. */
export function checkDepth<Config>(config: Config): Config {
  let level: unknown[] = [config];
  for (let depth = 0; level.length > 0; depth++) {
    if (depth > MAX_STATE_DEPTH + 1)
      throw new UsageError(`The machine’s states are nested over ${MAX_STATE_DEPTH} levels deep.`);
    level = [...new Set(level.flatMap((state) => Object.values(Object(state).states ?? {})))];
  }
  return config;
}

/** XState's exports for creating a machine, with `checkDepth`. */
export const MACHINE_CREATORS: object = {
  createMachine: (config: never, given: never) => createMachine(checkDepth(config), given),
  setup(given: never): object {
    const creator = setup(given);
    return {
      ...creator,
      createMachine: (config: never) => creator.createMachine(checkDepth(config)),
    };
  },
};

/** Its timers never fire, and it does not start if it would run an actor's own code. */
function createDemoActor(logic: AnyActorLogic, options?: object): object {
  const clock = new SimulatedClock();
  const actor = createActor(logic, { clock, ...options, logger: () => {} });
  // Other kinds of logic have no root.
  const { root } = logic as Partial<AnyStateMachine>;
  const invokes = !root || listStates(root).some(({ invoke }) => invoke.length > 0);
  // XState throws an error in a later task unless every observer takes errors.
  const subscribe = actor.subscribe.bind(actor);
  const observe = (next: unknown, error = () => {}, complete?: () => void) =>
    subscribe(
      typeof next === 'function' ? Object({ next, error, complete }) : { error, ...Object(next) },
    );
  observe({});
  return Object.assign(actor, { subscribe: observe }, invokes && { start: () => actor });
}

/** @param isBare true for `import 'name'`, which is there for its effect */
type Require = (name: string, isBare?: boolean) => unknown;

const ASSET = /\.(?:s?css|sass|less|svg|png|jpe?g|gif|webp|woff2?)(?:\?.*)?$/;

/** Returns a `require` whose failure is thrown only when the code uses one of the exports. */
export function deferFailures(require: (name: string) => unknown): Require {
  return (name, isBare = false) => {
    try {
      return require(name);
    } catch (error) {
      const fail = (): never => {
        throw explainFailure(stripNpm(name), blameMachine(error));
      };
      const isHarmless = VIEW_PACKAGES.includes(stripNpm(name)) || ASSET.test(name);
      if (isBare && !isHarmless) noteSkipped(name, fail);
      const standIn = createStandIn(fail, isHarmless ? undefined : name);
      const get = (_: object, key: PropertyKey): unknown =>
        key === '__esModule' || Reflect.get(standIn, key);
      return new Proxy({}, { get, ownKeys: fail });
    }
  };
}

function explainFailure(name: string, error: unknown): unknown {
  const stub = 'map it to a stub with “paths” in tsconfig.json';
  const isPackage = /^@?\w/.test(name);
  if (VIEW_PACKAGES.includes(name))
    return new UsageError(`A protocol never loads ${quoted(name)}. Export the machine itself.`);
  // A new error has the line of the use.
  if (error instanceof UncarriedError || error instanceof FailedImportError)
    return new UsageError(error.message);
  if (!isPackage || !(error instanceof Error)) return error;
  const reason = error.message.replace(/\.$/, '');
  // All packages share one script, so only the stack tells which one has failed.
  const problem = `A package cannot load: ${reason}. To go without it, ${stub}.`;
  return Object.assign(new UsageError(problem), { stack: error.stack });
}

/** Throws if the logic is a stand-in. It may be a machine, whose own actors are then unknown. */
export function checkLoaded(actor: string, logic: unknown): void {
  try {
    checkValue(logic);
  } catch (error) {
    const reason = describeError(error, '').error;
    const advice = 'If the actor is not a machine, you can bind it in “actors” instead.';
    throw new UsageError(`The actor “${actor}” did not load. ${reason} ${advice}`);
  }
}

/** Stands for JSX's `createElement`. */
export const JSX: object = createStandIn(() => {
  throw new UsageError('A protocol cannot use JSX. Name the action in “ignore”.');
});

/** The result of an async function that a file calls as it loads. It never settles. */
export const PENDING: object = Object.freeze(
  Object.fromEntries(['then', 'catch', 'finally'].map((name) => [name, () => PENDING])),
);
