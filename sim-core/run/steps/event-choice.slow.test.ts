/** Property test: the choices extracted from a trace are enough to replay its run. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { standardStepper, type Stepper } from '../../kernel/parts/stepper.ts';
import { anyEditedWorld } from '../../kernel/testing/random-worlds.ts';
import { replayOrder } from '../../testing/replay-order.ts';
import { runTiny, type ObservedRun } from '../../testing/tiny.ts';
import { findChoice } from './event-choice.ts';

it('replaying a run’s choices takes every node through the same states', async () => {
  await fc.assert(
    fc.property(anyEditedWorld(), (world) => {
      const tiny = { ...world, stepper: withoutClocks(standardStepper()) };
      const recorded = runTiny(tiny);
      const choices = recorded.events.flatMap((event) => findChoice(recorded.trace, event) ?? []);
      // A crash in the middle of a step cannot be expressed as a choice.
      const script = tiny.script.filter((fault) => 'crashAfter' in fault);
      const replayed = runTiny({ ...tiny, script, interventions: [], order: replayOrder(choices) });
      expect(getStatesByNode(replayed)).toEqual(getStatesByNode(recorded));
    }),
    { numRuns: 100 },
  );
});

/** A replayed order has artificial times, so the state machines must not read the clock. */
function withoutClocks(stepper: Stepper): Stepper {
  const stopped = { clock: 0, steady: 0 };
  return {
    ...stepper,
    start: (machine, input) => stepper.start(machine, { ...input, ...stopped }),
    step: (machine, state, input) => stepper.step(machine, state, { ...input, ...stopped }),
  };
}

/** Lists each node's states in order, without consecutive duplicates. */
function getStatesByNode({ states }: ObservedRun): Record<string, string[]> {
  const byNode: Record<string, string[]> = {};
  for (const { node, text } of states) {
    const line = (byNode[node] ??= []);
    if (line.at(-1) !== text) line.push(text);
  }
  return byNode;
}
