/**
 * References to actors. A machine gets a name wherever XState has a reference, because a name is
 * data: `order` is a node, and `order/payment` is an actor that it invokes. Released protocols
 * compare `self` with strings, so it must stay a primitive. Only `String.prototype` can give a
 * primitive an `id`. If the realm has other code, such as a user's tests, that object has the
 * accessors only while a function of a machine runs.
 */
import { realm } from '../../../conventions/realm.ts';
import type { NodeIdentity } from '../../api/node.ts';
import { UsageError } from '../../program/errors.ts';
import { SUCCESSOR } from '../../program/machine.ts';
import type { Definition } from '../../runtime/definition.ts';
import { getMachine } from './definition.ts';

/** What the names refer to. */
interface References {
  isName(text: string): boolean;
  readonly node: string;
  /** Called before the code gets a member. */
  check(name: string, member: string): void;
  /** Returns null if no machine on the node has this name and a state. */
  findSnapshot(actor: string): object | null;
}

let references: References | null = null;

/** The other members of an `ActorRef`. */
const UNAVAILABLE =
  'send getPersistedSnapshot subscribe on stop ref src sessionId systemId system'.split(' ');

const ACCESSORS = [
  toAccessor('id', (name) => toId(name.slice(name.lastIndexOf('/') + 1))),
  toAccessor('_parent', (name) => (name.includes('/') ? getParent(name) : undefined)),
  toAccessor('getSnapshot', (name) => () => {
    const snapshot = references?.findSnapshot(name);
    if (snapshot) return snapshot;
    throw new UsageError(`“${name}” has no snapshot. Only a running machine on this node has one.`);
  }),
  ...UNAVAILABLE.map((member) =>
    toAccessor(member, (name) => {
      if (getNode(name) !== references?.node) return undefined;
      throw refuseMember(name, member);
    }),
  ),
];

export function isUnavailable(member: string): boolean {
  return UNAVAILABLE.includes(member);
}

export function refuseMember(name: string, member: string): UsageError {
  const advice = 'Use sendTo or raise to send it an event, and system.get to find another.';
  return new UsageError(`The actor “${name}” has an id, but no “${member}”. ${advice}`);
}

/** True for a node's name, and for that of an actor which the node's machine can invoke. */
export function isActorName({ roleByNode, hasOldRules }: Definition, text: string): boolean {
  const role = roleByNode.get(getNode(text));
  if (role === undefined || hasOldRules || !text.includes('/')) return role !== undefined;
  const machine = getMachine(role);
  let charts = machine ? [machine.own] : [];
  for (const id of text.split('/').slice(1).map(toId)) {
    if (!charts.some(({ childIds }) => childIds.has(id))) return false;
    const children = charts.flatMap(({ machines }) => machines).filter((one) => one.id === id);
    charts = children.flatMap(({ child }) => machine?.charts[child + 1] ?? []);
  }
  return true;
}

function toId(part: string): string {
  return part.replaceAll(SUCCESSOR, '').replaceAll('%2F', '/').replaceAll('%25', '%');
}

/** Runs a function of a machine. */
export function withReferences<Value>(given: References, code: () => Value): Value {
  realm.undo ??= addAccessors();
  references = given;
  try {
    return code();
  } finally {
    references = null;
    if (realm.isShared) realm.undo();
  }
}

/**
 * Returns the function that removes them. One change of what `String.prototype` inherits would be
 * simpler, but V8 then turns off its fast paths for arrays, for the rest of the process.
 */
function addAccessors(): () => void {
  const added = ACCESSORS.filter(([member]) => !Object.hasOwn(String.prototype, member));
  for (const [member, accessor] of added) Object.defineProperty(String.prototype, member, accessor);
  return () => {
    for (const [member] of added.toReversed()) Reflect.deleteProperty(String.prototype, member);
    realm.undo = null;
  };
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

function toAccessor(member: string, read: (name: string) => unknown): [string, PropertyDescriptor] {
  function get(this: string): unknown {
    const name = String(this);
    if (!references?.isName(name)) return undefined;
    references.check(name, member);
    return read(name);
  }
  return [member, { configurable: true, get }];
}
