/**
 * ABD register (Attiya, Bar-Noy and Dolev), ported from Stateright's
 * `examples/linearizable-register.rs`. A server queries a majority for the newest value. It then
 * writes that value (for a get) or the new value (for a put) to a majority, and replies.
 *
 *            Put, Get             a majority has             a majority has
 *     idle -----------> phase1 --- sent AckQuery --> phase2 --- sent AckRecord --> idle
 */
import {
  broadcast,
  defineMachine,
  reply,
  send,
  update,
  when,
} from '../../sim-core/kernel/parts/machine.ts';
import { PORTED_FAULT_MODEL } from './define/fault-model.ts';
import type { Model, NodeSet } from './define/model.ts';
import { NOT_ENABLED } from './define/not-enabled.ts';
import { isBefore, createRegisterModel, REGISTER_GUIDE, STATERIGHT } from './register-clients.ts';
import type { ServerConfig, Get, Put, Stamp, Value } from './register-clients.ts';

type VersionedValue = { readonly seq: Stamp; readonly val: Value };

/** State of the current request. Equal to `IDLE` if there is none. */
type Phase = {
  readonly id: string;
  readonly requester: string;
  readonly isPut: boolean;
  /** In phase 1, the value being put. In phase 2, the value that was read. */
  readonly value: Value;
  readonly responses: { readonly [server: string]: VersionedValue };
  readonly acks: NodeSet;
};

type Server = VersionedValue & Phase;

type Internal<Type> = { readonly type: Type; readonly from: string; readonly id: string };
type AckQuery = Internal<'AckQuery'> & VersionedValue;
type Record = Internal<'Record'> & VersionedValue;
type Input = Put | Get | Internal<'Query'> | AckQuery | Record | Internal<'AckRecord'>;

const IDLE: Phase = { id: '', requester: '', isPut: false, value: null, responses: {}, acks: {} };

export const abd: Model = {
  id: 'models/abd',
  title: 'Quorum register (ABD)',
  seed: 2,
  about: 'A quorum-replicated register, with two clients that put and then get.',
  source: `Attiya, Bar-Noy and Dolev, JACM 42(1), 1995; linearizable-register.rs in ${STATERIGHT}`,
  faultModel: PORTED_FAULT_MODEL,
  variants: [
    {
      id: 'as-published',
      about: 'A write’s sequence number exceeds all that its server has seen.',
    },
    {
      id: 'same-number',
      about: 'A write reuses the highest sequence number seen.',
      violates: 'linearizable',
      percent: 89,
    },
  ],
  size: { of: 'servers', usual: 2 },
  published: { states: 544, by: 'Stateright, examples/linearizable-register.rs' },
  guide: REGISTER_GUIDE,
  build: (variant, size = 2) =>
    createRegisterModel(size, (cluster) =>
      serverMachine(cluster, variant === 'same-number' ? 0 : 1),
    ),
};

/** @param tick the amount that a write adds to the highest sequence number */
function serverMachine({ self, peers: to, majority }: ServerConfig, tick: number) {
  const acceptRequest = ({ seq, val }: Server, request: Put | Get): Partial<Server> => {
    const [isPut, value] = request.type === 'Put' ? [true, request.value] : [false, null];
    const responses = { [self]: { seq, val } };
    return { id: request.id, requester: request.from, isPut, value, responses };
  };
  const valueToRecord = ({ responses, isPut, value }: Server): VersionedValue => {
    const newest = Object.values(responses).reduce(newer);
    return isPut ? { seq: [newest.seq[0] + tick, self], val: value } : newest;
  };
  const askToRecord = (me: Server) => {
    return { to, type: 'Record', payload: { id: me.id, ...valueToRecord(me) } };
  };
  const recordOwn = (me: Server): Partial<Server> => ({
    ...newer(me, valueToRecord(me)),
    value: me.isPut ? null : valueToRecord(me).val,
    responses: {},
    acks: { [self]: true },
  });
  const haveResponded = ({ responses }: Server) => Object.keys(responses).length === majority;
  const haveRecorded = ({ acks }: Server) => Object.keys(acks).length === majority;
  const onRequest = { target: 'phase1', actions: update(acceptRequest) };
  return defineMachine<Server, Input>()().createMachine({
    context: { seq: [0, self], val: null, ...IDLE },
    on: {
      Query: { actions: reply(ackQuery) },
      Record: { actions: [reply(ackRecord), update(record)] },
      Put: NOT_ENABLED,
      Get: NOT_ENABLED,
      AckQuery: NOT_ENABLED,
      AckRecord: NOT_ENABLED,
    },
    initial: 'idle',
    states: {
      idle: { entry: update((): Partial<Server> => IDLE), on: { Put: onRequest, Get: onRequest } },
      phase1: {
        entry: broadcast(({ id }: Server) => ({ to, type: 'Query', payload: { id } })),
        on: { AckQuery: { guard: when(isForCurrentRequest), actions: update(recordResponse) } },
        always: { guard: when(haveResponded), target: 'phase2' },
      },
      phase2: {
        entry: [broadcast(askToRecord), update(recordOwn)],
        on: { AckRecord: { guard: when(isForCurrentRequest), actions: update(countAck) } },
        always: { guard: when(haveRecorded), target: 'idle', actions: send(replyToClient) },
      },
    },
  });
}

function newer(one: VersionedValue, other: VersionedValue): VersionedValue {
  const { seq, val } = isBefore(one.seq, other.seq) ? other : one;
  return { seq, val };
}

function record(me: Server, message: Record): Partial<Server> {
  return newer(me, message);
}

function isForCurrentRequest({ id }: Server, message: { readonly id: string }): boolean {
  return message.id === id;
}

function ackQuery({ seq, val }: Server, { id }: Internal<'Query'>) {
  return { type: 'AckQuery', payload: { id, seq, val } };
}

function recordResponse({ responses }: Server, { from, seq, val }: AckQuery): Partial<Server> {
  return { responses: { ...responses, [from]: { seq, val } } };
}

function ackRecord(_: Server, { id }: Record) {
  return { type: 'AckRecord', payload: { id } };
}

function countAck({ acks }: Server, { from }: Internal<'AckRecord'>): Partial<Server> {
  return { acks: { ...acks, [from]: true } };
}

function replyToClient({ requester, isPut, id, value }: Server) {
  return { to: `${requester}/client`, type: isPut ? 'PutOk' : 'GetOk', payload: { id, value } };
}
