/** Storage client. Sends a process's request and passes the reply back to its program. */
import type { Json } from '../../base/json.ts';
import { address, type NodeId } from '../../base/names.ts';
import { call, defineMachine, send } from '../../kernel/machine.ts';
import type { Outgoing, PartCall } from '../../kernel/effects.ts';

interface AskCall {
  readonly type: 'ask';
  readonly what: 'read' | 'write';
  readonly number: number;
  readonly about: string;
  readonly value?: Json;
}

interface Reply {
  readonly type: 'reply';
  readonly value?: Json;
  readonly version?: number;
  readonly error?: string;
}

type Client = { readonly storage: NodeId };

const { createMachine } = defineMachine<Client, AskCall | Reply>()();

export const storageClientMachine = createMachine({
  id: 'storage client',
  context: ({ input: { opened } }) => opened as Client,
  on: { ask: { actions: send(request) }, reply: { actions: call(result) } },
});

function request({ storage }: Client, { what, number, about, value }: AskCall): Outgoing {
  const payload = {
    ...(value === undefined ? {} : { value }),
    ...(number === 0 ? {} : { lock: number }),
  };
  return { to: address(storage, 'storage'), type: what, payload, request: about };
}

function result(_client: Client, { value = null, version = 0, error = '' }: Reply): PartCall {
  return { part: 'program', type: 'result', payload: { value, version, error } };
}

/** @param about the id of the operation that the read belongs to */
export function readFile(number: number, about: string): PartCall {
  return { part: 'storage', type: 'ask', payload: { what: 'read', number, about } };
}

export function writeFile(number: number, about: string, value: Json): PartCall {
  return { part: 'storage', type: 'ask', payload: { what: 'write', number, about, value } };
}
