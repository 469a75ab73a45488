/**
 * Reference implementations of the checkers' models, written as ordinary mutable objects. They
 * produce results, whereas the models only check results.
 */
import { canonical, type Json } from '../../base/json.ts';

export interface ObjectResult {
  readonly outcome: 'ok' | 'fail';
  readonly value: Json;
  readonly error: string;
}

/** Executes an operation. */
export type ReferenceObject = (
  name: string,
  args: { readonly [field: string]: Json },
) => ObjectResult;

/** For each model name, a function that creates an object with the given initial state. */
export const REFERENCE_OBJECTS: { readonly [model: string]: (initial: Json) => ReferenceObject } = {
  register: createRegister,
  'cas-register': createRegister,
  'entry-store': createEntry,
  'key-value': createText,
  set: createSet,
  queue: createQueue,
  mutex: createMutex,
  counter: createCounter,
};

function createRegister(initial: Json): ReferenceObject {
  let held = initial;
  return (name, { value = null, from = null, to = null }) => {
    if (name === 'read') return ok(held);
    if (name === 'cas' && canonical(held) !== canonical(from)) return rejected('mismatch');
    held = name === 'cas' ? to : value;
    return ok();
  };
}

function createEntry(initial: Json): ReferenceObject {
  let entry = initial;
  const replace = (content: Json, returned: Json = null): ObjectResult => {
    entry = content;
    return ok(returned);
  };
  return (name, { content = null, comparand = null, offset = 0, buffer_size = 0 }) => {
    if (name === 'update') return replace(content);
    if (name === 'put') return entry === null ? replace(content) : rejected('alias_already_exists');
    if (entry === null) return rejected('alias_not_found');
    if (name === 'get') return ok(entry);
    if (name === 'open_stream') return ok();
    if (name === 'get_stream') return readChunk(String(entry), Number(offset), Number(buffer_size));
    if (name === 'get_update') return replace(content, entry);
    if (name === 'get_remove') return replace(null, entry);
    if (name === 'remove') return replace(null);
    if (name === 'remove_if') {
      return entry === comparand ? replace(null) : rejected('unmatched_content');
    }
    return entry === comparand ? replace(content, entry) : rejected('unmatched_content', entry);
  };
}

function readChunk(entry: string, from: number, size: number): ObjectResult {
  return from < entry.length ? ok(entry.slice(from, from + size)) : rejected('out_of_bounds');
}

function createText(initial: Json): ReferenceObject {
  let text = String(initial);
  return (name, { value = '' }) => {
    if (name === 'get') return ok(text);
    text = name === 'append' ? text + String(value) : String(value);
    return ok();
  };
}

/** Elements are keyed by canonical text, and are read in insertion order. */
function createSet(initial: Json): ReferenceObject {
  const elements = new Map((initial as Json[]).map((one) => [canonical(one), one]));
  return (name, { element = null }) => {
    const text = canonical(element);
    if (name === 'read') return ok([...elements.values()]);
    if (name === 'contains') return ok(elements.has(text));
    if (name === 'add') elements.set(text, element);
    else elements.delete(text);
    return ok();
  };
}

function createQueue(initial: Json): ReferenceObject {
  const values = [...(initial as Json[])];
  return (name, { value = null }) => {
    if (name === 'dequeue') {
      return values.length === 0 ? rejected('empty') : ok(values.shift() as Json);
    }
    values.push(value);
    return ok();
  };
}

function createMutex(initial: Json): ReferenceObject {
  let isHeld = initial !== null;
  let by: Json = (initial as { readonly owner: Json } | null)?.owner ?? null;
  return (name, { owner = null }) => {
    const isAcquire = name === 'acquire';
    if (isAcquire && isHeld) return rejected('held');
    if (!isAcquire && !(isHeld && by === owner)) return rejected('not_held');
    isHeld = isAcquire;
    by = owner;
    return ok();
  };
}

function createCounter(initial: Json): ReferenceObject {
  let number = Number(initial);
  return (name, { by = 0 }) => {
    if (name === 'add') number += Number(by);
    return ok(number);
  };
}

function ok(value: Json = null): ObjectResult {
  return { outcome: 'ok', value, error: '' };
}

function rejected(error: string, value: Json = null): ObjectResult {
  return { outcome: 'fail', value, error };
}
