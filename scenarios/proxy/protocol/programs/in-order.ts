/**
 * Sequential program. It runs its steps in order, like a script. Each call's return value is stored
 * under the name of its step.
 *
 *     inOrder({
 *       starting: rests(ms(20)),
 *       asking: () => iscatter({ ... }),
 *       working: works(own),
 *       collecting: ({ asking }) => receiveById(asking),
 *     })
 */
import type { Range } from '../../../../sim-core/base/random/integers.ts';
import type { Json } from '../../../../sim-core/base/json.ts';
import type { Micros } from '../../../../sim-core/base/time.ts';
import type { PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Part } from '../../../../sim-core/kernel/parts/part.ts';
import { programPart, type Path, type ProgramState } from '../../../shared/program/index.ts';
import { makeProxy, type Result } from '../nodes/calls.ts';

/** Return values of the steps so far, by step name. */
export type StepResults = { readonly [step: string]: Json };

export type Step = ((results: StepResults) => PartCall) | Pause | RepeatedCall;

/** A call that is repeated until its result satisfies `until`. */
interface RepeatedCall {
  readonly calls: (results: StepResults) => PartCall;
  readonly until: (value: Json) => boolean;
}

export interface Pause {
  readonly lasts: Range;
  /** The key of the work done during the pause. If omitted, the program only waits. */
  readonly on?: string;
}

export function rests(low: Micros, high: Micros = low): Pause {
  return { lasts: { low, high } };
}

export function works(lasts: Range, on: string): Pause {
  return { lasts, on };
}

/**
 * Creates the program, which stops at the first failed call. The program starts by creating its
 * proxy, unless one of the steps is `makeProxy`.
 */
export function inOrder(steps: { readonly [name: string]: Step }): Part {
  const createsProxy = Object.values(steps).includes(makeProxy);
  const allSteps: { readonly [name: string]: Step } = {
    ...(createsProxy ? {} : { joining: makeProxy }),
    ...steps,
  };
  const stateNames = [...Object.keys(allSteps), 'done'];
  const states = Object.entries<Step>(allSteps).map(([name, step], index) => {
    const next = stateNames[index + 1] ?? 'done';
    return [name, createState(name, step, { go: next, ...beginWork(allSteps[next]) })];
  });
  const timers = Object.entries(allSteps).flatMap(([name, step]) =>
    'lasts' in step ? [[name, step.lasts]] : [],
  );
  return programPart<StepResults, Result>({
    memory: {},
    begins: stateNames[0] ?? 'done',
    timers: Object.fromEntries(timers) as Record<string, Range>,
    states: { ...Object.fromEntries(states), done: {}, failed: {} },
  });
}

type NextStep = Pick<Path<StepResults, { readonly type: string }>, 'go' | 'begins'>;

/** Starts a `work` operation on entering a step that is work. */
function beginWork(step: Step | undefined): Omit<NextStep, 'go'> {
  if (step === undefined || !('lasts' in step) || step.on === undefined) return {};
  const { on } = step;
  return { begins: () => ({ operation: 'work', key: on, args: {} }) };
}

function createState(name: string, step: Step, next: NextStep): ProgramState<StepResults, Result> {
  if (typeof step === 'function' || 'calls' in step) {
    const { calls, until } = typeof step === 'function' ? { calls: step, until: null } : step;
    return {
      asks: (results) => calls(results),
      on: {
        result: [
          { if: (_results, { error }) => error !== '', go: 'failed' },
          ...(until
            ? [{ if: (_results: StepResults, { value }: Result) => !until(value), go: name }]
            : []),
          { learns: (_results, { value }) => ({ [name]: value }), ...next },
        ],
      },
    };
  }
  const ends = step.on === undefined ? {} : { ends: () => ({ outcome: 'ok' }) as const };
  return { waits: { [name]: { ...ends, ...next } } };
}
