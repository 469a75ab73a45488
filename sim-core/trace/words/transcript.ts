/**
 * Text transcript of a run, with one event per line: time, node, event and state changes. It is
 * meant for reading, for golden files and for line-by-line diffs.
 *
 *     7.204  server <- A        put {"alias":"car","content":"roadster"}
 */
import { getFields } from '../../base/text/fields.ts';
import { canonical, type Json } from '../../base/json.ts';
import { formatData, listOwnFields } from '../../conventions/packed.ts';
import { printable } from '../../base/text/quoted.ts';
import { toStep } from '../annotations.ts';
import type { EventKind, TraceEvent } from '../event.ts';
import { FAULT_EVENTS, type ByOtherKind } from '../faults/descriptors.ts';
import { isFaultEvent } from '../faults/event-kinds.ts';
import type { Guide } from '../guide.ts';
import { isLogEdge, listSenders } from '../relatives.ts';
import type { DisplayEvent, NodeSnapshot, Trace } from '../trace.ts';
import { formatUserCall, SLEEP_TIMER } from '../user-events.ts';
import { describeScript, getScript, listChildMachines } from './user-script.ts';
import { phraseFact } from './facts.ts';

/** Event kinds that are omitted by default, because they add little to the previous line. */
const BOOKKEEPING: ReadonlySet<EventKind> = new Set<EventKind>([
  ...(['step', 'start', 'persist', 'timerSet', 'timerCancelled', 'call'] as const),
  ...(['take', 'synced', 'blocked', 'unblocked'] as const),
]);

export interface TranscriptOptions {
  /** Includes bookkeeping events. */
  readonly all?: boolean;
}

export function transcript(trace: Trace, { all = false }: TranscriptOptions = {}): string {
  const lines: string[] = [];
  const width = nameWidth(trace);
  for (let index = 0; index < trace.length; index++) {
    if (isLogEdge(trace, index)) continue;
    const event = trace.event(index);
    const changed =
      event.kind === 'step' ? formatChanges(trace, index) : formatSenders(trace, event);
    if (!all && BOOKKEEPING.has(event.kind) && changed === '') continue;
    lines.push(formatLine(trace, event, width, changed).trimEnd());
  }
  return lines.join('\n');
}

/** Formats one event as it appears in a full transcript. */
export function printEvent(trace: Trace, index: number): string {
  const event = trace.event(index);
  const changed = event.kind === 'step' ? formatChanges(trace, index) : '';
  return formatLine(trace, event, nameWidth(trace), changed).trimEnd();
}

function nameWidth({ nodes }: Trace): number {
  return Math.max(...nodes.map(({ name }) => name.length), 1);
}

function formatLine(trace: Trace, event: DisplayEvent, width: number, changed: string): string {
  const { at, recorded } = event;
  const time = (recorded?.isLogical ? `step ${toStep(at)}` : formatMillis(at)).padStart(10);
  const hasPeers = recorded?.content !== 'history' && recorded?.content !== 'log';
  const nodes = formatNodes(event).padEnd(hasPeers ? 2 * width + 4 : width);
  const text = (recorded ? formatRecorded(event) : null) ?? what(trace, event);
  // A text from a file or from a user's code must not break the line or control a terminal.
  const line = `${time}  ${nodes}  ${text}${changed}`;
  return printable(line.replace(/[\t\n\r]+/g, ' '));
}

/** Formats a span, a log entry or the start of an operation. Returns null for other events. */
function formatRecorded({ kind, type, why, data, text, recorded }: DisplayEvent): string | null {
  const { key = '', error } = getFields(data);
  if (kind === 'note') {
    return `${recorded?.content === 'log' ? '' : '# '}${typeof data === 'string' ? data : text}`;
  }
  if (recorded?.content !== 'spans') {
    return kind === 'begin' && key !== '' ? `[ ${type} key ${key} ${formatArgs(data)}` : null;
  }
  if (kind !== 'end') return kind === 'begin' ? `[ ${type}` : null;
  if (why === 'fail' || error !== undefined)
    return `] ${type} failed${error === undefined ? '' : `: ${error}`}`;
  return `] ${type}${why === 'ok' ? '' : ' (no recorded end)'}`;
}

/** Names the hosts that a log entry heard from. */
function formatSenders(trace: Trace, { index, recorded }: DisplayEvent): string {
  const senders = recorded?.content === 'log' ? listSenders(trace, index) : [];
  const hosts = senders.map((sender) => trace.event(sender).node);
  return hosts.length === 0 ? '' : `  <- ${hosts.join(', ')}`;
}

function formatMillis(micros: number): string {
  const whole = Math.floor(micros / 1000);
  return `${whole}.${String(micros - whole * 1000).padStart(3, '0')}`;
}

function formatNodes({ kind, node, peer }: TraceEvent): string {
  if (kind === 'send') return `${node} -> ${peer}`;
  if (kind === 'linkDown' || kind === 'linkUp') return `${node} -- ${peer}`;
  // For events within one node, the description names the called or opened part.
  return peer === '' || peer === node ? node : `${node} <- ${peer}`;
}

function what(trace: Trace, event: DisplayEvent): string {
  const { kind, type, part, copy, said } = event;
  const copyLabel = copy === 0 ? '' : ` (copy ${copy})`;
  const labelled = { ...event, what: `${type}${copyLabel}`, where: part, guide: trace.data.guide };
  const format = isFaultEvent(kind) ? FAULT_EVENTS[kind].transcribe : FORMATTERS[kind];
  if (!said?.isLiteral) return format(labelled).trimEnd();
  const text = Object.keys(getFields(said.data)).length === 0 ? '' : formatData(said.data);
  return (USER_FORMATTERS[kind] ?? format)({ ...labelled, text }).trimEnd();
}

/** An event with its full message name and its part. */
interface LabelledEvent extends DisplayEvent {
  readonly what: string;
  readonly where: string;
  readonly guide: Guide | undefined;
}

type Formatter = (event: LabelledEvent) => string;

const FORMATTERS: ByOtherKind<Formatter> = {
  start: () => 'start',
  take: ({ where, type }) => `${where}: processing ${type}`,
  step: ({ where, type }) => `${where}: ${type}`,
  call: ({ where, peerPart, type, text }) => `${where} -> ${peerPart}: ${type} ${text}`,
  send: ({ what, text }) => `${what} ${text}`,
  deliver: ({ what, text }) => `${what} ${text}`,
  lose: ({ what, text, why }) =>
    `✕ ${what} ${text} ${why === 'you' ? 'dropped by hand' : `lost: ${why}`}`,
  duplicate: ({ type, what }) => `${type} duplicated${what.slice(type.length)}`,
  delay: ({ what, why }) => `… ${what} delayed${why === 'you' ? ' by hand' : `: ${why}`}`,
  timerSet: ({ where, type, text }) => `${where}: ${type} set ${text}`,
  timerFired: ({ where, type }) => `${where}: ${type} fired`,
  timerCancelled: ({ where, type }) => `${where}: ${type} cancelled`,
  persist: () => 'persist',
  synced: ({ where }) => `${where}: synced`,
  open: ({ peerPart, text }) => `${peerPart}: opened ${text}`,
  close: ({ peerPart }) => `${peerPart}: closed`,
  begin: ({ type, data }) => `[ ${type} ${formatArgs(data)}`,
  end: ({ type, why, text }) => `] ${type} ${why} ${text === '{}' ? '' : text}`,
  fact: (event) => {
    const { actor, action, detail } = phraseFact(event, event.guide, Infinity);
    return `: ${actor === event.node ? '' : `${actor} `}${action}${detail}`;
  },
  note: ({ data }) => `# ${String(data)}`,
  linkUp: () => 'reconnected',
  blocked: ({ where, text }) => `${where}: blocked ${text}`,
  unblocked: ({ where }) => `${where}: unblocked`,
  bound: ({ why }) => `the run is cut off: ${why}`,
};

/** A node of a user's protocol has one part, which needs no name. */
const USER_FORMATTERS: Partial<Record<EventKind, Formatter>> = {
  step: ({ type }) => `${type}:`,
  timerSet: ({ type, text }) => `${type} set ${text}`,
  timerFired: ({ type, peerPart: key }) =>
    type === SLEEP_TIMER
      ? `wakes up${key && ` for ${key}`}`
      : `${type}${key === '' ? '' : ` ${key}`} fired`,
  timerCancelled: ({ type }) => `${type} cancelled`,
  synced: () => 'synced',
  begin: ({ type, data }) => `[ ${formatUserCall(type, data)}`,
};

function formatArgs(data: Json): string {
  const { args } = data as { readonly args: Json };
  return canonical(args);
}

/** Formats the fields that a step changed. */
function formatChanges(trace: Trace, step: number): string {
  const lane = trace.lane(step);
  const after = trace.stateAt(lane, step);
  if (after?.step !== step) return '';
  const flatten = trace.data.guide?.words?.isLiteral ? flattenUserState : flattenState;
  const before = flatten(trace.stateAt(lane, step - 1));
  const changed = [...flatten(after)].filter(([name, text]) => before.get(name) !== text);
  return changed.map(([name, text]) => ` ${name}=${text}`).join('');
}

function flattenUserState(state: NodeSnapshot | null): Map<string, string> {
  const { value = null, context = {}, runtime } = state?.parts[0] ?? {};
  const fields = new Map(listOwnFields(context).map(([field, held]) => [field, formatData(held)]));
  if (value !== null && canonical(value) !== '{}') fields.set('(state)', formatData(value));
  for (const [, { actor, value: inner = null }] of listChildMachines(runtime))
    fields.set(`(${String(actor)})`, formatData(inner));
  const waits = describeScript(runtime);
  if ('waiting' in getScript(runtime ?? null)) fields.set('(script)', waits).set('(waits)', 'none');
  else fields.set('(script)', 'ended').set('(waits)', waits || 'none');
  return fields;
}

function flattenState(state: NodeSnapshot | null): Map<string, string> {
  const fields = new Map<string, string>();
  for (const { name, value, context } of state?.parts ?? []) {
    fields.set(name, canonical(value));
    for (const [field, held] of Object.entries(context))
      fields.set(`${name}.${field}`, canonical(held));
  }
  return fields;
}
