/**
 * Test node for timers. It sleeps until `doze` fires or it gets `shake`, and it sets keyed alarms.
 *
 *             doze, shake
 *     asleep -------------> awake
 *        ^      sing          |
 *        +--------------------+        sing restarts the doze timer, in either state
 */
import { defineMachine, clearTimer, note, setTimer, update } from '../parts/machine.ts';
import { defineNode, definePart, type NodeSpec, type TimerRange } from '../parts/part.ts';

type SleeperContext = { readonly rung: string };

interface SleeperInput {
  readonly type: 'shake' | 'sing' | 'watch' | 'unwatch' | 'alarm';
  readonly key: string;
}

const machineSetup = defineMachine<SleeperContext, SleeperInput>()('doze');

const machine = machineSetup.createMachine({
  id: 'bed',
  context: { rung: '' },
  initial: 'asleep',
  states: { asleep: { after: { doze: 'awake' } }, awake: {} },
  on: {
    shake: '.awake',
    sing: { target: '.asleep', reenter: true },
    watch: { actions: setTimer(alarm) },
    unwatch: { actions: clearTimer(alarm) },
    alarm: { actions: [update(heard), note(rang)] },
  },
});

/** Creates the node with these timer ranges. */
export function sleeper(name: string, doze: TimerRange, alarm: TimerRange = doze): NodeSpec {
  return defineNode(name, 'sleepers', [
    definePart({ name: 'bed', machine, timers: { doze, alarm }, durable: [] }),
  ]);
}

function alarm(_: SleeperContext, { key }: SleeperInput) {
  return { name: 'alarm', key };
}

function heard({ rung }: SleeperContext, { key }: SleeperInput) {
  return { rung: rung + key };
}

function rang(_: SleeperContext, { key }: SleeperInput): string {
  return `the alarm of ${key}`;
}
