/**
 * Reads of call ids. A search may treat all old ids of a caller as equal only if the user's code
 * never looks at one. Each `callId` that the code gets is therefore an accessor, which notes a
 * read. The code can keep a message, forward it and reply to it without reading its id.
 */
export const CALL_ID = 'callId';

/** The nodes whose ids the current request has read. */
const callers = new Set<string>();

/** The getters that `watchCallId` has made, with their ids. */
const WATCHED = new WeakMap<object, string>();

/** A resumed script gets all its messages again, so the accessors are reused. */
const accessors = new Map<string, PropertyDescriptor>();
const MAX_ACCESSORS = 1000;

/** Gives the object the field `callId`. */
export function watchCallId<Target extends object>(target: Target, id: string): Target {
  return Object.defineProperty(target, CALL_ID, accessors.get(id) ?? createAccessor(id));
}

/** Reads `callId` for the runtime. An id that the code has made up counts as one that it knows. */
export function peekCallId(target: object): unknown {
  const { get } = Object.getOwnPropertyDescriptor(target, CALL_ID) ?? {};
  const id: unknown = (get && WATCHED.get(get)) ?? Reflect.get(target, CALL_ID);
  if (!get && typeof id === 'string') noteRead(id);
  return id;
}

let isKeeping = false;

/** Packs a state or a body. Any other packed value may be compared, which reads its ids. */
export function keepIds<Value>(pack: () => Value): Value {
  isKeeping = true;
  try {
    return pack();
  } finally {
    isKeeping = false;
  }
}

/** Reads `callId` in order to pack it. */
export function getPackedCallId(target: object): unknown {
  return isKeeping ? peekCallId(target) : Reflect.get(target, CALL_ID);
}

let isIgnoring = false;

/** Does work of the runtime that visits every field. */
export function ignoreReads<Value>(work: () => Value): Value {
  const before = isIgnoring;
  isIgnoring = true;
  try {
    return work();
  } finally {
    isIgnoring = before;
  }
}

/** Runs a request, and adds the callers whose ids it has read to its reply. */
export function reportReads<Reply extends object>(run: () => Reply): Reply {
  if (callers.size > 0) callers.clear();
  const reply = run();
  return callers.size === 0 || 'error' in reply ? reply : { ...reply, readsCallsOf: [...callers] };
}

function createAccessor(id: string): PropertyDescriptor {
  const get = (): string => (noteRead(id), id);
  const accessor = { get, set, enumerable: true, configurable: true };
  WATCHED.set(get, id);
  if (accessors.size === MAX_ACCESSORS) accessors.clear();
  accessors.set(id, accessor);
  return accessor;
}

function noteRead(id: string): void {
  const end = id.lastIndexOf('#');
  if (end > 0 && !isIgnoring) callers.add(id.slice(0, end));
}

function set(this: object, value: unknown): void {
  const field = { value, writable: true, enumerable: true, configurable: true };
  Object.defineProperty(this, CALL_ID, field);
}
