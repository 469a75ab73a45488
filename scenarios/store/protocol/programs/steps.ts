/**
 * A program defined by a list of steps. It takes them in order, and each step can use the values
 * read earlier.
 *
 *   thinking --> stepping --> stepping … --> done
 *                 |    ^
 *     not yet: ---+    +--- again            a lock that is taken, say
 */
import type { Range } from '../../../../sim-core/base/random/integers.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import type { Part } from '../../../../sim-core/kernel/parts/part.ts';
import { asks, programPart, waits } from '../../../shared/program/index.ts';
import type { StoreRequest, StoreResult } from '../nodes/messages.ts';
import { invoke } from './calls.ts';

export interface Step {
  request(seen: ReadValues): StoreRequest;
  /** The step repeats until it has this outcome. If omitted, any outcome leads to the next step. */
  readonly until?: 'ok' | 'fail';
  /** Facts to record before the request and after the step succeeds. */
  readonly before?: Fact;
  readonly after?: Fact;
}

/** The value that this client last read for each alias, or '' if there was none. */
export type ReadValues = { readonly [alias: string]: string };

export interface StepTiming {
  /** Delays before the first step and before a retry. */
  readonly think: Range;
  readonly again: Range;
  /** Number of attempts at a step before the client gives up. */
  readonly tries: number;
}

type Memory = {
  /** Number of completed steps. */
  readonly taken: number;
  /** Number of failed attempts at the current step. */
  readonly vain: number;
  readonly seen: ReadValues;
};

/**
 * @param steps at least one
 * @param ends returns the facts that the client concludes from its reads
 */
export function takeSteps(
  steps: readonly Step[],
  { think, again, tries }: StepTiming,
  ends: (seen: ReadValues) => readonly Fact[] = () => [],
): Part {
  const current = ({ taken }: Memory) => steps[taken];
  const isLast = ({ taken }: Memory) => taken + 1 === steps.length;
  const needsRetry = (memory: Memory, { outcome }: StoreResult) =>
    (current(memory)?.until ?? outcome) !== outcome;
  const givesUp = (memory: Memory, result: StoreResult) =>
    needsRetry(memory, result) && memory.vain + 1 >= tries;
  const after = (memory: Memory, result: StoreResult): readonly Fact[] => [
    ...toList(current(memory)?.after),
    ...(isLast(memory)
      ? ends(withResult(memory, result))
      : toList(steps[memory.taken + 1]?.before)),
  ];

  return programPart<Memory, StoreResult>({
    memory: { taken: 0, vain: 0, seen: {} },
    begins: 'thinking',
    timers: { think, again },
    states: {
      thinking: { waits: { think: { states: () => toList(steps[0]?.before), go: 'stepping' } } },
      stepping: asks(
        (memory) => invoke(current(memory)?.request(memory.seen) ?? { type: 'get', alias: '' }),
        { if: givesUp, go: 'gaveUp' },
        { if: needsRetry, learns: ({ vain }) => ({ vain: vain + 1 }), go: 'waiting' },
        { if: isLast, states: after, learns: nextStep, go: 'done' },
        { states: after, learns: nextStep, go: 'stepping' },
      ),
      waiting: waits('again', 'stepping'),
      done: {},
      gaveUp: {},
    },
  });

  function withResult(memory: Memory, { content }: StoreResult): ReadValues {
    const request = current(memory)?.request(memory.seen);
    return request?.type === 'get'
      ? { ...memory.seen, [request.alias]: content ?? '' }
      : memory.seen;
  }

  function nextStep(memory: Memory, result: StoreResult): Partial<Memory> {
    return { taken: memory.taken + 1, vain: 0, seen: withResult(memory, result) };
  }
}

function toList(fact: Fact | undefined): readonly Fact[] {
  return fact ? [fact] : [];
}
