/**
 * References to actors. A machine gets a name wherever XState has a reference, because a name is
 * data: `order` is a node, and `order/payment` is an actor that it invokes. Released protocols
 * compare `self` with strings, so it must stay a primitive. Only `String.prototype` can give a
 * primitive an `id`. Its accessors return undefined, as before, except for an actor's name while a
 * machine's function runs.
 */
import type { NodeIdentity } from '../api/node.ts';
import { UsageError } from '../program/errors.ts';

/** What the names refer to, while a function of a machine runs. */
export const references = {
  nodes: null as { has(node: string): boolean } | null,
  node: '',
  /** Returns null if no machine on the node has this name and a state. */
  findSnapshot: null as ((actor: string) => object | null) | null,
};

/** The other members of an `ActorRef`. */
const UNAVAILABLE = 'send getPersistedSnapshot subscribe on stop ref src sessionId systemId system';

/** Call this before a machine's code first runs. */
export function defineReferences(): void {
  if (Object.hasOwn(String.prototype, 'id')) return;
  define('id', (name) => {
    const id = name.slice(name.lastIndexOf('/') + 1);
    return id.replaceAll('%2F', '/').replaceAll('%25', '%');
  });
  define('_parent', (name) => (name.includes('/') ? getParent(name) : undefined));
  define('getSnapshot', (name) => () => {
    const snapshot = references.findSnapshot?.(name);
    if (snapshot) return snapshot;
    throw new UsageError(`“${name}” has no snapshot. Only a running machine on this node has one.`);
  });
  for (const member of UNAVAILABLE.split(' ')) {
    define(member, (name) => {
      if (getNode(name) !== references.node) return undefined;
      const advice = 'Use sendTo or raise to send it an event, and system.get to find another.';
      throw new UsageError(`The actor “${name}” has an id, but no “${member}”. ${advice}`);
    });
  }
}

export function getParent(actor: string): string {
  return actor.slice(0, actor.lastIndexOf('/'));
}

export function getNode(actor: string): string {
  return actor.split('/', 1)[0] ?? '';
}

export function identifyNode(name: string, nodes: readonly string[]): NodeIdentity {
  return { name, index: nodes.indexOf(name), peers: nodes.filter((one) => one !== name) };
}

function define(member: string, read: (name: string) => unknown): void {
  Object.defineProperty(String.prototype, member, {
    configurable: true,
    get(this: string) {
      const name = String(this);
      return references.nodes?.has(getNode(name)) ? read(name) : undefined;
    },
  });
}
