/** The roles of a call's words. The `1` of `R(1)` is a result, and that of `R(1)=a` is a key. */
import { accept, reject, type SketchResult, type Word } from '../notation/rows.ts';
import type { Operation } from '../notation/history.ts';
import { EXAMPLES } from './names.ts';
import { isAcknowledgement } from './scan-call.ts';
import type { TypedCall } from './scan-row.ts';
import { isInteger } from './terms.ts';

export interface ShapedCall extends TypedCall {
  readonly key: Word | null;
  readonly args: readonly Word[];
  readonly result: Word | null;
}

interface Signature {
  readonly args: number;
  readonly result: 'required' | 'optional' | 'none';
}

const SIGNATURES: { readonly [Name in Operation]: Signature } = {
  read: { args: 0, result: 'required' },
  write: { args: 1, result: 'none' },
  cas: { args: 2, result: 'optional' },
  append: { args: 1, result: 'optional' },
  increment: { args: 0, result: 'optional' },
  enqueue: { args: 1, result: 'none' },
  dequeue: { args: 0, result: 'required' },
  add: { args: 1, result: 'none' },
  remove: { args: 1, result: 'none' },
  contains: { args: 1, result: 'required' },
  acquire: { args: 0, result: 'optional' },
  release: { args: 0, result: 'optional' },
};

export function shapeCalls(typed: readonly TypedCall[]): SketchResult<ShapedCall[]> {
  const isCounter = typed.some(({ operation }) => ['read', 'increment'].includes(operation));
  const writes = typed.filter(({ operation }) => operation === 'write');
  const lacksKeys = writes.length > 0 && writes.every((one) => listInputs(one).length === 1);
  const calls: ShapedCall[] = [];
  for (const call of typed) {
    const operation = isCounter && call.operation === 'add' ? 'increment' : call.operation;
    const shaped = shapeCall({ ...call, operation }, lacksKeys);
    if (!shaped.ok) return shaped;
    calls.push(shaped.value);
  }
  const keyless = calls.find(({ key }) => key === null);
  if (keyless && calls.some(({ key }) => key !== null)) {
    const example = keyless.operation === 'read' ? EXAMPLES.read : EXAMPLES.write;
    const fix = `Other calls name a key, so name one here too, as in “${example}”.`;
    return reject(keyless.row, keyless.index, `This call lacks a key or a value. ${fix}`);
  }
  return accept(calls);
}

/** @param lacksKeys true if the writes name no key, so that `read(a)` returns `a` */
function shapeCall(call: TypedCall, lacksKeys: boolean): SketchResult<ShapedCall> {
  const { operation, row, last } = call;
  const signature = SIGNATURES[operation];
  const example = `“${EXAMPLES[operation]}”`;
  const inputs = listInputs(call);
  let result = operation === 'write' ? null : call.suffix;
  if (result === null && endsWithResult(call, lacksKeys)) result = inputs.pop() ?? null;
  if (result && !mayReturnOk(operation) && isAcknowledgement(result)) result = null;
  const hasAmount = operation === 'increment' && isInteger(inputs.at(-1)?.text ?? '');
  const arity = hasAmount ? 1 : signature.args;
  // `W(a)` writes a to the only register, but `W(x)` is unfinished.
  const isBareKey = operation === 'write' && /^[x-z]$/i.test(inputs.map(({ text }) => text).join());
  if (inputs.length < arity || isBareKey) {
    return reject(row, call.index, `This call lacks a value. Type it as in ${example}.`);
  }
  const extra = inputs[arity + 1] ?? (signature.result === 'none' ? result : null);
  if (extra) {
    return reject(row, extra.index, `This call has a value too many. Type it as in ${example}.`);
  }
  if (result === null && signature.result === 'required' && last !== null) {
    const fix = `Type it as in ${example}, or type “?” to ask for it.`;
    return reject(row, call.index, `This call lacks its result. ${fix}`);
  }
  if (result && last === null) {
    const fix = 'Close it with a bar, or delete the result.';
    return reject(row, result.index, `This call has a result, but never returns. ${fix}`);
  }
  const key = inputs.length > arity ? (inputs.shift() ?? null) : null;
  return accept({ ...call, key, args: inputs, result });
}

/** The key and the arguments. The value of a write may follow the brackets. */
function listInputs({ operation, object, parts, suffix }: TypedCall): Word[] {
  const inputs = object ? [object, ...parts] : [...parts];
  if (operation !== 'write' || suffix === null) return inputs;
  const isComplete = inputs.length > 1 || isInteger(inputs[0]?.text ?? '');
  return isComplete && isAcknowledgement(suffix) ? inputs : [...inputs, suffix];
}

/** True if the brackets hold the result, as in `R(x,1)`, `r.read(1)` and `deq(a)`. */
function endsWithResult(call: TypedCall, lacksKeys: boolean): boolean {
  const { operation, parts, last } = call;
  const { args, result } = SIGNATURES[operation];
  if (result !== 'required' || parts.length <= args) return false;
  if (listInputs(call).length > args + 1) return true;
  const isValue = /^(?:-?\d|\?|[⊥∅]|nil$|null$)/i.test(parts.at(-1)?.text ?? '');
  return last !== null && (operation === 'dequeue' || lacksKeys || isValue);
}

function mayReturnOk(operation: Operation): boolean {
  return operation === 'cas' || SIGNATURES[operation].result === 'required';
}
