/** Which of a machine's events have buttons, and which of those its state accepts. */
import { expect, it } from 'vitest';
import { loadTrustedScenario } from '../../../../sim-core/authoring/source/load-trusted.ts';
import type { Json } from '../../../../sim-core/base/json.ts';
import { listMachines } from '../../../../sim-core/run/display/inspect-machines.ts';
import { buildCluster } from '../../../../sim-core/run/run.ts';
import { unwrap } from '../../../../scenarios/shared/live/testing/play.ts';
import { listEventButtons } from './event-buttons.ts';

const DOOR = `import { protocol } from 'lightcone';
import { createMachine } from 'xstate';
export default protocol('Door', (sim) => {
  sim.machine('door', createMachine({
    initial: 'shut',
    on: { remove: '.gone' },
    states: {
      shut: { on: { 'push hard': 'open' } },
      open: { on: { 'key.*': 'shut' } },
      gone: { type: 'final' },
    },
  }));
});`;

const scenario = unwrap(loadTrustedScenario(DOOR));
const spec = { scenario: scenario.lesson.id, variant: 'main', seed: 1 };
const [machine] = listMachines(
  buildCluster(scenario, { ...spec, parameters: {}, interventions: [] }),
);
const COMMANDS = ['remove', 'push-hard', 'key.turn'];

it.each([
  ['shut', ['remove', 'push-hard']],
  ['open', ['remove', 'key.turn']],
  ['gone', []],
  [null, []],
])('accepts in %s the events %j', (state, accepted) => {
  const buttons = listButtons(COMMANDS, state);
  expect(buttons).toHaveLength(COMMANDS.length);
  expect(buttons.filter((one) => one.isAccepted).map(({ item }) => item.label)).toEqual(accepted);
});

it('has buttons only for the accepted events if there are many', () => {
  const buttons = listButtons([...COMMANDS, ...'a b c d e f'.split(' ')], 'shut');
  expect(buttons.map(({ item }) => item.label)).toEqual(['remove', 'push-hard']);
});

it('accepts the events of a child machine while it runs', () => {
  const runtime = { invoked: { 'door/main': { actor: 'lock', value: 'set' } } };
  const buttons = listButtons(['main/TURN', 'bell/RING'], 'shut', runtime);
  expect(buttons.map(({ isAccepted }) => isAccepted)).toEqual([true, false]);
});

function listButtons(commands: readonly string[], state: Json, runtime?: Json) {
  const items = commands.map((command) => ({ command, label: command, action: command }));
  return listEventButtons(items, machine!.diagram, state, runtime);
}
