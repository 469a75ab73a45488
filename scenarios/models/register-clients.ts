/**
 * Register test harness, after Stateright's `actor/register.rs`. Two clients each put a value at
 * one server and then get from the next server. A message arrives at most once, in any order, and
 * only if its receiver acts on it. The history of calls is part of the state.
 */
import type { Json } from '../../sim-core/base/json.ts';
import type { Claim } from '../../sim-core/checkers/claims/claim.ts';
import { linearizable } from '../../sim-core/checkers/linearizability/linearizable.ts';
import { toAnyModel } from '../../sim-core/checkers/models/all.ts';
import { register } from '../../sim-core/checkers/models/register.ts';
import { begin, defineMachine, end, send } from '../../sim-core/kernel/parts/machine.ts';
import {
  defineNode,
  definePart,
  type NodeSpec,
  type Part,
} from '../../sim-core/kernel/parts/part.ts';
import type { MinimalModel } from '../../sim-core/lesson/scenario.ts';
import type { Guide } from '../../sim-core/trace/guide.ts';
import { numberedNames, MODEL_DEFAULTS } from './define/model.ts';
import { isNotEnabled, NOT_ENABLED } from './define/not-enabled.ts';

export const STATERIGHT = 'github.com/stateright/stateright';

/** A request's id only identifies it, so the diagram hides the id. */
export const REGISTER_GUIDE: Guide = {
  words: { fields: { id: '' } },
  happened: { linearizable: 'The history is not linearizable' },
};

/** Null if nothing has been put. */
export type Value = string | null;

/** `id` identifies the request. */
export type Put = { type: 'Put'; from: string; id: string; value: string };
export type Get = { type: 'Get'; from: string; id: string };
type GetOk = { readonly type: 'GetOk'; readonly value: Value };

/** A number and the server that chose it, which makes every stamp unique. */
export type Stamp = readonly [number, string];

export function isBefore([a, one]: Stamp, [b, other]: Stamp): boolean {
  return a < b || (a === b && one < other);
}

/** A server's static configuration. */
export interface ServerConfig {
  readonly self: string;
  /** The addresses of the other servers. */
  readonly peers: readonly string[];
  readonly majority: number;
}

export function createRegisterModel(
  size: number,
  createMachine: (cluster: ServerConfig) => Part['machine'],
): MinimalModel {
  const names = numberedNames('s', size);
  const addresses = names.map((name) => `${name}/server`);
  const servers = names.map((self, index) => {
    const peers = addresses.filter((_, other) => other !== index);
    const machine = createMachine({ self, peers, majority: Math.floor(size / 2) + 1 });
    const part = definePart({ name: 'server', machine, timers: {}, durable: [] });
    return defineNode(self, 'servers', [part]);
  });
  const at = (index: number) => addresses[index % size] ?? '';
  const clients = ['A', 'B'].map((name, index) => client(name, at(index), at(index + 1)));
  const nodes = [...clients, ...servers];
  return { ...MODEL_DEFAULTS, nodes, claims: [isLinearizable()], stateConstraint: isNotEnabled };
}

/** Creates a client that puts its own name as the value. */
function client(name: string, putsAt: string, getsAt: string): NodeSpec {
  const key = 'register';
  const args = { value: name };
  const machine = defineMachine<object, { type: 'PutOk' } | GetOk>()().createMachine({
    context: {},
    // Two leaders may both decide this client's value, and both reply.
    on: { PutOk: NOT_ENABLED },
    initial: 'putting',
    states: {
      putting: {
        entry: [
          begin(() => ({ operation: 'write', key, args })),
          send(() => ({ to: putsAt, type: 'Put', payload: { id: `${name} puts`, ...args } })),
        ],
        on: { PutOk: { target: 'getting', actions: end(() => ({ outcome: 'ok' })) } },
      },
      getting: {
        entry: [
          begin(() => ({ operation: 'read', key, args: {} })),
          send(() => ({ to: getsAt, type: 'Get', payload: { id: `${name} gets` } })),
        ],
        on: { GetOk: { target: 'done', actions: end(readResult) } },
      },
      done: {},
    },
  });
  const part = definePart({ name: 'client', machine, timers: {}, durable: [] });
  return defineNode(name, 'clients', [part]);
}

function readResult(_: object, { value }: GetOk) {
  return { outcome: 'ok', value } as const;
}

/**
 * Violated if the calls are not linearizable. Uses our checker, but stores the same state as
 * Stateright's `LinearizabilityTester`, so that the state counts match. That state lists each
 * client's calls. For each call, it records how many calls of each client had returned when the
 * call began.
 */
function isLinearizable(): Claim {
  const claimInfo = {
    name: 'linearizable',
    kind: 'always',
    sentence: 'One sequential order of the calls explains every response.',
    source: 'Herlihy and Wing, Linearizability (1990)',
  } as const;
  const claim = linearizable(claimInfo, toAnyModel(register));
  const monitor = (): ReturnType<Claim['monitor']> => {
    const checker = claim.monitor();
    const calls: Record<string, readonly Json[]> = {};
    const returned: Record<string, number> = {};
    return {
      see(event) {
        const { kind, node, data } = event;
        checker.see(event);
        calls[node] = [...(calls[node] ?? []), kind === 'begin' ? { ...returned } : data];
        if (kind === 'end') returned[node] = (returned[node] ?? 0) + 1;
      },
      state: () => calls,
      verdict: (run) => checker.verdict(run),
    };
  };
  return { ...claim, memory: { eventKinds: ['begin', 'end'], monitor } };
}
