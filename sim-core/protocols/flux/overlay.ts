/**
 * The overlay network between brokers (`overlay.c`). A parent knows a child from its
 * `overlay.hello` until their connection breaks, and replies to any other broker with a disconnect
 * control message. A child that receives it exits with its whole subtree. systemd restarts them,
 * and they say hello again.
 *
 * A child's ZeroMQ socket reconnects automatically, so the child does not notice that its parent
 * crashed. It finds out from the restarted parent, or after a long time without a heartbeat.
 */
import type { Outgoing, PartCall, Payload, ReplyEffect } from '../../kernel/effects.ts';
import type { Connection } from './broken.ts';
import type { Wire } from './messages.ts';
import { isBroker, partOf, rankName, type Broker, type ModuleRpc } from './rules.ts';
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
export function unknownAtFirst(tree: Tree, rank: number, lives: number) {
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

function isAboutLink(input: { readonly type: string }): input is Connection {
  return input.type === 'link.up' || input.type === 'link.down';
}

/** `overlay_hello_parent` */
export function sayHello({ tree, rank }: Broker): Outgoing[] {
  return toParent({ tree, rank }, HELLO);
}

/** `hello_request_handler` */
export function welcome(_broker: Broker, { from }: Wire): ReplyEffect {
  return { to: partOf(from), type: WELCOME };
}

export function letIn({ lost }: Broker, { from }: Wire): Partial<Broker> {
  return { lost: lost.filter((one) => one !== from) };
}

/** Queues a module's request. flux-core loads modules only after the broker has joined. */
export function holdEarly({ early = [] }: Broker, asked: ModuleRpc): Partial<Broker> {
  const { matchtag, rpc, about, from: module } = asked;
  return { early: [...early, { matchtag, rpc, about, module }] };
}

export function takeEarly({ early = [] }: Broker): PartCall[] {
  return early.map((payload) => ({ part: 'broker', type: 'rpc', payload }));
}

export function forgetEarly(): Partial<Broker> {
  return { early: [] };
}

// Broken connections.

export function isParent({ tree, rank }: Pick<Broker, 'tree' | 'rank'>, { peer }: Connection) {
  const parent = parentOf(tree, rank);
  return parent !== null && peer === rankName(parent);
}

/** True if the connection was restored before either end sent anything, so neither noticed. */
export function isUnnoticed({ noticesBreaks = true }: Broker, { peer }: Connection): boolean {
  return !noticesBreaks && isBroker(peer);
}

/** `sync_cb` */
export function beat({ tree, rank }: Broker): Outgoing[] {
  return toParent({ tree, rank }, HEARTBEAT);
}

function toParent({ tree, rank }: Pick<Broker, 'tree' | 'rank'>, type: string): Outgoing[] {
  const parent = parentOf(tree, rank);
  return parent === null ? [] : [{ to: partOf(rankName(parent)), type, payload: { rank } }];
}

/** `child_cb`: true if the sender is a child that is not online. */
export function isUnknown({ lost }: Broker, { from }: Wire): boolean {
  return lost.includes(from);
}

export function reject(_broker: Broker, { from }: Wire): ReplyEffect {
  return { to: partOf(from), type: DISCONNECT };
}

/**
 * If breaks go unnoticed, a child sends no heartbeat when its connection is restored. A parent that
 * has restarted meanwhile rejects it immediately instead.
 */
export function isForgotten(broker: Broker, connection: Connection): boolean {
  return isUnnoticed(broker, connection) && broker.lost.includes(connection.peer);
}

export function rejectPeer(_broker: Broker, { peer }: Connection): ReplyEffect {
  return { to: partOf(peer), type: DISCONNECT };
}

// Shutdown. Children exit first, as in flux-core, where a broker waits for them.

export function dismiss(broker: Broker): Outgoing[] {
  return childrenOnline(broker).map((child) => ({ to: partOf(child), type: DISCONNECT }));
}

/** `spurn_hello`: a restarted child has to wait until this broker has restarted too. */
export function spurn({ lost }: Broker, { from }: Wire): Partial<Broker> {
  return lost.includes(from) ? {} : { lost: [...lost, from] };
}

export function isAlone(broker: Broker): boolean {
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
