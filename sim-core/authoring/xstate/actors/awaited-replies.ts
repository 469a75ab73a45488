/** The requests for whose replies a machine waits, as a script waits in `me.call`. */
import { getFields, getOwn } from '../../../base/text/fields.ts';
import type { Json } from '../../../base/json.ts';
import type { NodeView } from '../../../trace/event.ts';
import type { RoleDeclaration } from '../../program/declaration.ts';
import { nameChild, type ChartDeclaration, type StateDeclaration } from '../../program/machine.ts';
import { RUNTIME_FIELD } from '../../program/program.ts';
import { listActive } from './actor.ts';

export interface AwaitedReply {
  /** The name by which the user binds the actor. */
  readonly actor: string;
  readonly callId: string;
  readonly types: readonly string[];
  /** True if an `after` of the invoking state, or of a state around it, may end the wait. */
  readonly hasTimeout: boolean;
  /** True if the request also gets events or snapshots, so it may be meant to last. */
  readonly isStream: boolean;
}

export function mayAwaitReply({ machine }: RoleDeclaration): boolean {
  const mayAwait = ({ invoke, states }: StateDeclaration): boolean =>
    invoke.some(({ awaits }) => awaits) || Object.values(states).some(mayAwait);
  return machine !== null && [machine, ...machine.children].some(({ root }) => mayAwait(root));
}

/** Includes those of child machines. */
export function listAwaitedReplies({ machine }: RoleDeclaration, node: NodeView): AwaitedReply[] {
  if (!machine?.invokes || node.value === null) return [];
  const invoked = getFields(getFields(node.fields[RUNTIME_FIELD] ?? null)['invoked'] ?? null);
  const list = ({ root }: ChartDeclaration, parent: string, value: Json, isTimed: boolean) => {
    const active = listActive(root, value);
    return active.flatMap((state) =>
      state.invoke.flatMap(
        ({ id, actor, child, awaits: types, isStream = false }): AwaitedReply[] => {
          const name = nameChild(parent, id);
          const { callId, value: inner } = getFields(getOwn(invoked, name) ?? null);
          const hasTimeout = isTimed || active.some((one) => limitsTime(one, state));
          const chart = child === null ? undefined : machine.children[child];
          if (chart && inner !== undefined) return list(chart, name, inner, hasTimeout);
          if (!types || typeof callId !== 'string') return [];
          return [{ actor, callId, types, hasTimeout, isStream }];
        },
      ),
    );
  };
  return list(machine, node.name, node.value, false);
}

function limitsTime(outer: StateDeclaration, inner: StateDeclaration): boolean {
  const contains = (state: StateDeclaration): boolean =>
    state === inner || Object.values(state.states).some(contains);
  return Object.keys(outer.after).length > 0 && contains(outer);
}
