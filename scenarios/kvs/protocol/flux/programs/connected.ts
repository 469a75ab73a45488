/**
 * Program wrapper that recovers from a broken broker connection. Flux does not recover
 * automatically. The client has to reconnect, subscribe and watch again, check for missed changes,
 * and retry requests that got no response.
 */
import type { Part } from '../../../../../sim-core/kernel/parts/part.ts';
import { programPart, type CallFactory, type Program } from '../../../../shared/program/index.ts';
import { reconnect } from '../nodes/api.ts';
import { COMMS_ERROR } from '../nodes/handle.ts';
import { ERRNO } from '../nodes/messages.ts';

interface TypedInput {
  readonly type: string;
}

export type ConnectedProgram<Memory extends object, Input extends TypedInput> = Program<
  Memory,
  Input
> & {
  /**
   * State that subscribes or watches, which is re-entered after a reconnect. Default: stay in the
   * current state.
   */
  readonly opens?: string;
  /**
   * Calls to repeat after every reconnect: subscriptions, services and lookups of missed changes.
   * Default: none.
   */
  readonly again?: readonly CallFactory<Memory>[];
  /** Memory update when the connection breaks. Default: none. */
  readonly learns?: (memory: Memory) => Partial<Memory>;
  /** State that checks the outcome of an interrupted request. Default: retry the request. */
  readonly looks?: string;
};

export function connectedProgram<Memory extends object, Input extends TypedInput>({
  opens,
  again = [],
  looks,
  learns,
  ...program
}: ConnectedProgram<Memory, Input>): Part {
  const asks = (memory: Memory) => [reconnect(), ...again.map((ask) => ask(memory))];
  const recovery = { asks, ...(learns ? { learns } : {}) };
  const connects = opens === undefined ? recovery : { ...recovery, go: opens };
  const states = Object.entries(program.states).map(([name, state]) => {
    const isWaiting = state.asks !== undefined && Object.hasOwn(state.on ?? {}, 'result');
    const onCommsError = isWaiting
      ? { [COMMS_ERROR]: { ...recovery, go: opens ?? looks ?? name } }
      : {};
    return [name, { ...state, on: { ...ignoreResets(state.on), ...onCommsError } }];
  });
  return programPart<Memory, Input>({
    ...program,
    states: Object.fromEntries(states) as typeof program.states,
    // Cast because no program declares this input.
    always: { ...ignoreResets(program.always), [COMMS_ERROR]: connects } as object,
  });
}

/** Ignores the ECONNRESET response that ends a watch when the connection breaks. */
function ignoreResets(on: object = {}): object {
  const { response, ...others } = on as { readonly response?: unknown };
  if (response === undefined) return on;
  const transitions = Array.isArray(response) ? (response as unknown[]) : [response];
  const isReset = (errnum: number | undefined) => errnum === ERRNO.ECONNRESET;
  // The guard is anonymous, because the inspector would look for a name in the program's own files.
  const reset = { if: (_: unknown, { errnum }: { errnum?: number }) => isReset(errnum) };
  return { ...others, response: [reset, ...transitions] };
}
