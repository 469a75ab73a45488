/**
 * What an application's machine imports. Its file may start a demo, or import a client that cannot
 * load here. Neither matters to a protocol, which takes only the machine.
 */
import { createActor, type AnyActorLogic, type AnyStateMachine } from 'xstate';
import { listStates } from '../../kernel/stepper.ts';

/** Returns XState's exports for creating an actor, which only the user's own code calls. */
export function wrapActors(isLoading: () => boolean): object {
  const create = (logic: AnyActorLogic, options?: object): object =>
    isLoading() ? createDemoActor(logic, options) : createActor(logic, options);
  return { createActor: create, interpret: create };
}

/** The actor does not start if it would wait in real time. */
function createDemoActor(logic: AnyActorLogic, options?: object): object {
  const actor = createActor(logic, { ...options, logger: () => {} });
  // Other kinds of logic have no root.
  const { root } = logic as Partial<AnyStateMachine>;
  const waits = !root || listStates(root).some(({ invoke, after }) => invoke[0] ?? after[0]);
  // XState throws an error in a later task unless there is an observer.
  const subscription = actor.subscribe({ error: () => {} });
  return Object.assign(actor, { subscribe: () => subscription }, waits && { start: () => actor });
}

/** Stands for the packages that connect a machine to a screen. Their functions do nothing. */
export const VIEW_BINDINGS: Readonly<Record<string, () => object>> = Object.fromEntries(
  'createActorContext createBrowserInspector createSkyInspector createWebSocketInspector'
    .split(' ')
    .map((name) => [name, () => ({})]),
);

/** Returns a `require` whose failure is thrown only when the code reads one of the exports. */
export function deferFailures(require: (name: string) => unknown): (name: string) => unknown {
  return (name) => {
    try {
      return require(name);
    } catch (error) {
      const get = (_: object, key: PropertyKey): true => {
        if (key === '__esModule') return true;
        throw error;
      };
      return new Proxy({}, { get });
    }
  };
}

/** The result of an async function that a file calls as it loads. It never settles. */
export const PENDING: object = Object.freeze(
  Object.fromEntries(['then', 'catch', 'finally'].map((name) => [name, () => PENDING])),
);
