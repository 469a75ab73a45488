/** The content of the live screen's menus, as plain data. */
import { formatUsage, type NodeCommand } from '../../../sim-core/run/commands.ts';
import type { CommandOffer } from '../../../sim-core/lesson/live.ts';
import type { LiveAction, MessageFilter } from '../../../sim-core/run/live/actions.ts';
import { fillExample } from '../../../sim-core/run/live/completion.ts';
import type { LiveMessage, LiveNode, LiveStatus } from '../../../sim-core/run/live/view.ts';
import type { Command, MessageName, TimerName } from '../../../sim-core/spec/spec.ts';
import { formatCommand, formatWord } from '../../../sim-core/trace/faults/phrases.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { findTimedActor } from '../../../sim-core/trace/user-events.ts';
import { formatTimer } from '../editing/offers/timers.ts';
import { formatSides, listSplits } from './splits.ts';
import { findSend, nameMessage } from '../../../sim-core/trace/words/messages.ts';
import { getFields, getFormatter } from '../../model/text/format-data.ts';

export interface MenuContext {
  readonly status: LiveStatus;
  readonly trace: Trace;
  /** The commands of the run so far. */
  readonly earlier: readonly Command[];
}

export interface Menu {
  readonly name: string;
  readonly note?: string;
  readonly sections: readonly Section[];
  /** The nodes among which the user can choose one side of a partition. */
  readonly sides?: readonly string[];
}

export interface Section {
  /** A section with a subject is one row: the subject, and then its items. */
  readonly subject?: string;
  /** The fields of the message that the items act on. */
  readonly fields?: readonly string[];
  readonly items: readonly Item[];
}

export interface Item {
  readonly label: string;
  /** The name of the node's command that the item gives. */
  readonly command?: string;
  readonly detail?: string;
  readonly title?: string;
  /** A text is the start of a line, which the user completes in the console. */
  readonly action: LiveAction | string;
}

const HEAL: Item = { label: 'Heal', title: 'Ends every partition', action: { type: 'heal' } };
const MAX_TIMERS = 3;

export function buildNodeMenu(name: string, { status, trace, earlier }: MenuContext): Menu {
  const node = status.nodes.find((one) => one.name === name);
  if (!node) return { name, sections: [] };
  const timers = (node.is === 'up' ? node.timers : []).map((timer): Item => ({
    label: nameTimeout(timer, trace),
    action: { type: 'timeout', node: name, timer: timer.timer, key: timer.key },
  }));
  const faults: Item[] = [
    ...FAULTS[node.is].map(([label, type]) => ({ label, action: { type, node: name } })),
    ...timers.filter(isFirstWithLabel).slice(0, MAX_TIMERS),
    { label: 'Isolate', action: { type: 'isolate', node: name } },
    ...(status.isPartitioned ? [HEAL] : []),
  ];
  const offers = status.offers.filter(({ on }) => on === name).map(toOfferItem);
  const own = node.is === 'down' ? [] : listOwnCommands(name, status);
  const commands = own.map((command) => toCommandItem(command, earlier));
  return { name, sections: [{ items: faults }, { items: offers }, { items: commands }] };
}

const FAULTS = {
  up: [
    ['Crash', 'crash'],
    ['Pause', 'pause'],
  ],
  paused: [
    ['Resume', 'resume'],
    ['Crash', 'crash'],
  ],
  down: [['Restart', 'restart']],
} as const satisfies Record<LiveNode['is'], unknown>;

function nameTimeout(name: TimerName, trace: Trace): string {
  const actor = findTimedActor(name.node, name.timer, name.key);
  if (actor !== null) return `End ${actor} now`;
  const timer = formatTimer(name, trace.data.guide?.words);
  return timer === 'timeout' ? 'Time out' : `Time out: fire ${timer} now`;
}

function isFirstWithLabel({ label }: Item, index: number, items: readonly Item[]): boolean {
  return items.findIndex((item) => item.label === label) === index;
}

/** Lists a node's commands, without those that are offered on the nodes that they name. */
export function listOwnCommands(node: string, { commands, offers, nodes }: LiveStatus) {
  const isNode = (word: string): boolean => nodes.some(({ name }) => name === word);
  const isOffered = ({ args: [first, second] }: NodeCommand): boolean =>
    offers.length > 0 && second === undefined && first?.choices?.every(isNode) === true;
  return commands.filter((command) => command.node === node && !isOffered(command));
}

/** Gives the examples as arguments. If one is missing, the user writes the rest in the console. */
export function toCommandItem(command: NodeCommand, earlier: readonly Command[]): Item {
  const { node, name, about: title } = command;
  const examples = command.args.map(({ example, choices }) =>
    example === undefined ? choices?.[0] : fillExample(example, name, earlier),
  );
  const args = examples.filter((example) => example !== undefined);
  if (args.length < examples.length)
    return {
      label: formatUsage(command),
      command: name,
      title,
      action: `${formatWord(node)} ${formatWord(name)} `,
    };
  return {
    label: formatCommand({ name, args }),
    command: name,
    title,
    action: { type: 'command', node, name, args },
  };
}

function toOfferItem({ label, command }: CommandOffer): Item {
  return { label, action: { type: 'command', ...command } };
}

/** Lists the nodes that have an offer with this label. */
export function buildOfferMenu(name: string, { status }: MenuContext): Menu {
  const offers = status.offers.filter(({ label }) => label === name);
  if (offers.length === 0) return { name, note: 'This applies to no node now.', sections: [] };
  return {
    name,
    sections: [{ items: offers.map((one) => toOfferItem({ ...one, label: one.on })) }],
  };
}

export function buildMessageMenu(wanted: MessageName, { status, trace }: MenuContext): Menu {
  const fields = ['from', 'to', 'type', 'n', 'copy'] as const;
  const message = status.messages.find((one) => fields.every((key) => one[key] === wanted[key]));
  if (message)
    return {
      name: describeRoute(message, trace),
      sections: [{ fields: listFields(message, trace), items: listMessageItems(message) }],
    };
  const name = `${wanted.type} from ${wanted.from} to ${wanted.to}`;
  return { name, note: 'This message is no longer in flight. Rewind to act on it.', sections: [] };
}

const MAX_MESSAGES = 60;

/** Lists the messages in flight, the held ones first. */
export function buildMessagesMenu({ status: { messages }, trace }: MenuContext): Menu {
  const sections = messages
    .toSorted((a, b) => Number(b.isHeld) - Number(a.isHeld))
    .slice(0, MAX_MESSAGES)
    .map((message) => ({
      subject: describeRoute(message, trace),
      fields: listFields(message, trace),
      items: listMessageItems(message),
    }));
  const note =
    messages.length === 0
      ? 'There are none now. Give a command, or press Step.'
      : messages.length > MAX_MESSAGES && `The console reaches all ${messages.length}.`;
  return { name: 'Messages in flight', sections, ...(note && { note }) };
}

function describeRoute({ from, to, event }: LiveMessage, trace: Trace): string {
  return `${nameMessage(trace, trace.event(event))} from ${from} to ${to}`;
}

function listFields({ event }: LiveMessage, trace: Trace): string[] {
  const { data, said } = trace.event(findSend(trace, event));
  const format = getFormatter(trace);
  const payload = said?.isLiteral ? said.data : data;
  return Object.entries(getFields(payload)).map(([name, value]) => `${name}: ${format(value)}`);
}

export function toMessageFilter({ from, to, type, n, copy }: LiveMessage): MessageFilter {
  return { from, to, message: type, number: n + 1, copy };
}

function listMessageItems(message: LiveMessage): Item[] {
  const filter = toMessageFilter(message);
  return [
    { label: 'Drop', action: { type: 'drop', ...filter } },
    message.isHeld
      ? { label: 'Release', action: { type: 'release', ...filter } }
      : { label: 'Hold', action: { type: 'hold', ...filter } },
  ];
}

export function buildHealMenu({ status }: MenuContext): Menu {
  const name = 'Partition';
  if (status.isPartitioned) return { name, sections: [{ items: [HEAL] }] };
  return { name, note: 'This partition has healed.', sections: [] };
}

export function buildPartitionMenu({ status }: MenuContext): Menu {
  // A spare is not drawn. It stays with the nodes that are not cut off.
  const isDrawn = (node: string): boolean => !status.spares.includes(node);
  const items = listSplits(status).map(({ label, groups }): Item => ({
    label,
    detail: formatSides(groups.map((group) => group.filter(isDrawn))),
    action: { type: 'partition', groups },
  }));
  const note = status.isPartitioned
    ? 'A new partition is added to the present one.'
    : 'You can also drag a line across the topology.';
  const sections = [{ items: status.isPartitioned ? [HEAL] : [] }, { items }];
  return {
    name: 'Partition',
    note,
    sections,
    sides: status.nodes.map(({ name }) => name).filter(isDrawn),
  };
}
