/** Construction of system views. It is apart from their types, which the package publishes. */
import type { Payload } from '../parts/effects.ts';
import { listInFlight, listLinks, type Flight } from './links.ts';
import { readState, type MachineState } from '../parts/stepper.ts';
import type { MessageView, NodeView, SystemView } from '../events/system-view.ts';
import type { NodeState, World } from './world.ts';

export function viewWorld(world: World): SystemView {
  const known: { readonly source: MachineState | Payload | null; readonly view: NodeView }[] = [];
  return {
    getNode(index) {
      const node = world.nodes[index];
      if (!node) throw new Error('a claim must read an existing node');
      const source = node.parts[0]?.snapshot ?? node.parts[0]?.durable ?? null;
      const last = known[index];
      if (last?.source === source && last.view.status === getStatus(node)) return last.view;
      return (known[index] = { source, view: viewNode(node) }).view;
    },
    listMessages: () => [
      ...listLinks(world).flatMap(listInFlight).map(viewFlight),
      ...world.nodes.flatMap(viewInbox),
    ],
    getTime: () => world.now,
  };
}

export function viewNode(node: NodeState): NodeView {
  const { snapshot = null, durable = null } = node.parts[0] ?? {};
  const { value, context } = snapshot ? readState(snapshot) : { value: null, context: durable };
  return { name: node.name, status: getStatus(node), value, fields: context ?? {} };
}

export function viewFlight({ link, type, payload }: Flight): MessageView {
  return { from: link.from.name, to: link.to.name, type, payload };
}

/** Returns the messages that wait for a node that is paused or is writing to its disk. */
export function viewInbox({ name, threads }: NodeState): MessageView[] {
  return threads
    .flatMap(({ inbox }) => inbox)
    .flatMap(({ input: { type, from, request: _, replyTo: __, ...payload } }) => {
      // An input holds no undefined field.
      return from === undefined ? [] : [{ from, to: name, type, payload: payload as Payload }];
    });
}

function getStatus({ parts, lives }: NodeState): NodeView['status'] {
  if (parts[0]?.snapshot) return 'up';
  return lives > 0 ? 'down' : 'not started';
}
