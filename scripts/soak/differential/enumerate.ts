/** A model checker for random protocols without extras. It shares no logic with the engine. */
import { getItem } from '../../../sim-core/base/checked.ts';
import type { RandomProtocol } from './generate.ts';

interface Node {
  value: number;
  isUp: boolean;
  timers: string[];
  /** True if the running timers `short` and `long` are from one step. */
  isOrdered: boolean;
  /** The messages in flight to this node. */
  inbox: [kind: number, hops: number][];
}

interface State {
  nodes: Node[];
  hasCrashed: boolean;
  hasDuplicated: boolean;
}

/** Returns the ids of the claims that some run violates. */
export function enumerateViolations(protocol: RandomProtocol): Set<string> {
  const node = { value: 0, isUp: true, timers: ['go'], isOrdered: false, inbox: [] };
  const first = { nodes: [node, node], hasCrashed: false, hasDuplicated: false };
  const violated = new Set<string>();
  const seen = new Set([JSON.stringify(first)]);
  for (const text of seen) {
    const state: State = JSON.parse(text);
    const values = state.nodes.map(({ value }) => value).join('');
    violated.add(`never-${values}`);
    const isIdle = ({ timers, inbox, isUp }: Node): boolean =>
      timers.length + inbox.length === 0 && (isUp || protocol.crash === 'stops');
    if (state.nodes.every(isIdle)) violated.add(`end-${values}`);
    for (const next of [0, 1].flatMap((index) => listSuccessors(protocol, state, index))) {
      if (protocol.link === 'unordered') for (const { inbox } of next.nodes) inbox.sort();
      seen.add(JSON.stringify(next));
    }
  }
  return violated;
}

function listSuccessors(protocol: RandomProtocol, state: State, index: number): State[] {
  const { isUp, timers, isOrdered, inbox } = getItem(state.nodes, index);
  const fired = timers.flatMap((timer) => {
    if (timer === 'long' && isOrdered) return [];
    const next = edit(state, index, (node) => {
      node.timers = timers.filter((other) => other !== timer);
      node.isOrdered &&= timer === 'go';
    });
    if (timer === 'go') return [send(next, index, [0, 1])];
    return act(protocol, next, index, [timer === 'short' ? 2 : 3, 0]);
  });
  const arrived = inbox
    .slice(0, protocol.link === 'fifo' ? 1 : undefined)
    .flatMap((message, at) => {
      const without = edit(state, index, (node) => node.inbox.splice(at, 1));
      const mayDuplicate = protocol.duplicates && !state.hasDuplicated;
      return [
        ...(isUp ? act(protocol, without, index, message) : []),
        ...(!isUp || protocol.loses ? [without] : []),
        ...(mayDuplicate ? [{ ...send(state, 1 - index, message), hasDuplicated: true }] : []),
      ];
    });
  const restarts = !isUp && protocol.crash === 'restarts';
  const restarted = restarts ? [edit(state, index, (node) => (node.isUp = true))] : [];
  return [...fired, ...arrived, ...restarted, ...crash(protocol, state, index)];
}

/** A step writes its value first, and the node may then crash before each message. */
function act(
  protocol: RandomProtocol,
  state: State,
  index: number,
  [input, hops]: Node['inbox'][number],
): State[] {
  const table = getItem(getItem(protocol.tables, index), input);
  return getItem(table, getItem(state.nodes, index).value).flatMap(({ value, sends, timers }) => {
    let next = edit(state, index, (node) => (node.value = value));
    if (hops === 0) return [next];
    const crashed: State[] = [];
    for (const kind of sends) {
      crashed.push(...crash(protocol, next, index));
      next = send(next, index, [kind, hops - 1]);
    }
    const finished = edit(next, index, (node) => {
      node.timers = [...new Set([...node.timers, ...timers])].sort();
      if (timers.length > 0) node.isOrdered = timers.length === 2;
    });
    return [...crashed, finished];
  });
}

function crash(protocol: RandomProtocol, state: State, index: number): State[] {
  if (protocol.crash === null || state.hasCrashed) return [];
  const lost = { isUp: false, timers: [], isOrdered: false };
  const erased = protocol.isDurable ? lost : { ...lost, value: 0 };
  return [{ ...edit(state, index, (node) => Object.assign(node, erased)), hasCrashed: true }];
}

function send(state: State, from: number, message: Node['inbox'][number]): State {
  return edit(state, 1 - from, ({ inbox }) => inbox.push(message));
}

function edit(state: State, index: number, change: (node: Node) => unknown): State {
  const nodes = state.nodes.map((node) => ({ ...node, inbox: [...node.inbox] }));
  change(getItem(nodes, index));
  return { ...state, nodes };
}
