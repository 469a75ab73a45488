/** The journal of a run: the events that its figure needs. A step's input stands for the step. */
import { getFields, isObject } from '../../sim-core/base/text/fields.ts';
import type { Json } from '../../sim-core/base/json.ts';
import { shorten } from '../../sim-core/conventions/packed.ts';
import type { TraceEvent } from '../../sim-core/kernel/events/event.ts';
import type { Recorder } from '../../sim-core/kernel/events/recorder.ts';
import { isClient } from './run-state.ts';
import { READ, TIMER } from './server.ts';
import { readStepLog } from './step-log.ts';
import { rereadMessage, type Message } from './wire.ts';

export interface JournalEntry extends Pick<TraceEvent, 'kind' | 'node' | 'peer' | 'why' | 'copy'> {
  readonly at: number;
  /** The index of an earlier entry, or -1. */
  readonly cause: number;
  /** The data of a fault, or the text of a note. */
  readonly data: Json;
  /** The whole text of a note whose `data` omits the lines that repeat a message. */
  readonly log: string | null;
  /** For a send or a loss. */
  readonly message: Message | null;
}

/** Beyond this many entries, only operations and faults are kept. */
const MAX_ENTRIES = 1_000_000;
/** Longer messages are abridged, so that replies that keep growing need only linear memory. */
const MAX_WHOLE_LINE = 1000;
const MAX_WHOLE_LOSS = 20_000;
const MAX_ITEMS = 12;

export class Journal implements Recorder {
  readonly ignoresPayloadText = true;
  readonly entries: JournalEntry[] = [];
  /** The entry of each event of the history. */
  readonly operationEvents: number[] = [];
  /** The entries of sends and deliveries, by the kernel's index. */
  private readonly positions = new Map<number, number>();
  /** By node: the entry of the latest message that it has got. */
  private readonly arrivals = new Map<string, number>();
  /** The cause of the current step's output. A timer gets an entry only if it has any. */
  private input: number | TraceEvent = -1;

  /** The entry that caused the latest step, or -1. */
  get lastInput(): number {
    if (typeof this.input !== 'number') this.input = this.add(this.input, -1, 'timerFired');
    return this.input;
  }

  /** Returns a function that removes all later entries. Nothing is recorded after its call. */
  mark(): () => void {
    const entries = this.entries.length;
    const operationEvents = this.operationEvents.length;
    const { input } = this;
    return () => {
      this.entries.length = entries;
      this.operationEvents.length = operationEvents;
      this.input = input;
    };
  }

  event(event: TraceEvent): void {
    const { kind, index, node } = event;
    const cause = this.positions.get(event.cause) ?? -1;
    const isFull = this.entries.length >= MAX_ENTRIES;
    switch (kind) {
      case 'step':
        if (cause >= 0) this.arrivals.set(node, cause);
        // The last line of a chunk stands for all of them.
        if (event.type === READ) this.input = this.arrivals.get(node) ?? -1;
        else this.input = event.type === TIMER && !isFull ? event : cause;
        return;
      case 'begin':
      case 'end':
        this.input = this.add(event, -1);
        return void this.operationEvents.push(this.input);
      case 'send':
        return void (isFull || this.positions.set(index, this.add(event, this.lastInput)));
      case 'note':
        return void (isFull || this.add(event, this.lastInput));
      case 'deliver':
        return void (cause >= 0 && this.positions.set(index, this.add(event, cause)));
      case 'lose':
      case 'duplicate':
        return void (cause >= 0 && this.add(event, cause));
      case 'crash':
        return void this.add(event, event.cause >= 0 ? this.lastInput : -1);
      case 'start':
      case 'timerSet':
      case 'timerFired':
      case 'timerCancelled':
        return;
      default:
        if (!isClient(node)) this.add(event, -1);
    }
  }

  private add(event: TraceEvent, cause: number, kind = event.kind): number {
    const { at, node, peer, why, copy } = event;
    const { line } = getFields(event.data);
    const hasMessage = typeof line === 'string' && (kind === 'send' || kind === 'lose');
    const message = hasMessage ? keepMessage(line, kind === 'lose') : null;
    const note = kind === 'note' ? readStepLog(String(event.data)) : null;
    const data = note?.own ?? (line === undefined ? event.data : null);
    const log = note?.whole ?? null;
    return this.entries.push({ at, kind, node, peer, why, copy, cause, data, log, message }) - 1;
  }
}

/** A lost message is searched for the lost value, so more of it is kept. */
function keepMessage(line: string, isLost: boolean): Message {
  const message = rereadMessage(line);
  const isWhole = line.length <= (isLost ? MAX_WHOLE_LOSS : MAX_WHOLE_LINE);
  return { ...message, body: getFields(abridge(message.body, isWhole ? Infinity : MAX_ITEMS)) };
}

/** A recording limits the depth of its data. */
const MAX_DEPTH = 32;

export function abridge(value: Json, items = MAX_ITEMS, depth = 0): Json {
  if (typeof value === 'string') return shorten(value, 20 * items);
  if (typeof value !== 'object' || value === null) return value;
  if (depth === MAX_DEPTH) return '…';
  const cut = (item: Json) => abridge(item, items, depth + 1);
  if (!isObject(value)) {
    const more = value.length > items ? [`… ${value.length - items} more`] : [];
    return [...value.slice(0, items).map(cut), ...more];
  }
  const fields = Object.entries(value);
  const more = fields.length > items ? [['…', `${fields.length - items} more`]] : [];
  const kept = fields.slice(0, items).map(([name, field]) => [name, cut(field)]);
  return Object.fromEntries([...kept, ...more]);
}
