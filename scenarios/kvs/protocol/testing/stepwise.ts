/** Client that makes calls in sequence and waits for each response. */
import type { Micros } from '../../../../sim-core/base/time.ts';
import type { PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Part } from '../../../../sim-core/kernel/parts/part.ts';
import type { HandleResult } from '../flux/index.ts';
import { asks, programPart, waits } from '../../../shared/program/index.ts';
import * as kvs from '../nodes/calls.ts';
import type { Version } from '../nodes/messages.ts';
import type { Step } from './plain-store.ts';

type Memory = { readonly done: number; readonly versions: readonly Version[] };

/** A step, or a wait for the next version or for a key. */
export type StepOrWait =
  | Step
  | { readonly do: 'wait' }
  | { readonly do: 'wait for'; readonly key: string };

/** @param pause maximum delay before each step */
export function sequentialClient(steps: readonly StepOrWait[], pause: Micros): Part {
  const isLast = ({ done }: Memory) => done === steps.length - 1;
  return programPart<Memory, HandleResult>({
    memory: { done: 0, versions: [] },
    begins: steps.length === 0 ? 'over' : 'pausing',
    timers: { pause: { low: 0, high: pause } },
    states: {
      pausing: waits('pause', 'asking'),
      asking: asks(
        (memory) => createCall(steps[memory.done] ?? { do: 'version' }, memory),
        { if: isLast, go: 'over' },
        { learns: advance, go: 'pausing' },
      ),
      over: {},
    },
  });
}

function createCall(step: StepOrWait, { versions }: Memory): PartCall {
  switch (step.do) {
    case 'put':
      return kvs.commit([kvs.put(step.key, step.value)]);
    case 'append':
      return kvs.commit([kvs.append(step.key, step.value)]);
    case 'unlink':
      return kvs.commit([kvs.unlink(step.key)]);
    case 'get':
      return kvs.lookup(step.key);
    case 'version':
      return kvs.getroot();
    case 'wait':
      return kvs.waitVersion((versions.at(-1)?.rootseq ?? 0) + 1);
    case 'wait for':
      return kvs.lookupWaitcreate(step.key);
    case 'get then':
      return kvs.lookup(step.key, versions[step.which % versions.length]);
  }
}

function advance({ done, versions }: Memory, { operation, value }: HandleResult): Memory {
  const known = operation === 'getroot' ? [...versions, value as unknown as Version] : versions;
  return { done: done + 1, versions: known };
}
