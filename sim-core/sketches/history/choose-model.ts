/** The choice of the sequential model that has all operations of a sketched history. */
import { getItem } from '../../base/checked.ts';
import { accept, reject, type SketchResult } from '../notation/rows.ts';
import type { ModelName, Operation } from '../notation/history.ts';
import type { ShapedCall } from './shape.ts';

/** An append that returns the old value is a compare-and-swap that succeeded. */
type Kind = Operation | 'append with a result';

const MODEL_KINDS: readonly (readonly [ModelName, readonly Kind[]])[] = [
  ['register', ['read', 'write']],
  ['cas-register', ['read', 'write', 'cas', 'append with a result']],
  ['key-value', ['read', 'write', 'append']],
  ['counter', ['read', 'increment']],
  ['queue', ['enqueue', 'dequeue']],
  ['set', ['add', 'remove', 'contains']],
  ['mutex', ['acquire', 'release']],
];

export function chooseModel(calls: readonly ShapedCall[]): SketchResult<ModelName> {
  let models = MODEL_KINDS;
  for (const call of calls) {
    const kind = getKind(call);
    models = models.filter(([, kinds]) => kinds.includes(kind));
    if (models.length > 0) continue;
    const other = calls.map(getKind).find((one) => !canMix(one, kind));
    const problem = `A history cannot have both “${other}” and “${kind}”.`;
    return reject(call.row, call.index, `${problem} Change one of them.`);
  }
  return accept(getItem(models, 0)[0]);
}

function getKind({ operation, result }: ShapedCall): Kind {
  return operation === 'append' && result !== null ? 'append with a result' : operation;
}

function canMix(a: Kind, b: Kind): boolean {
  return MODEL_KINDS.some(([, kinds]) => kinds.includes(a) && kinds.includes(b));
}
