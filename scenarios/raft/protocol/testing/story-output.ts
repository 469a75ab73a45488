/**
 * Story output: one event per line, with terms and indexes written as tersely as in the paper's
 * figures. An entry is its term and its command: `2:write 7`, or `2:-` for a no-op.
 */
import type { Json } from '../../../../sim-core/base/json.ts';
import type { EventKind, TraceEvent } from '../../../../sim-core/kernel/events/event.ts';
import { formatEventLine } from '../../../../sim-core/testing/chapters.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import type { Configuration } from '../nodes/configuration.ts';
import type {
  AppendEntries,
  AppendEntriesReply,
  ClientReply,
  Command,
  InstallSnapshot,
  InstallSnapshotReply,
  LogEntry,
  PreVote,
  PreVoteReply,
  ReadIndexReply,
  RequestVote,
  RequestVoteReply,
} from '../nodes/messages.ts';
import type { Server } from '../nodes/server.ts';

/** Returns a formatter for events in order. Repeated messages produce no line. */
export function createEventFormatter(): (event: TraceEvent) => string[] {
  const lastText = new Map<string, string>();
  return (event) => {
    if (isRepeated(lastText, event) || event.type === 'think') return [];
    const words = FORMATTERS[event.kind]?.(event);
    return words === undefined ? [] : [formatEventLine(event, words)];
  };
}

/** Describes each server's state after an event. Crashed servers are omitted. */
export function describeServers(trace: Trace, index: number): string[] {
  return trace.nodes.flatMap((node, lane) => {
    if (node.group !== 'servers') return [];
    const part = trace.stateAt(lane, index)?.parts.find(({ name }) => name === 'raft');
    if (!part || part.value === null) return [];
    return [describeServer(String(part.value), part.context as unknown as Server)];
  });
}

function describeServer(role: string, server: Server): string {
  const { self, currentTerm, votedFor, log, firstIndex, commitIndex, state, first } = server;
  const before = firstIndex === 1 ? [] : [`snapshot to ${firstIndex - 1}`];
  const entries = `[${[...before, ...log.map(describeEntry)].join(' ')}]`;
  const members = first === undefined ? [] : [describeMembers(server.configuration)];
  const words = [
    `term ${currentTerm}`,
    `votedFor ${votedFor}`,
    entries,
    `commit ${commitIndex}`,
    ...members,
  ];
  return `= ${self} ${role.padEnd(9)} ${words.join(', ')}, state ${JSON.stringify(state)}`;
}

/**
 * True for a repeat of the previous heartbeat or reply on the same link. Only the first is shown.
 */
function isRepeated(lastText: Map<string, string>, event: TraceEvent): boolean {
  const { kind, node, peer, type, text, copy } = event;
  const isReport = kind === 'send' || kind === 'deliver' || kind === 'lose';
  if (!isReport || copy > 0 || !type.startsWith('AppendEntries')) return false;
  const key = `${kind} ${node} ${peer} ${type}`;
  const isSame = lastText.get(key) === text;
  lastText.set(key, text);
  return isSame;
}

type EventFormatter = (event: TraceEvent) => string;

const message: EventFormatter = ({ type, data, copy }) =>
  `${type}${copy === 0 ? '' : ` (copy ${copy})`} ${MESSAGES[type]?.(data) ?? ''}`;

const FORMATTERS: Partial<Readonly<Record<EventKind, EventFormatter>>> = {
  send: message,
  deliver: message,
  lose: (event) => `✕ ${message(event)} lost: ${event.why}`,
  duplicate: ({ type }) => `${type} duplicated`,
  delay: ({ type, why }) => `… ${type} delayed: ${why}`,
  timerFired: ({ type }) => (type === 'heartbeat' ? '(heartbeat)' : `${type} fires`),
  begin: ({ type, data, request }) =>
    `[ ${request} ${type} ${JSON.stringify((data as BeginData).args)}`,
  end: ({ type, why, data }) => `] ${type} ${why} ${JSON.stringify(data)}`,
  fact: ({ type, data }) => `: ${type} ${describeFact(data as FactData)}`,
  crash: () => '✕ crash',
  restart: () => '↻ restart',
  partition: ({ data }) =>
    `partition ${(data as PartitionData).groups.map((group) => group.join(' ')).join(' | ')}`,
  heal: () => 'partitions heal',
};

type BeginData = { readonly args: Json };
type PartitionData = { readonly groups: readonly (readonly string[])[] };

interface FactData extends Partial<LogEntry> {
  readonly index?: number;
  readonly request?: string;
  readonly about?: string;
  readonly value?: Json;
  readonly resource?: string;
  readonly state?: Json;
}

function describeFact(fact: FactData): string {
  const { index, term, command, request, about, value, resource, state, configuration } = fact;
  if (resource !== undefined) return `the ${resource}`;
  if (state !== undefined) return `${JSON.stringify(state)} after ${index}`;
  if (request !== undefined) return request;
  if (about !== undefined) return `${about}: ${JSON.stringify(value)}`;
  if (index === undefined) return `term ${term}`;
  if (term !== undefined && command === undefined) return `all up to ${index}`;
  return term === undefined || command === undefined
    ? `from ${index} on`
    : `${index} = ${describeEntry({ term, command, ...(configuration ? { configuration } : {}) })}`;
}

const MESSAGES: Readonly<Record<string, (data: Json) => string>> = {
  RequestVote: (data) => {
    const { term, lastLogIndex, lastLogTerm } = data as unknown as RequestVote;
    return `term ${term}, last ${lastLogIndex}:${lastLogTerm}`;
  },
  RequestVoteReply: (data) => {
    const { term, voteGranted } = data as unknown as RequestVoteReply;
    return `term ${term}, ${voteGranted ? 'yes' : 'no'}`;
  },
  AppendEntries: (data) => {
    const { term, prevLogIndex, prevLogTerm, ...rest } = data as unknown as AppendEntries;
    const entries = rest.entries.map(describeEntry).join(' ');
    const after = `${prevLogIndex}:${prevLogTerm}`;
    const round = rest.round === undefined ? '' : `, round ${rest.round}`;
    return `term ${term}, after ${after} [${entries}], commit ${rest.leaderCommit}${round}`;
  },
  AppendEntriesReply: (data) => {
    const { term, success, matchIndex, conflict, round } = data as unknown as AppendEntriesReply;
    const suffix = round === undefined ? '' : `, round ${round}`;
    if (success) return `term ${term}, yes up to ${matchIndex}${suffix}`;
    if (conflict === null) return `term ${term}, no`;
    return `term ${term}, no, term ${conflict.conflictTerm} from ${conflict.conflictIndex} on`;
  },
  PreVote: (data) => {
    const { nextTerm, lastLogIndex, lastLogTerm } = data as unknown as PreVote;
    return `for term ${nextTerm}, last ${lastLogIndex}:${lastLogTerm}`;
  },
  PreVoteReply: (data) => {
    const { term, nextTerm, voteGranted } = data as unknown as PreVoteReply;
    return `term ${term}, ${voteGranted ? 'yes' : 'no'} for term ${nextTerm}`;
  },
  InstallSnapshot: (data) => {
    const { term, lastIndex, lastTerm, data: contents } = data as unknown as InstallSnapshot;
    return `term ${term}, to ${lastIndex}:${lastTerm}, state ${JSON.stringify(contents.state)}`;
  },
  InstallSnapshotReply: (data) => {
    const { term, matchIndex } = data as unknown as InstallSnapshotReply;
    return `term ${term}, yes up to ${matchIndex}`;
  },
  ReadIndexReply: (data) => {
    const { readIndex } = data as unknown as ReadIndexReply;
    return readIndex === null ? 'does not lead' : `from ${readIndex} on`;
  },
  ClientRequest: (data) => describeCommand(data as unknown as Command),
  ClientReply: (data) => {
    const { status, response, leaderHint } = data as unknown as ClientReply;
    if (status === 'NOT_LEADER') return `NOT_LEADER, try ${leaderHint}`;
    return `${status} ${JSON.stringify(response)}`;
  },
};

function describeEntry({ term, command, configuration }: LogEntry): string {
  if (configuration) return `${term}:${describeMembers(configuration)}`;
  return `${term}:${command === null ? '-' : describeCommand(command)}`;
}

/** Formats a configuration: `S1+S2|S1+S2+S3` during a joint change, `S1+S2(S4)` with a learner. */
function describeMembers({ voters, outgoing, learners }: Configuration): string {
  const voterSets = outgoing.length === 0 ? [voters] : [voters, outgoing];
  const learnerSuffix = learners.length === 0 ? '' : `(${learners.join('+')})`;
  return `${voterSets.map((voterSet) => voterSet.join('+') || 'none').join('|')}${learnerSuffix}`;
}

function describeCommand({ clientId, sequenceNum, command }: Command): string {
  const { op, ...fields } = command as { readonly op: string };
  return [`${clientId}#${sequenceNum}`, op, ...Object.values(fields)].join(' ');
}
