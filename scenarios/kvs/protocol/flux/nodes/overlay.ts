/**
 * The overlay network between brokers (`overlay.c`). A parent knows a child from the child's
 * `overlay.hello` until their connection breaks. It replies to an unknown child with a disconnect
 * control message, and that child exits with its whole subtree. systemd restarts these brokers, and
 * they say hello again.
 *
 * A child's ZeroMQ socket reconnects automatically, so the child does not notice that its parent
 * crashed. It finds out from the restarted parent, or after a long time without a heartbeat.
 */
import type {
  Outgoing,
  PartCall,
  Payload,
  ReplyEffect,
} from '../../../../../sim-core/kernel/parts/effects.ts';
import type { LinkChange } from './disconnects.ts';
import type { WireMessage } from './messages.ts';
import { isBroker, getAddress, rankName, type Broker, type ModuleRpc } from './rules.ts';
import { childrenOf, parentOf, type Tree } from './tree.ts';

export const HELLO = 'overlay.hello';
export const WELCOME = 'overlay.hello response';

/** `CONTROL_HEARTBEAT`, sent by an otherwise idle child. */
export const HEARTBEAT = 'control heartbeat';

/** `CONTROL_DISCONNECT` */
export const DISCONNECT = 'control disconnect';

/**
 * Returns the children that are offline at startup: none when the instance starts, and all after a
 * restart.
 */
export function getInitiallyOffline(tree: Tree, rank: number, lives: number) {
  return lives === 0 ? [] : childrenOf(tree, rank).map(rankName);
}

// Rejoining after a restart.

/** The instance is complete when a run starts, so only a restarted broker has to join. */
export function hasToJoin({ lives = 0, rank }: Broker): boolean {
  return lives > 0 && rank > 0;
}

/** Inputs handled while joining. A disconnect then only means that the hello is still in flight. */
const JOINING: readonly string[] = [WELCOME, DISCONNECT, 'hello'];

/** True for inputs that a joining broker handles. All others wait. */
export function isAboutJoining(context: Payload, input: { readonly type: string }): boolean {
  if (JOINING.includes(input.type)) return true;
  return isAboutLink(input) && isParent(context as Broker, input);
}

function isAboutLink(input: { readonly type: string }): input is LinkChange {
  return input.type === 'link.up' || input.type === 'link.down';
}

/** Asks the parent to admit this broker (`overlay_hello_parent`). */
export function sayHello({ tree, rank }: Broker): Outgoing[] {
  return sendToParent({ tree, rank }, HELLO);
}

/** Responds to a child's hello (`hello_request_handler`). */
export function welcome(_broker: Broker, { from }: WireMessage): ReplyEffect {
  return { to: getAddress(from), type: WELCOME };
}

export function admitChild({ lost }: Broker, { from }: WireMessage): Partial<Broker> {
  return { lost: lost.filter((child) => child !== from) };
}

/** Queues a module's request. flux-core loads modules only after the broker has joined. */
export function queueEarlyRpc({ early = [] }: Broker, request: ModuleRpc): Partial<Broker> {
  const { matchtag, rpc, about, from: module } = request;
  return { early: [...early, { matchtag, rpc, about, module }] };
}

export function replayEarlyRpcs({ early = [] }: Broker): PartCall[] {
  return early.map((payload) => ({ part: 'broker', type: 'rpc', payload }));
}

export function clearEarlyRpcs(): Partial<Broker> {
  return { early: [] };
}

// Broken connections.

export function isParent({ tree, rank }: Pick<Broker, 'tree' | 'rank'>, { peer }: LinkChange) {
  const parent = parentOf(tree, rank);
  return parent !== null && peer === rankName(parent);
}

/** True if the connection was restored before either end sent anything, so neither noticed. */
export function isUnnoticed({ noticesBreaks = true }: Broker, { peer }: LinkChange): boolean {
  return !noticesBreaks && isBroker(peer);
}

/** Sends a heartbeat to the parent (`sync_cb`). */
export function sendHeartbeat({ tree, rank }: Broker): Outgoing[] {
  return sendToParent({ tree, rank }, HEARTBEAT);
}

function sendToParent({ tree, rank }: Pick<Broker, 'tree' | 'rank'>, type: string): Outgoing[] {
  const parent = parentOf(tree, rank);
  return parent === null ? [] : [{ to: getAddress(rankName(parent)), type, payload: { rank } }];
}

/** `child_cb`: true if the sender is a child that is not online. */
export function isUnknown({ lost }: Broker, { from }: WireMessage): boolean {
  return lost.includes(from);
}

export function reject(_broker: Broker, { from }: WireMessage): ReplyEffect {
  return { to: getAddress(from), type: DISCONNECT };
}

/**
 * True if a child that this broker no longer knows reconnects after an unnoticed break. Such a
 * child sends no heartbeat, so its restarted parent rejects it immediately.
 */
export function isForgotten(broker: Broker, connection: LinkChange): boolean {
  return isUnnoticed(broker, connection) && broker.lost.includes(connection.peer);
}

export function rejectPeer(_broker: Broker, { peer }: LinkChange): ReplyEffect {
  return { to: getAddress(peer), type: DISCONNECT };
}

/**
 * A simulated connection opens with its first message, so a child that has been silent does not see
 * it break. In Flux, the restarted parent rejects that child's next heartbeat.
 */
export function rejectIdleChildren({ hasIdleBrokers, lost }: Broker): Outgoing[] {
  return hasIdleBrokers ? lost.map((child) => ({ to: getAddress(child), type: DISCONNECT })) : [];
}

// Shutdown. Children exit first, as in flux-core, where a broker waits for them.

export function disconnectChildren(broker: Broker): Outgoing[] {
  return childrenOnline(broker).map((child) => ({ to: getAddress(child), type: DISCONNECT }));
}

/** `spurn_hello`: a restarted child has to wait until this broker has restarted too. */
export function spurnHello({ lost }: Broker, { from }: WireMessage): Partial<Broker> {
  return lost.includes(from) ? {} : { lost: [...lost, from] };
}

export function hasNoChildrenOnline(broker: Broker): boolean {
  return childrenOnline(broker).length === 0;
}

function childrenOnline({ tree, rank, lost }: Broker) {
  return childrenOf(tree, rank)
    .map(rankName)
    .filter((child) => !lost.includes(child));
}

export function exitCode(): number {
  return 1;
}
