/** The requests of the key-value services, and `lin-kv`, which applies them to one map. */
import { canonical, type Json } from '../../sim-core/base/json.ts';
import { shorten } from '../../sim-core/conventions/packed.ts';
import { isEqualJson } from '../../sim-core/checkers/models/model.ts';
import type { Body } from '../workloads/workload.ts';
import type { Service } from './service.ts';

export interface Execution {
  readonly reply: Body;
  /** The key's new value, if the request wrote one. */
  readonly written?: Json;
}

export function createLinearizableStore(): Service {
  const values = new Map<string, Json>();
  return (_, request) => {
    const key = getKey(request);
    const { reply, written } = execute(request, values.get(key));
    if (written !== undefined) values.set(key, written);
    return reply;
  };
}

/** Any JSON value is a key. As in Maelstrom, an absent field means null. */
export function getKey(request: Body): string {
  return canonical(request['key']);
}

/** @param current the value of the request's key, or undefined if the key does not exist */
export function execute(request: Body, current: Json | undefined): Execution {
  const { type, value = null, from = null, to = null } = request;
  if (type === 'write') return { reply: { type: 'write_ok' }, written: value };
  if (type !== 'read' && type !== 'cas')
    return { reply: refuseType(request, 'read, write and cas') };
  if (current === undefined) {
    const creates = type === 'cas' && (request['create_if_not_exists'] ?? false) !== false;
    if (!creates) return { reply: { type: 'error', code: 20, text: 'key does not exist' } };
  } else if (type === 'read') return { reply: { type: 'read_ok', value: current } };
  else if (!isEqualJson(current, from)) {
    const text = `current value ${formatValue(current)} is not ${formatValue(from)}`;
    return { reply: { type: 'error', code: 22, text } };
  }
  return { reply: { type: 'cas_ok' }, written: to };
}

export function refuseType({ type }: Body, supported: string): Body {
  const text = `this service supports ${supported}, but not ${shorten(canonical(type))}`;
  return { type: 'error', code: 10, text };
}

/** Scalars are written as in Maelstrom, because some programs read them from the error's text. */
function formatValue(value: Json): string {
  return value === null ? 'nil' : shorten(canonical(value), 200);
}
