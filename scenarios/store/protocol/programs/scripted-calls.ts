/** A program that makes a fixed list of calls in order and continues after any result. */
import type { Range } from '../../../../sim-core/base/random/integers.ts';
import type { PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Part } from '../../../../sim-core/kernel/parts/part.ts';
import { programPart, waits } from '../../../shared/program/index.ts';
import type { RemoveAll, RunBatch } from '../nodes/hive-messages.ts';
import type { StoreRequest, StoreResult } from '../nodes/messages.ts';
import { invoke } from './calls.ts';

export interface ScriptedCall {
  /** Delay before the call, from the start or from the previous result. */
  readonly after: Range;
  readonly request: StoreRequest | RunBatch | RemoveAll;
}

type Memory = {
  /** Number of completed calls. */
  readonly done: number;
};

const NOTHING: ScriptedCall = { after: { low: 0, high: 0 }, request: { type: 'get', alias: '' } };

export function scriptedCalls(list: readonly ScriptedCall[]): Part {
  const due = ({ done }: Memory): ScriptedCall => list[done] ?? NOTHING;

  return programPart<Memory, StoreResult>({
    memory: { done: 0 },
    begins: 'waiting',
    timers: { pause: (memory) => due({ done: Number(memory['done']) }).after },
    states: {
      waiting: waits('pause', 'asking'),
      asking: {
        asks: (memory) => toLibraryCall(due(memory).request),
        on: {
          result: [
            { if: ({ done }) => done + 1 < list.length, learns: countCall, go: 'waiting' },
            { learns: countCall, go: 'done' },
          ],
        },
      },
      done: {},
    },
  });
}

/** Multi-entry requests go to the library under their own type instead of `invoke`. */
function toLibraryCall(request: ScriptedCall['request']): PartCall {
  if (request.type === 'remove_all') return { part: 'store', type: 'remove_all' };
  if (request.type !== 'run_batch') return invoke(request);
  const { operations } = request;
  return { part: 'store', type: 'run_batch', payload: { operations } };
}

function countCall({ done }: Memory): Partial<Memory> {
  return { done: done + 1 };
}
