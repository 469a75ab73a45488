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
import type { Range } from '../../../base/integers.ts';
import type { Json } from '../../../base/json.ts';
import type { Micros } from '../../../base/time.ts';
import type { PartCall } from '../../../kernel/effects.ts';
import type { Part } from '../../../kernel/part.ts';
import { programPart, type Path, type ProgramState } from '../../program/index.ts';
import { makeProxy, type Result } from '../calls.ts';

/** Return values of the steps so far, by step name. */
export type Known = { readonly [step: string]: Json };

export type Step = ((known: Known) => PartCall) | Pause | Repeated;

/** A call that is repeated until its result satisfies `until`. */
interface Repeated {
  readonly calls: (known: Known) => PartCall;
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
 * Creates the program, which stops at the first failed call. It first creates its proxy, unless a
 * step does so.
 */
export function inOrder(given: { readonly [name: string]: Step }): Part {
  const makesOne = Object.values(given).includes(makeProxy);
  const all: { readonly [name: string]: Step } = {
    ...(makesOne ? {} : { joining: makeProxy }),
    ...given,
  };
  const after = [...Object.keys(all), 'done'];
  const states = Object.entries<Step>(all).map(([name, step], place) => {
    const next = after[place + 1] ?? 'done';
    return [name, stateOf(name, step, { go: next, ...begun(all[next]) })];
  });
  const timers = Object.entries(all).flatMap(([name, step]) =>
    'lasts' in step ? [[name, step.lasts]] : [],
  );
  return programPart<Known, Result>({
    memory: {},
    begins: after[0] ?? 'done',
    timers: Object.fromEntries(timers) as Record<string, Range>,
    states: { ...Object.fromEntries(states), done: {}, failed: {} },
  });
}

type Way = Pick<Path<Known, { readonly type: string }>, 'go' | 'begins'>;

/** Starts a `work` operation on entering a step that is work. */
function begun(step: Step | undefined): Omit<Way, 'go'> {
  if (step === undefined || !('lasts' in step) || step.on === undefined) return {};
  const { on } = step;
  return { begins: () => ({ operation: 'work', key: on, args: {} }) };
}

function stateOf(name: string, step: Step, next: Way): ProgramState<Known, Result> {
  if (typeof step === 'function' || 'calls' in step) {
    const { calls, until } = typeof step === 'function' ? { calls: step, until: null } : step;
    return {
      asks: (known) => calls(known),
      on: {
        result: [
          { if: (_known, { error }) => error !== '', go: 'failed' },
          ...(until ? [{ if: (_known: Known, { value }: Result) => !until(value), go: name }] : []),
          { learns: (_known, { value }) => ({ [name]: value }), ...next },
        ],
      },
    };
  }
  const ends = step.on === undefined ? {} : { ends: () => ({ outcome: 'ok' }) as const };
  return { waits: { [name]: { ...ends, ...next } } };
}
