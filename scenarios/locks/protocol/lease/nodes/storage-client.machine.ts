/**
 * Storage client. Sends a process's request and passes the reply back to its program. After a
 * broken connection, it sends the pending request again.
 */
import type { Json } from '../../../../../sim-core/base/json.ts';
import { address, type NodeId } from '../../../../../sim-core/base/names.ts';
import {
  call,
  defineMachine,
  send,
  update,
  when,
} from '../../../../../sim-core/kernel/parts/machine.ts';
import type { Outgoing, PartCall } from '../../../../../sim-core/kernel/parts/effects.ts';

type FileRequest = {
  readonly what: 'read' | 'write';
  readonly number: number;
  readonly about: string;
  readonly value?: Json;
};

type AskCall = FileRequest & { readonly type: 'ask' };

interface Reply {
  readonly type: 'reply';
  readonly request: string;
  readonly value?: Json;
  readonly version?: number;
  readonly error?: string;
}

interface LinkUp {
  readonly type: 'link.up';
  readonly peer: NodeId;
}

type Client = {
  readonly storage: NodeId;
  /** Part of each request id, so that a reply to an earlier connection is ignored. */
  readonly connection: number;
  readonly pending: FileRequest | null;
  readonly isResent: boolean;
};

const CONNECTIONS_PER_LIFE = 1000;

const { createMachine } = defineMachine<Client, AskCall | Reply | LinkUp>()();

export const storageClientMachine = createMachine({
  id: 'storage client',
  context: ({ input: { opened, lives = 0 } }) => ({
    storage: String(opened['storage']),
    connection: lives * CONNECTIONS_PER_LIFE,
    pending: null,
    isResent: false,
  }),
  on: {
    ask: { actions: [update(registerRequest), send(request)] },
    reply: { guard: when(isPending), actions: [call(result), update(clearPending)] },
    'link.up': { guard: when(mustResend), actions: [update(markResent), send(request)] },
  },
});

function registerRequest(_client: Client, pending: AskCall): Partial<Client> {
  return { pending };
}

function getRequestId({ about }: FileRequest, connection: number): string {
  return connection === 0 ? about : `${about}.${connection}`;
}

function request({ storage, pending, connection }: Client): readonly Outgoing[] {
  if (!pending) return [];
  const { what, number, value } = pending;
  const payload = {
    ...(value === undefined ? {} : { value }),
    ...(number === 0 ? {} : { lock: number }),
  };
  const to = address(storage, 'storage');
  return [{ to, type: what, payload, request: getRequestId(pending, connection) }];
}

function isPending({ pending, connection }: Client, reply: Reply): boolean {
  return pending !== null && reply.request === getRequestId(pending, connection);
}

function result({ isResent }: Client, { value = null, version = 0, error = '' }: Reply): PartCall {
  const payload = { value, version, error, ...(isResent && { isResent }) };
  return { part: 'program', type: 'result', payload };
}

function clearPending(): Partial<Client> {
  return { pending: null, isResent: false };
}

function mustResend({ storage, pending }: Client, { peer }: LinkUp): boolean {
  return peer === storage && pending !== null;
}

function markResent({ connection }: Client): Partial<Client> {
  return { connection: connection + 1, isResent: true };
}

/** @param about the id of the operation that the read belongs to */
export function readFile(number: number, about: string): PartCall {
  return { part: 'storage', type: 'ask', payload: { what: 'read', number, about } };
}

export function writeFile(number: number, about: string, value: Json): PartCall {
  return { part: 'storage', type: 'ask', payload: { what: 'write', number, about, value } };
}
