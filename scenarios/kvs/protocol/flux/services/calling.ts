/**
 * A service that has to call another service before it can respond. Its handler waits in one of
 * three styles (RFC 9, General Guidelines).
 *
 *   blocking        ready --request / rpc--> asking (blocked) --response / respond--> ready
 *   asynchronous    ready --request / rpc, keep it--> ready --response / respond--> ready
 *   coroutine       ready --request / open a handler--> ready
 *                         its handler: asking --response / respond--> gone
 *
 * While a handler blocks, its reactor accepts only the response. Even requests that could be served
 * immediately have to wait.
 */
import type { AnyStateMachine } from 'xstate';
import { address } from '../../../../../sim-core/base/names.ts';
import type { Json } from '../../../../../sim-core/base/json.ts';
import {
  call,
  defineMachine,
  close,
  fact,
  open,
  update,
  when,
} from '../../../../../sim-core/kernel/parts/machine.ts';
import type {
  Close,
  Open,
  PartCall,
  Payload,
} from '../../../../../sim-core/kernel/parts/effects.ts';
import type { Fact } from '../../../../../sim-core/kernel/parts/facts.ts';
import {
  definePart,
  type Part,
  type PartInput,
} from '../../../../../sim-core/kernel/parts/part.ts';
import { respond, rpc } from '../nodes/api.ts';
import type { ModuleRequest, Msg, Response } from '../nodes/messages.ts';
import { rankName } from '../nodes/rules.ts';

export type WaitingStyle = 'blocking' | 'asynchronous' | 'coroutine';

export interface CallingServiceOptions {
  /** Service name. For example, `jobs` serves `jobs.submit`. */
  readonly name: string;
  /** The method that calls the other service. */
  readonly asks: string;
  /** Topic and rank of the call to the other service. */
  readonly other: { readonly topic: string; readonly nodeid: number };
  /** The method that responds immediately, with the payload `answer`. */
  readonly tells: string;
  readonly answer: Payload;
}

/** Creates the service's parts, which share one dedicated thread. */
export function callingService(
  service: CallingServiceOptions,
  waiting: WaitingStyle,
): readonly Part[] {
  const { name } = service;
  const common = { timers: {}, durable: [], thread: name };
  const part = definePart({ name, machine: MACHINES[waiting](service), ...common });
  if (waiting !== 'coroutine') return [part];
  const machine = createHandlerMachine(service);
  return [part, definePart({ name: getHandlerName(service), machine, instances: true, ...common })];
}

function getHandlerName({ name }: CallingServiceOptions): string {
  return `${name}-handler`;
}

type Service = {
  readonly self: string;
  /** Number of RPCs sent or handlers opened so far, used to number the next. */
  readonly matchtag: number;
  /** Requests that are waiting for the other service, by the matchtag of the outgoing call. */
  readonly open: { readonly [matchtag: string]: Msg };
};

type Request = ModuleRequest<string>;

const service = defineMachine<Service, Request | Response>()();

/** Cast because XState needs literal topic names, and these are parameters. */
const createMachine = service.createMachine as unknown as (definition: object) => AnyStateMachine;

const MACHINES: Readonly<
  Record<WaitingStyle, (service: CallingServiceOptions) => AnyStateMachine>
> = {
  blocking(service) {
    const { asks, ask, tell } = createActions(service);
    return createMachine({
      ...createBaseConfig(service),
      states: {
        ready: { on: { [asks]: { target: 'asking', actions: ask }, ...tell } },
        asking: {
          tags: 'blocking',
          meta: { awaits: isResponse },
          entry: fact((state: Service) => awaits(state, service)),
          on: {
            response: {
              target: 'ready',
              actions: [
                fact(resumes),
                fact(reportExecuted),
                call(forwardResponse),
                update(removePending),
              ],
            },
          },
        },
      },
    });
  },
  asynchronous(service) {
    const { asks, ask, tell } = createActions(service);
    return createMachine({
      ...createBaseConfig(service),
      states: {
        ready: {
          on: {
            [asks]: { actions: ask },
            ...tell,
            response: {
              guard: when(isOpen),
              actions: [fact(reportExecuted), call(forwardResponse), update(removePending)],
            },
          },
        },
      },
    });
  },
  coroutine(service) {
    const { asks, tell } = createActions(service);
    const begin = ({ matchtag }: Service, { msg }: Request): Open => ({
      part: getHandlerName(service),
      key: String(matchtag),
      payload: { msg: msg as Json },
    });
    return createMachine({
      ...createBaseConfig(service),
      states: {
        ready: { on: { [asks]: { actions: [update(incrementMatchtag), open(begin)] }, ...tell } },
      },
    });
  },
};

/** Creates the coroutine that handles one request from start to finish. */
function createHandlerMachine(service: CallingServiceOptions): AnyStateMachine {
  const part = getHandlerName(service);
  const { other } = service;
  const end = ({ key }: Handler): Close => ({ part, key });
  return createMachine({
    id: part,
    context: ({ input }: { readonly input: PartInput }) => ({ key: input.key, ...input.opened }),
    initial: 'asking',
    states: {
      asking: {
        entry: call(() => rpc({ matchtag: 1, ...other })),
        on: { response: { actions: [fact(reportHandled), call(respondToClient), close(end)] } },
      },
    },
  });
}

function createBaseConfig({ name }: CallingServiceOptions) {
  return {
    id: name,
    initial: 'ready',
    context: ({ input: { self } }: { readonly input: PartInput }): Service => ({
      self: address(self.node, self.part),
      matchtag: 0,
      open: {},
    }),
  };
}

function createActions({ asks, other, tells, answer: payload }: CallingServiceOptions) {
  const callOther = (state: Service): PartCall => rpc({ matchtag: state.matchtag, ...other });
  const respondImmediately = (_state: Service, { msg }: Request): PartCall =>
    respond(msg, { payload });
  return {
    asks,
    ask: [update(addPending), call(callOther)],
    tell: { [tells]: { actions: [fact(executes), call(respondImmediately)] } },
  };
}

function addPending({ matchtag, open }: Service, { msg }: Request): Partial<Service> {
  return { matchtag: matchtag + 1, open: { ...open, [matchtag + 1]: msg } };
}

function isOpen({ open }: Service, { matchtag }: Response): boolean {
  return Object.hasOwn(open, matchtag);
}

function isResponse(_state: Payload, { type }: { readonly type: string }): boolean {
  return type === 'response';
}

/** Forwards the other service's response to the client. */
function forwardResponse({ open }: Service, { matchtag, errnum, payload }: Response): PartCall[] {
  const msg = open[matchtag];
  return msg ? [respond(msg, { errnum, payload })] : [];
}

function reportExecuted({ open }: Service, { matchtag }: Response): Fact[] {
  const msg = open[matchtag];
  return msg ? [{ fact: 'executed', request: msg.request }] : [];
}

function removePending({ open }: Service, { matchtag }: Response): Partial<Service> {
  const { [matchtag]: _answered, ...others } = open;
  return { open: others };
}

function awaits({ self, matchtag }: Service, { other }: CallingServiceOptions): Fact {
  const [name = ''] = other.topic.split('.');
  const of = address(rankName(other.nodeid), name);
  return { fact: 'awaits', request: `${self}#${matchtag}`, of, by: self };
}

function resumes({ self }: Service, { matchtag }: Response): Fact {
  return { fact: 'resumes', request: `${self}#${matchtag}`, by: self };
}

function executes(_state: Service, { msg }: Request): Fact {
  return { fact: 'executed', request: msg.request };
}

// The coroutine.

type Handler = { readonly key: string; readonly msg: Msg };

function incrementMatchtag({ matchtag }: Service): Partial<Service> {
  return { matchtag: matchtag + 1 };
}

function reportHandled({ msg }: Handler): Fact {
  return { fact: 'executed', request: msg.request };
}

function respondToClient({ msg }: Handler, { errnum, payload }: Response): PartCall {
  return respond(msg, { errnum, payload });
}
