/**
 * Test harness. Runs a case of `testdata/calls.jsonl` on simulated proxies and reports the results
 * in that file's format.
 */
import { ms } from '../../../../sim-core/base/time.ts';
import type { TraceEvent } from '../../../../sim-core/kernel/events/event.ts';
import { defineNode, type NodeSpec } from '../../../../sim-core/kernel/parts/part.ts';
import type { PartReading } from '../../../../sim-core/kernel/events/recorder.ts';
import { sendTo, socket } from '../../../shared/zeromq/index.ts';
import { acting, playNodes } from '../../../shared/zeromq/testing/puppet.ts';
import * as calls from '../nodes/calls.ts';
import { component } from '../index.ts';
import type { Message, SessionStage, SessionType, Version } from '../nodes/messages.ts';
import type { Proxy } from '../nodes/proxy.ts';
import { caller, type TimedCall } from './caller.ts';

export interface Step {
  readonly arrives?: string;
  readonly session?: string;
  readonly from?: string;
  readonly tag?: string;
  readonly stage?: SessionStage;
  readonly type?: SessionType;
  readonly to?: string | readonly string[];
  readonly plain?: boolean;
  readonly call?: string;
  readonly ids?: string | readonly string[] | null;
  readonly timeout?: number;
  readonly message?: string;
  readonly payload?: number;
  readonly ack?: boolean;
}

const SELF = 'master_1';
const WORKERS = ['worker_1', 'worker_2', 'worker_3'];

/** Milliseconds between steps. Longer than any timeout in a case. */
const STEP_INTERVAL = 200;

/** @returns one result per call, in the file's format */
export function runCase(steps: readonly Step[], version: Version): readonly object[] {
  const names = new SessionNames(steps, version);
  const timed = steps.map((step, index) => ({ step, at: (index + 1) * STEP_INTERVAL }));
  const acts = timed.flatMap(({ step, at }): TimedCall[] =>
    step.call === undefined ? [] : [{ at: ms(at), ...toCall(step, names) }],
  );
  const timeout = version === 'v0.1' ? (steps.find((step) => step.timeout)?.timeout ?? 0) : 0;
  const master = component(SELF, {
    component_type: 'master',
    expected_peers: { worker: 3 },
    knows: { worker: WORKERS },
    version,
    catches: true,
    receive_timeout: ms(timeout),
    runs: [caller(acts)],
  });
  const snapshots: Snapshot[] = [];
  const events = playNodes(
    [master, createSender(timed, names), ...WORKERS.map((name) => defineNode(name, 'workers', []))],
    [],
    (steps.length + 2) * STEP_INTERVAL,
    (event, { name, parts }) => {
      if (name === SELF) snapshots.push({ event, ...takeSnapshot(parts) });
    },
  );
  const times = timed.map(({ at }) => ms(at));
  return new ResultReporter(events, snapshots, names).report(acts, times);
}

/** The master's state after a step: its proxy and the unread messages in its socket. */
interface Snapshot {
  readonly event: number;
  readonly proxy: Proxy | null;
  readonly queue: readonly Message[];
}

function takeSnapshot(parts: readonly PartReading[]): Omit<Snapshot, 'event'> {
  const getContext = (name: string) => parts.find((part) => part.name.startsWith(name))?.context;
  const socketNow = getContext('unicast_receiver') as Partial<Socket> | undefined;
  const proxy = (getContext('proxy') as unknown as Proxy | undefined) ?? null;
  const waiting = (socketNow?.pipes ?? []).flatMap(({ inbox = [] }) => inbox);
  return { proxy, queue: waiting.map(({ body }) => body as Message) };
}

interface Socket {
  readonly pipes: readonly { readonly inbox?: readonly { readonly body: unknown }[] }[];
}

/** Maps s1, s2 ... to the proxy's session IDs, in the order in which the calls will open them. */
class SessionNames {
  private readonly real: readonly string[];
  private readonly messages = new Map<string, Message>();

  constructor(steps: readonly Step[], version: Version) {
    const opened = steps.flatMap(({ call = '', to = [] }): readonly (readonly string[])[] => {
      if (call.endsWith('broadcast')) return [[version === 'v0.1' ? '*' : 'worker']];
      return /^i?(send|scatter)$/.test(call) ? [[to].flat()] : [];
    });
    let count = 0;
    this.real = opened.flatMap((all) => {
      const ids = all.map((to) => `${SELF}#${++count}.${to}`);
      // A call fails at its first unknown peer, so the sessions after that one get no name.
      const failed = all.findIndex((to) => /_\d/.test(to) && !WORKERS.includes(to));
      return failed < 0 ? ids : ids.slice(0, failed + 1);
    });
  }

  session(shortName: string): string {
    return this.real[Number(/^s(\d+)$/.exec(shortName)?.[1] ?? 0) - 1] ?? shortName;
  }

  toShortName(session: string): string {
    const index = this.real.indexOf(session);
    return index < 0 ? session : `s${index + 1}`;
  }

  messageIn(step: Step): Message {
    const { arrives = '', session = '', from = '', tag = '', to = SELF, plain } = step;
    const { type = 'task', stage = 'task_complete' } = step;
    const message: Message = {
      tag,
      source: from,
      destination: String(to),
      payload: {},
      message_id: arrives,
      session_id: this.session(session),
      ...(plain ? {} : { session_type: type, session_stage: stage }),
    };
    this.messages.set(arrives, message);
    return message;
  }
}

interface TimedStep {
  readonly step: Step;
  readonly at: number;
}

/** Creates a node that sends the case's messages over one connection, so they are read in order. */
function createSender(timed: readonly TimedStep[], names: SessionNames): NodeSpec {
  const acts = timed
    .filter(({ step }) => step.arrives !== undefined)
    .map(({ step, at }) => {
      const message = names.messageIn(step);
      const { tag: as, session_id: about } = message;
      return [at, sendTo('out', { as, body: message, about })] as const;
    });
  const out = socket('out', 'PUSH', { connects: [`${SELF}/unicast_receiver#5001`] });
  return defineNode('post', 'workers', [acting(acts), out]);
}

function toCall(step: Step, names: SessionNames): Omit<TimedCall, 'at'> {
  const { call = '', to = [], type: session_type = 'task', message = '' } = step;
  const timeout = ms(step.timeout ?? 0);
  const job = { tag: 'job', session_type } as const;
  const [first = ''] = [to].flat();
  const given = {
    ...(step.tag === undefined ? {} : { tag: step.tag }),
    ...(step.payload === undefined ? {} : { payload: step.payload }),
  };
  const all = {
    send: () => calls.send({ ...job, destination: first }, timeout),
    isend: () => calls.isend({ ...job, destination: first }),
    scatter: () => calls.scatter({ ...job, destination_payload_list: toPayloadList(to) }),
    iscatter: () => calls.iscatter({ ...job, destination_payload_list: toPayloadList(to) }),
    broadcast: () => calls.broadcast({ ...job, component_type: 'worker' }),
    ibroadcast: () => calls.ibroadcast({ ...job, component_type: 'worker' }),
    receive: () => calls.receive(),
    receive_by_id: () => calls.receiveById(toSessionIds(step, names), timeout),
    reply: (one: Message) => calls.reply(one, { ...given, ack_reply: step.ack ?? false }),
  };
  return { about: message, asks: all[call as keyof typeof all] };
}

function toPayloadList(to: string | readonly string[]) {
  return [to].flat().map((peer) => [peer, {}] as const);
}

function toSessionIds({ ids = [] }: Step, names: SessionNames) {
  if (ids === null) return null;
  return typeof ids === 'string' ? names.session(ids) : ids.map((id) => names.session(id));
}

/** Reports the outcome of each call, up to the next step. */
class ResultReporter {
  constructor(
    private readonly events: readonly TraceEvent[],
    private readonly snapshots: readonly Snapshot[],
    private readonly names: SessionNames,
  ) {}

  report(acts: readonly TimedCall[], times: readonly number[]): readonly object[] {
    const results: object[] = [];
    for (const { at } of acts) {
      const until = times.find((time) => time > at) ?? Infinity;
      const result = this.reportCall(this.events.filter((one) => one.at >= at && one.at < until));
      results.push(result);
      if ('waits' in result || 'exit' in result) break;
    }
    return results;
  }

  private reportCall(events: readonly TraceEvent[]): object {
    const masterEvents = events.filter(({ node }) => node === SELF);
    const result = masterEvents.find(({ kind, type }) => kind === 'call' && type === 'result');
    const exit = masterEvents.find(({ kind }) => kind === 'crash');
    const last = this.snapshots.findLast(({ event }) => event <= (events.at(-1)?.index ?? 0));
    if (exit) return { exit: (exit.data as { exit: number }).exit, ...this.sentIn(masterEvents) };
    if (!result) return { waits: true, ...this.heldIn(last), ...this.leftIn(last) };
    const { value, error, code } = result.data as unknown as calls.Result;
    if (error !== '') {
      return {
        error,
        ...(code ? { code } : {}),
        ...this.sentIn(masterEvents),
        ...this.leftIn(last),
      };
    }
    const results = masterEvents.some(({ type }) => type === 'reply');
    const sends = results ? this.sentIn(masterEvents) : {};
    return { returns: this.toShortName(value), ...sends, ...this.leftIn(last) };
  }

  /** Replaces session IDs with their short names, and messages with their IDs. */
  private toShortName(value: unknown): unknown {
    if (Array.isArray(value)) return value.map((one) => this.toShortName(one));
    if (value === null) return null;
    return typeof value === 'string'
      ? this.names.toShortName(value)
      : (value as Message).message_id;
  }

  private sentIn(events: readonly TraceEvent[]): object {
    const sent = events.filter(
      ({ kind, part, type }) => kind === 'call' && part === 'proxy' && type === 'send',
    );
    if (sent.length === 0) return {};
    return {
      sends: sent.map(({ data }) => {
        const { body } = data as unknown as { readonly body: Message };
        const { source: from, destination: to, session_id, tag, payload } = body;
        const { session_type: type, session_stage: stage } = body;
        const session = this.names.toShortName(session_id);
        return { from, to, session, tag, payload, ...(type ? { type, stage } : {}) };
      }),
    };
  }

  private heldIn(last: Snapshot | undefined): object {
    const holds = (last?.proxy?.call?.replies ?? []).map(({ message_id }) => message_id);
    return { ...(holds.length > 0 ? { holds } : {}), ...(last?.proxy?.deaf ? { deaf: true } : {}) };
  }

  private leftIn(last: Snapshot | undefined): object {
    const { proxy = null, queue = [] } = last ?? {};
    const cache = Object.entries(proxy?.cache ?? {}).map(([session, messages]) => [
      this.names.toShortName(session),
      messages.map(({ message_id }) => message_id),
    ]);
    const unread = [...(proxy?.unicast ? [proxy.unicast] : []), ...queue];
    return {
      ...(cache.length > 0 ? { cache: Object.fromEntries(cache) as object } : {}),
      ...(unread.length > 0 ? { unread: unread.map(({ message_id }) => message_id) } : {}),
    };
  }
}
