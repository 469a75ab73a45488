/** The choices that a trace shows are enough to repeat its run. */
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { standardStepper, type Stepper } from '../kernel/stepper.ts';
import { handled } from '../kernel/testing/trouble.ts';
import { replayOrder } from '../testing/replay-order.ts';
import { watch, type Watched } from '../testing/tiny.ts';
import { choiceOf } from './event-choice.ts';

it('the choices of a recorded run lead every node through the same states', () => {
  fc.assert(
    fc.property(handled(), (world) => {
      const tiny = { ...world, stepper: withoutClocks(standardStepper()) };
      const recorded = watch(tiny);
      const choices = recorded.events.flatMap((event) => choiceOf(recorded.trace, event) ?? []);
      // No choice stands for a crash in the middle of a step.
      const script = tiny.script.filter((fault) => 'crashAfter' in fault);
      const replayed = watch({ ...tiny, script, interventions: [], order: replayOrder(choices) });
      expect(statesOf(replayed)).toEqual(statesOf(recorded));
    }),
    { numRuns: 100 },
  );
});

/** A run by an order makes up its times, so the state machines must not read them. */
function withoutClocks(stepper: Stepper): Stepper {
  const stopped = { clock: 0, steady: 0 };
  return {
    ...stepper,
    start: (machine, input) => stepper.start(machine, { ...input, ...stopped }),
    step: (machine, state, input) => stepper.step(machine, state, { ...input, ...stopped }),
  };
}

/** Node by node, the states that it went through; one that a step left as it was, once. */
function statesOf({ states }: Watched): Record<string, string[]> {
  const byNode: Record<string, string[]> = {};
  for (const { node, text } of states) {
    const line = (byNode[node] ??= []);
    if (line.at(-1) !== text) line.push(text);
  }
  return byNode;
}
