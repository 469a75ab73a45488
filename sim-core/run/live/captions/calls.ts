/** The open calls of a live run, and the commands that have not begun theirs. */
import { getFields, type Fields } from '../../../base/text/fields.ts';
import type { NodeId } from '../../../base/names.ts';
import type { Micros } from '../../../base/time.ts';
import type { Command } from '../../../spec/spec.ts';
import type { EventKind, TraceEvent } from '../../../trace/event.ts';
import type { Call } from './narrator.ts';

type OpenCall = { -readonly [Field in keyof Call]: Call[Field] };

interface GivenCommand extends Command {
  readonly event: TraceEvent;
  /** False once the node has acted on it. It may still begin a call, as after connecting. */
  isQueued: boolean;
}

/** Number of ended calls that are kept for late replies and for races. */
const MAX_ENDED = 32;
const SIGNS_OF_WORK: readonly EventKind[] = ['send', 'open', 'close', 'note'];

export class CallTracker {
  open: OpenCall[] = [];
  /** The queued commands that each node's latest crash discarded. */
  readonly discarded = new Map<NodeId, readonly Command[]>();
  private ended: OpenCall[] = [];
  private given: GivenCommand[] = [];
  private readonly byEvent = new WeakMap<TraceEvent, OpenCall>();

  /** @param readState reads the fields of a node, if it belongs to a user's protocol */
  constructor(private readonly readState: ((node: NodeId) => Fields) | null) {}

  listQueued(): GivenCommand[] {
    return this.given.filter(({ isQueued }) => isQueued);
  }

  find(event: TraceEvent): OpenCall | undefined {
    const known = this.byEvent.get(event) ?? this.findOpen(event);
    if (known || event.request === '') return known;
    return this.ended.findLast(({ begin }) => begin.request === event.request);
  }

  findOpen(event: TraceEvent): OpenCall | undefined {
    return this.open.find((call) => isPartOf(call, event));
  }

  /** Returns the call whose rival this one is. */
  findOvertaken(call: Call): Call | undefined {
    return [...this.ended, ...this.open].find(({ rival }) => rival === call);
  }

  /** Returns the call of the same client that ended as this one began. */
  findPrevious({ node, begin }: Call): Call | undefined {
    return this.ended.findLast(({ end }) => {
      return end?.node === node && end.at === begin.at && end.index < begin.index;
    });
  }

  see(event: TraceEvent): void {
    const { kind, node } = event;
    const latest = this.given.at(-1);
    const isWork = !this.readState && SIGNS_OF_WORK.includes(kind);
    if (isWork && latest?.event.at === event.at && latest.node === node) latest.isQueued = false;
    if (kind === 'command') this.give(event);
    else if (kind === 'begin') this.begin(event);
    else if (kind === 'end') this.end(event);
    else if (kind === 'crash') this.discard(node);
    else if (kind === 'send' || kind === 'lose') this.followMessage(event);
    else if (kind === 'fact' && event.type === 'executed') this.execute(event);
  }

  /** A command waits only while its node is paused or busy. */
  endInstant(now: Micros, isPaused: (node: NodeId) => boolean): void {
    for (const node of new Set(this.listQueued().map((one) => one.node))) {
      if (isPaused(node)) continue;
      const own = this.listQueued().filter((one) => one.node === node);
      const isBusy = this.open.some((call) => call.node === node);
      const state = this.readState?.(node);
      const left = state ? countQueued(state) : isBusy ? own.length : 0;
      for (const command of own.slice(0, own.length - left)) this.start(command, now, state);
    }
  }

  private start(command: GivenCommand, now: Micros, state?: Fields): void {
    const call = [...this.ended, ...this.open].find((one) => {
      return one.node === command.node && one.begin.at === now && !one.command;
    });
    if (call && state) this.assign(command, call);
    // A handler may put its command in a list of its own, until the previous one has ended.
    const isBehind = this.open.some((one) => {
      return one.node === command.node && one.command?.name === command.name;
    });
    command.isQueued = !call && isBehind && state !== undefined && isListed(command, state);
  }

  private assign(command: GivenCommand, call: OpenCall): void {
    call.command = command;
    this.given = this.given.filter((one) => one !== command);
    this.byEvent.set(command.event, call);
  }

  private give(event: TraceEvent): void {
    this.given = this.given.filter(({ node, isQueued }) => isQueued || node !== event.node);
    this.given.push({ ...readCommand(event), event, isQueued: true });
  }

  private begin(begin: TraceEvent): void {
    const { node, type: name } = begin;
    const { key = '', args = null } = getFields(begin.data);
    const command = this.findCommand(begin);
    const call: OpenCall = {
      node,
      name,
      key: String(key),
      args: getFields(args),
      begin,
      command: null,
      end: null,
      sent: null,
      attempts: 0,
      receivers: [],
      isAnswered: false,
      lost: null,
      executed: null,
      rival: null,
    };
    this.open = [...this.open, call];
    this.byEvent.set(begin, call);
    if (command) this.assign(command, call);
  }

  /** The chain of causes does not help, because the end of one call begins the next in a queue. */
  private findCommand({ node, at, type, data }: TraceEvent): GivenCommand | undefined {
    const own = this.given.filter((one) => one.node === node && !(this.readState && one.isQueued));
    const text = JSON.stringify(data);
    const hasName = ({ name }: Command) =>
      type.toLowerCase().startsWith(name.toLowerCase()) || name.endsWith(`-${type}`);
    const fitting = own.filter(({ args }) => {
      return args.every((word) => text.includes(JSON.stringify(word).slice(1, -1)));
    });
    return (
      own.find(({ event }) => event.at === at) ??
      // A command such as `get` may begin an operation of another name, such as `lookup`.
      fitting.find((one) => hasName(one) || (one.isQueued && one.args.length > 0))
    );
  }

  private end(end: TraceEvent): void {
    const call = this.open.find(({ node, begin }) => node === end.node && begin.n === end.n);
    if (!call) return;
    call.end = end;
    this.byEvent.set(end, call);
    this.open = this.open.filter((one) => one !== call);
    this.ended = [...this.ended, call].slice(-MAX_ENDED);
  }

  private discard(node: NodeId): void {
    const lost = this.listQueued().filter((one) => one.node === node);
    this.discarded.set(node, lost);
    this.given = this.given.filter((one) => one.node !== node);
  }

  private followMessage(event: TraceEvent): void {
    const call = this.findOpen(event);
    if (!call) return;
    if (event.kind === 'lose') {
      if (call.sent && event.cause >= call.sent.index) call.lost = event;
    } else if (event.node === call.node && event.type === (call.sent ?? event).type) {
      const isBroadcast = call.sent?.at === event.at;
      if (!isBroadcast) call.attempts++;
      call.receivers = [...new Set([...(isBroadcast ? call.receivers : []), event.peer])];
      call.sent = event;
      call.lost = null;
      call.isAnswered = false;
    } else if (event.peer === call.node) call.isAnswered = true;
  }

  private execute(event: TraceEvent): void {
    const call = this.find(event);
    if (!call || call.executed) return;
    const rivals = [...this.ended, ...this.open].filter((one) => isRival(one, call));
    rivals.sort((a, b) => (a.executed?.index ?? 0) - (b.executed?.index ?? 0));
    call.rival = rivals.at(-1) ?? null;
    call.executed = event;
  }
}

export function readCommand({ node, data }: TraceEvent): Command {
  // The kernel recorded this data.
  return { node, ...(data as Pick<Command, 'name' | 'args'>) };
}

/** Counts the commands in the runtime's queue, which wait for a script to end. */
function countQueued(state: Fields): number {
  const { queue } = getFields(state['$runtime'] ?? null);
  return Array.isArray(queue) ? queue.length : 0;
}

function isListed({ args }: Command, state: Fields): boolean {
  const lists = JSON.stringify(Object.values(state).filter(Array.isArray));
  return args.length > 0 && args.every((word) => lists.includes(JSON.stringify(word)));
}

/** A call without a request id has what its part sends as it begins, and the answers to that. */
function isPartOf({ begin, sent }: Call, event: TraceEvent): boolean {
  if (begin.request !== '') return begin.request === event.request;
  const { kind, node, part, peer, at, cause } = event;
  if (kind !== 'send') return cause === sent?.index;
  if (node === begin.node) return at === begin.at && part === begin.part;
  return node === sent?.peer && peer === begin.node;
}

function isRival(first: Call, second: Call): boolean {
  const isOpenAt = ({ end }: Call, { begin }: Call) => end === null || end.index > begin.index;
  if (!first.executed || first.key === '' || first.key !== second.key) return false;
  return first.node !== second.node && isOpenAt(first, second) && isOpenAt(second, first);
}
