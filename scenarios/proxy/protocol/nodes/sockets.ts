/**
 * Proxy sockets (`driver/zmq_driver.py`). Two receiving sockets are bound to the current
 * incarnation's ports. There is one PUSH socket per peer, and a single PUB socket that connects to
 * every peer's SUB. For both PUSH and PUB, the sender connects and the receiver binds.
 */
import type { Close, Open, PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import { callSocket, connectTo } from '../../../shared/zeromq/index.ts';
import { newCall } from './calling.ts';
import { getPeers, getPort, receiverAt, senderTo, type Proxy } from './proxy.ts';

export function bindUnicast(proxy: Proxy): Open {
  return { part: 'unicast_receiver', key: getPort(proxy), payload: { type: 'PULL' } };
}

/** v0.1 subscribes to everything. Later versions subscribe to their own type, as a plain prefix. */
export function bindBroadcast(proxy: Proxy): Open {
  const { version, component_type } = proxy.options;
  const topics = [version === 'v0.1' ? '' : component_type];
  return { part: 'broadcast_receiver', key: getPort(proxy), payload: { type: 'SUB', topics } };
}

function findPeerAddress(proxy: Proxy, to: string): string {
  return getPeers(proxy).find(({ name }) => name === to)?.address ?? '';
}

export function hasPeerToOpen({ toOpen }: Proxy): boolean {
  return toOpen.length > 0;
}

export function openNext(proxy: Proxy): Open {
  const [name = ''] = proxy.toOpen;
  const connects = [receiverAt(findPeerAddress(proxy, name), 'unicast')];
  return { part: 'unicast_sender', key: name, payload: { type: 'PUSH', connects } };
}

export function publishToNext(proxy: Proxy): PartCall {
  const [name = ''] = proxy.toOpen;
  const address = receiverAt(findPeerAddress(proxy, name), 'broadcast');
  return connectTo('broadcast_sender', 'connect', address);
}

export function markOpened({ toOpen }: Proxy): Partial<Proxy> {
  return { toOpen: toOpen.slice(1) };
}

export function hasPeerToClose({ toClose }: Proxy): boolean {
  return toClose.length > 0;
}

/** Closes the socket to a peer that has left. Messages still queued for it are lost. */
export function closeNext({ toClose: [peer] }: Proxy): Close {
  return { part: 'unicast_sender', key: peer?.name ?? '' };
}

export function stopPublishing({ toClose: [peer] }: Proxy): PartCall {
  const address = receiverAt(peer?.address ?? '', 'broadcast');
  return connectTo('broadcast_sender', 'disconnect', address);
}

export function markClosed({ toClose }: Proxy): Partial<Proxy> {
  return { toClose: toClose.slice(1) };
}

export interface CloseCall {
  readonly type: 'close';
  readonly from: string;
}

export function beginClose(_proxy: Proxy, { from }: CloseCall): Partial<Proxy> {
  return { call: newCall('close', from, { waits: true }) };
}

/**
 * `close()`. Returns once all queued messages have been sent, which never happens for a dead peer.
 */
export function closeSenders(proxy: Proxy): readonly PartCall[] {
  return getPeers(proxy).flatMap(({ name }) => [
    callSocket(senderTo(name), 'close'),
    callSocket(senderTo(name), 'term'),
  ]);
}

export function countClosed({ call }: Proxy): Partial<Proxy> {
  return call ? { call: { ...call, closed: call.closed + 1 } } : {};
}

export function areAllClosed(proxy: Proxy): boolean {
  return (proxy.call?.closed ?? 0) + 1 >= getPeers(proxy).length;
}
