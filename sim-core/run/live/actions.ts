/**
 * Actions on a live run. The page, its console and the Playwright fixture all use these. An action
 * refers to the present, such as "the leader". It becomes an intervention with exact names.
 */
import { formatTimer } from '../../conventions/timer-names.ts';
import { unreachable } from '../../base/assert.ts';
import type { Range } from '../../base/random/integers.ts';
import type { NodeId } from '../../base/names.ts';
import { suggest } from '../../base/text/nearest.ts';
import { quoted } from '../../base/text/quoted.ts';
import { err, ok, type Result } from '../../base/result.ts';
import type { Micros } from '../../base/time.ts';
import { findCommandError, suggestCommand } from '../commands.ts';
import type { Fault, Intervention, Rule, TimedAction } from '../../spec/spec.ts';
import type { LiveMessage, LiveNode, LiveStatus, NetworkSettings } from './view.ts';

export type LiveAction =
  | { readonly type: NodeVerb; readonly node: string }
  /** Fires a timer now. `timer` defaults to the node's first, and `key` to any. */
  | {
      readonly type: 'timeout';
      readonly node: string;
      readonly timer?: string;
      readonly key?: string;
    }
  /** A single group is cut off from all other nodes. A node in no group reaches every node. */
  | { readonly type: 'partition'; readonly groups: readonly (readonly string[])[] }
  | { readonly type: 'heal' }
  | ({ readonly type: MessageVerb } & MessageFilter)
  /** Changes the loss, the latency or both from now on. */
  | { readonly type: 'network'; readonly loss?: number; readonly latency?: Range | null }
  /** `node` defaults to the first node that has the command and is up. */
  | {
      readonly type: 'command';
      readonly node?: string;
      readonly name: string;
      readonly args: readonly string[];
      /** Skips the cluster's `refuse`, as a link does. A test must be able to repeat any link. */
      readonly isForced?: true;
    };

export const NODE_VERBS = ['crash', 'restart', 'pause', 'resume', 'isolate'] as const;
export const MESSAGE_VERBS = ['drop', 'hold', 'release'] as const;

type NodeVerb = (typeof NODE_VERBS)[number];
type MessageVerb = (typeof MESSAGE_VERBS)[number];
type ActionOf<Type> = LiveAction & { readonly type: Type };

/** Selects the oldest message in flight that matches. */
export interface MessageFilter {
  readonly from: string;
  readonly to: string;
  /** The message's type. */
  readonly message?: string;
  /** Counted from 1 among the messages of this type on this link. */
  readonly number?: number;
  /** 0 is the original. */
  readonly copy?: number;
}

/** Returns the intervention, or a hint if the action cannot be done now. */
export function resolveAction(
  action: LiveAction,
  status: LiveStatus,
  at: Micros,
): Result<TimedAction> {
  const schedule = (fault: Result<Fault>): Result<TimedAction> =>
    fault.ok ? ok({ do: 'fault', at, fault: fault.value }) : fault;
  switch (action.type) {
    case 'crash':
    case 'restart':
    case 'pause':
    case 'resume':
    case 'isolate':
      return schedule(resolveNodeFault(action.type, action.node, status));
    case 'partition':
      return schedule(resolvePartition(action.groups, status));
    case 'heal':
      return schedule(status.isPartitioned ? ok({ type: 'heal' }) : err('There is no partition.'));
    case 'network':
      return schedule(resolveNetwork(action, status.network));
    case 'timeout':
      return resolveTimeout(action, status, at);
    case 'drop':
    case 'hold':
    case 'release':
      return resolveMessageEdit(action, status, at);
    case 'command':
      return resolveCommand(action, status, at);
    default:
      return unreachable(action);
  }
}

/** Finds a node by its name or an alias. Case matters only if it tells two nodes apart. */
export function findNode(written: string, { nodes, aliases }: LiveStatus): Result<LiveNode> {
  const lower = written.toLowerCase();
  const alias = Object.hasOwn(aliases, lower) ? aliases[lower] : undefined;
  const found =
    nodes.find(({ name }) => name === written) ??
    nodes.find(({ name }) => name === alias || name.toLowerCase() === lower);
  if (found) return ok(found);
  if (alias === '') return err(`There is no ${lower === 'crashed' ? 'crashed node' : lower} now.`);
  const names = [...nodes.map(({ name }) => name), ...Object.keys(aliases)];
  return err(`There is no node ${quoted(written)}. ${suggest(written, names)}`);
}

/** Returns the network settings at a time, as the actions have chosen them. */
export function readNetwork(interventions: readonly Intervention[], at: Micros): NetworkSettings {
  const changes = interventions.flatMap((one) =>
    one.do === 'fault' && one.at <= at && one.fault.type === 'weather' ? [one.fault.rules] : [],
  );
  const rules = changes.at(-1) ?? [];
  const chance = rules.find((rule) => rule.type === 'loss')?.chance;
  const latency = rules.find((rule) => rule.type === 'latency')?.latency;
  return {
    loss: chance ? Math.round((100 * chance.num) / chance.of) : 0,
    latency: latency?.shape === 'uniform' ? { low: latency.low, high: latency.high } : null,
  };
}

function resolveNodeFault(verb: NodeVerb, written: string, status: LiveStatus): Result<Fault> {
  const found = findNode(written, status);
  if (!found.ok) return found;
  const { name: node, is } = found.value;
  if (verb === 'isolate') return ok({ type: 'partition', wall: { type: verb, node } });
  if (is === 'down' && verb !== 'restart') return err(`${node} is down. Restart it first.`);
  if (is !== 'down' && verb === 'restart') return err(`${node} has not crashed.`);
  if (is === 'paused' && verb === 'pause') return err(`${node} is already paused.`);
  if (is === 'up' && verb === 'resume') return err(`${node} is not paused.`);
  return ok({ type: verb, node });
}

function resolvePartition(
  written: ActionOf<'partition'>['groups'],
  status: LiveStatus,
): Result<Fault> {
  const groups: NodeId[][] = [];
  for (const names of written) {
    groups.push([]);
    for (const name of names) {
      const node = findNode(name, status);
      if (!node.ok) return node;
      if (groups.flat().includes(node.value.name))
        return err(`${node.value.name} is named twice. A node can be on only one side.`);
      groups.at(-1)?.push(node.value.name);
    }
  }
  const all = status.nodes.map(({ name }) => name);
  if (groups.length === 1) groups.push(all.filter((name) => !groups[0]?.includes(name)));
  if (groups.length === 0 || groups.some((group) => group.length === 0))
    return err('A partition needs a node on each side.');
  return ok({ type: 'partition', wall: { type: 'groups', groups } });
}

export function resolveNetwork(change: ActionOf<'network'>, now: NetworkSettings): Result<Fault> {
  const { loss = now.loss, latency = now.latency } = change;
  if (!Number.isInteger(loss) || loss < 0 || loss > 100)
    return err('The loss should be a whole percentage from 0 to 100.');
  if (latency && latency.low > latency.high) return err('Write the least latency first.');
  const rules: Rule[] = [];
  if (loss > 0) rules.push({ type: 'loss', chance: { num: loss, of: 100 } });
  if (latency) rules.push({ type: 'latency', latency: { shape: 'uniform', ...latency } });
  return ok({ type: 'weather', rules });
}

function resolveTimeout(
  action: ActionOf<'timeout'>,
  status: LiveStatus,
  at: Micros,
): Result<TimedAction> {
  const node = findNode(action.node, status);
  if (!node.ok) return node;
  const { name, timers, is } = node.value;
  if (is === 'down') return err(`${name} is down. Restart it first.`);
  if (timers.length === 0) return err(`${name} has no timer running.`);
  const found = timers.find(
    ({ timer, key }) =>
      [timer, formatTimer(timer)].includes(action.timer ?? timer) && key === (action.key ?? key),
  );
  if (!found) {
    const names = timers.map(({ timer }) => formatTimer(timer));
    const hint = suggest(action.timer ?? '', names);
    return err(`${name} has no timer ${quoted(action.timer)} running. ${hint}`);
  }
  const { due: _, ...timer } = found;
  return ok({ do: 'hurry', at, ...timer });
}

function resolveMessageEdit(
  action: ActionOf<MessageVerb>,
  status: LiveStatus,
  at: Micros,
): Result<TimedAction> {
  const sender = findNode(action.from, status);
  const receiver = findNode(action.to, status);
  if (!sender.ok) return sender;
  if (!receiver.ok) return receiver;
  const from = sender.value.name;
  const to = receiver.value.name;
  const isEditable = ({ isHeld }: LiveMessage) =>
    action.type === 'drop' || isHeld === (action.type === 'release');
  const onLink = status.messages.filter((one) => one.from === from && one.to === to);
  const found = onLink.filter(isEditable).find(({ type, n, copy }) => {
    const { message = type, number = n + 1 } = action;
    const isType = type.toLowerCase() === message.toLowerCase();
    return isType && n + 1 === number && copy === (action.copy ?? copy);
  });
  if (!found) {
    const what = [action.message ?? 'message', action.number].join(' ').trimEnd();
    const where = action.type === 'release' ? 'held' : 'in flight';
    const others = onLink.filter(isEditable).map(({ type, n }) => `${type} ${n + 1}`);
    return err(`No ${what} from ${from} to ${to} is ${where}. ${suggest(what, others)}`.trimEnd());
  }
  const { type, n, copy } = found;
  return ok({ do: action.type === 'drop' ? 'dropAt' : action.type, at, from, to, type, n, copy });
}

function resolveCommand(
  action: ActionOf<'command'>,
  status: LiveStatus,
  at: Micros,
): Result<TimedAction> {
  const { name } = action;
  const owners = status.commands.filter((one) => one.name === name).map(({ node }) => node);
  const isUp = (owner: NodeId) => status.nodes.some((n) => n.name === owner && n.is === 'up');
  const written = action.node ?? owners.find(isUp) ?? owners[0];
  if (written === undefined) {
    const names = status.commands.map((one) => one.name);
    return err(describeNoCommand(name, names));
  }
  const node = findNode(written, status);
  if (!node.ok) return node;
  const spec = status.commands.find((one) => one.node === node.value.name && one.name === name);
  // An argument that names a node may be an alias, or differ in case.
  const args = action.args.map((given, index) => {
    const named = spec?.args[index]?.choices && findNode(given, status);
    return named?.ok && !spec?.args[index]?.choices?.includes(given) ? named.value.name : given;
  });
  const command = { node: node.value.name, name, args };
  const error = findCommandError(command, status.commands);
  if (error !== null) return err(error);
  if (node.value.is === 'down') return err(`${command.node} is down. Restart it first.`);
  return ok({ do: 'command', at, ...command });
}

/** @param verbs the built-in actions that the user may have meant */
export function describeNoCommand(
  written: string,
  names: readonly string[],
  verbs: readonly string[] = [],
): string {
  const hint = suggestCommand(written, names, verbs);
  return `There is no command ${quoted(written)}. ${hint}`.trimEnd();
}
