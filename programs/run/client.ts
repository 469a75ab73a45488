/** A client, which calls one node and waits for each reply, and the history of all clients. */
import type { Json } from '../../sim-core/base/json.ts';
import type { Effect } from '../../sim-core/kernel/parts/effects.ts';
import type { OperationOutcome } from '../../sim-core/trace/event.ts';
import type { PlannedRequest } from '../setup/options.ts';
import { SERVICES } from '../services/all.ts';
import type { Body, Call, Operation, Reading } from '../workloads/workload.ts';
import type { Script, TestWorkload } from '../workloads/workload.ts';
import { clearTimer, setTimer, type Actor } from './cluster.ts';
import type { RunState } from './run-state.ts';
import { quoteLine, rereadMessage, writeMessage } from './wire.ts';

/** The input that starts the client's script. */
export const REQUEST = 'request';
export const NO_REPLY = 'no reply';
const TIMEOUT = 'timeout';
const DELAY = 'delay';

/** Maelstrom's errors, and whether each one means that the operation had no effect. */
export const ERRORS: ReadonlyMap<number, readonly [name: string, isDefinite: boolean]> = new Map([
  [0, ['timeout', false]],
  [1, ['node-not-found', true]],
  [10, ['not-supported', true]],
  [11, ['temporarily-unavailable', true]],
  [12, ['malformed-request', true]],
  [13, ['crash', false]],
  [14, ['abort', true]],
  [20, ['key-does-not-exist', true]],
  [21, ['key-already-exists', true]],
  [22, ['precondition-failed', true]],
  [30, ['txn-conflict', true]],
]);
const COMMON_FIELDS = ['type', 'msg_id', 'in_reply_to'];

export interface ClientOperation extends Operation {
  /** The request that it belongs to, or null for a final one. */
  readonly planned: PlannedRequest | null;
  /** The error's name, or ''. */
  readonly error: string;
  /** The node's own words about the error, the likely cause of a timeout, or ''. */
  readonly errorText: string;
  /** True for an error that a correct node gives in normal use. */
  readonly isOrdinary: boolean;
  /** True if a reply came after the timeout. */
  readonly hasLateReply: boolean;
}

type OpenOperation = { -readonly [Field in keyof ClientOperation]: ClientOperation[Field] };

export interface History {
  readonly operations: ClientOperation[];
  /** The number of invocations and completions so far. */
  events: number;
}

interface Completion {
  readonly outcome: OperationOutcome;
  readonly value?: Reading;
  readonly code?: number;
  readonly error?: string;
  readonly errorText?: string;
}

export interface ClientContext {
  readonly state: RunState;
  readonly history: History;
  readonly workload: TestWorkload;
}

export class Client {
  /** False if a call of the latest request failed. */
  hasSucceeded = true;
  private script: Script | null = null;
  private planned: PlannedRequest | null = null;
  private open: { readonly call: Call; readonly operation: OpenOperation } | null = null;
  private delayed: Call | null = null;
  /** The operations that timed out, by id, and a wrong reply to the current one. */
  private readonly abandoned = new Map<number, OpenOperation>();
  private stray = '';
  private lastId = 0;
  private unknowns = 0;
  private readonly perform: (request: Body) => Script;

  constructor(
    readonly name: string,
    private readonly server: string,
    private readonly context: ClientContext,
  ) {
    this.perform = context.workload.createClient();
  }

  get isBusy(): boolean {
    return this.script !== null;
  }

  /** The script starts with the input `REQUEST`. */
  prepare(request: Body, planned: PlannedRequest | null): void {
    this.script = this.perform(request);
    this.planned = planned;
    this.hasSucceeded = true;
    this.context.state.requests++;
  }

  readonly act: Actor = ({ type, from, line }) => {
    if (from !== undefined) return this.receive(from, String(line));
    if (type === TIMEOUT) {
      if (this.open) this.abandoned.set(this.lastId, this.open.operation);
      return this.end(this.toError(0, NO_REPLY, this.stray));
    }
    if (type === DELAY && this.delayed) return this.begin(this.delayed);
    return type === REQUEST ? this.follow(this.script?.next()) : [];
  };

  private follow(next: IteratorResult<Call, void> | undefined): Effect[] {
    if (!next || next.done || this.context.state.error) {
      this.script = null;
      return [];
    }
    if (!next.value.delay) return this.begin(next.value);
    this.delayed = next.value;
    return [setTimer(DELAY, next.value.delay)];
  }

  private begin(call: Call): Effect[] {
    const { state, history, workload } = this.context;
    const { body, name, input, details = {}, key = '' } = call;
    const operation: OpenOperation = {
      lane: this.name,
      process: this.unknowns === 0 ? this.name : `${this.name}.${this.unknowns}`,
      server: this.server,
      planned: this.planned,
      request: body,
      name,
      key,
      input,
      details,
      outcome: 'info',
      value: null,
      code: null,
      error: '',
      errorText: '',
      isOrdinary: false,
      hasLateReply: false,
      begun: history.events++,
      ended: -1,
      begunAt: state.readClock(),
      endedAt: null,
    };
    history.operations.push(operation);
    this.open = { call, operation };
    this.stray = '';
    const begin: Effect = { type: 'begin', params: { operation: name, key, args: {} } };
    if (body === null) return [begin, ...this.end({ outcome: 'ok', value: input })];
    const message = writeMessage(this.name, this.server, { ...body, msg_id: ++this.lastId });
    return [begin, state.send(this.name, message), setTimer(TIMEOUT, workload.timeout)];
  }

  private end({ outcome, value = null, code, error = '', errorText = '' }: Completion): Effect[] {
    if (!this.open) return [];
    const { call, operation } = this.open;
    const { state, history } = this.context;
    this.open = null;
    const isOrdinary = code !== undefined && (call.ordinaryErrors?.includes(code) ?? false);
    const times = { ended: history.events++, endedAt: state.readClock() };
    Object.assign(operation, { outcome, code: code ?? null, error, errorText, isOrdinary }, times);
    if (typeof value !== 'function') operation.value = value;
    else Object.defineProperty(operation, 'value', { get: value, enumerable: true });
    if (outcome === 'info') this.unknowns++;
    if (outcome !== 'ok') this.hasSucceeded = false;
    const next = this.follow(this.script?.next(operation));
    return [clearTimer(TIMEOUT), { type: 'end', params: { outcome } }, ...next];
  }

  private receive(from: string, line: string): Effect[] {
    const { body } = rereadMessage(line);
    const { type, code, text, in_reply_to: answered } = body;
    if (!this.open || answered !== this.lastId) {
      const late = this.abandoned.get(Number(answered));
      if (late && !late.hasLateReply) late.hasLateReply = true;
      else if (this.open) this.noteStray(from, answered);
      return [];
    }
    const { call } = this.open;
    if (type === 'error') {
      if (typeof code !== 'number' || !Number.isInteger(code))
        return this.reject(from, body, '"code" should be an integer');
      if (code === call.absentCode) return this.end({ outcome: 'ok' });
      const words = typeof text === 'string' ? quoteLine(text) : '';
      return this.end(this.toError(code, ERRORS.get(code)?.[0] ?? `error ${code}`, words));
    }
    const expected = `${String(call.body?.['type'])}_ok`;
    if (type !== expected) return this.reject(from, body, `"type" should be "${expected}"`);
    const reading = call.read(body);
    if (!reading.ok) {
      // The reply may be wrong only because its long integers were read as strings.
      if (call.read(rereadMessage(line.replace(/\d{16,}/g, '1')).body).ok) {
        const sentence = `${expected} has an integer beyond 2^53, which cannot be checked.`;
        this.context.state.fail('large-integer', this.server, `${this.server}’s ${sentence}`);
      }
      return this.reject(from, body, reading.error);
    }
    const isKnown = (field: string) =>
      COMMON_FIELDS.includes(field) || call.replyFields?.includes(field);
    const extra = call.replyFields && Object.keys(body).find((field) => !isKnown(field));
    if (extra !== undefined) {
      const describe = () =>
        `${expected} has the extra field ${quote(extra)}, which Maelstrom rejects.`;
      this.context.state.warn(`${expected} field`, describe);
    }
    return this.end({ outcome: 'ok', value: reading.value });
  }

  /** Maelstrom ignores such a message too. It explains the timeout that usually follows. */
  private noteStray(from: string, answered: Json | undefined): void {
    const id = answered === undefined ? 'no "in_reply_to"' : `"in_reply_to": ${quote(answered)}`;
    this.stray ||= `${from} sent a message with ${id}, but the "msg_id" was ${this.lastId}.`;
  }

  private toError(code: number, error: string, errorText: string): Completion {
    const isDefinite = ERRORS.get(code)?.[1] || this.open?.call.isReadOnly;
    return { outcome: isDefinite ? 'fail' : 'info', code, error, errorText };
  }

  private reject(from: string, reply: Body, problem: string): Effect[] {
    const request = quote(this.open?.call.body ?? null);
    const reason = problem.replace(/\.$/, '');
    const sentence = `${from} answered ${request} with ${quote(reply)}, but ${reason}.`;
    const node = SERVICES.has(from) ? this.server : from;
    const { name, replyFields = [] } = this.open?.call ?? {};
    const shape = [name, reply['type'], ...replyFields.filter((field) => field in reply)];
    this.context.state.fail('invalid-reply', node, sentence, JSON.stringify(shape));
    return this.end({ outcome: 'info', error: 'invalid reply' });
  }
}

function quote(value: Json): string {
  return quoteLine(JSON.stringify(value));
}
