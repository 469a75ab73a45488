/** The inspector's words for a user's XState machine. */
import { expect, it } from 'vitest';
import { ORDER } from '../../../scenarios/shared/live/testing/order.ts';
import { startLive, unwrap } from '../../../scenarios/shared/live/testing/play.ts';
import { loadTrustedScenario } from '../../../sim-core/authoring/source/load-trusted.ts';
import { ms } from '../../../sim-core/base/time.ts';
import { explainSteps, listMachines } from '../../../sim-core/run/display/inspect-machines.ts';
import { buildCluster } from '../../../sim-core/run/run.ts';
import { openTrace } from '../../../sim-core/trace/trace.ts';
import { findValueIntervals } from '../../../sim-core/trace/value-intervals.ts';
import { listChildViews } from './machine/child-machines.ts';
import { buildBox } from './machine/groups.ts';
import { formatTransition } from './machine/machine-text.ts';

const scenario = unwrap(loadTrustedScenario(ORDER));
const player = startLive(scenario);
unwrap(player.act('ADD; BUY'));
const view = unwrap(player.advance(ms(100)));
const trace = openTrace(view.trace);
const cluster = buildCluster(scenario, player.spec);
const { diagram } = listMachines(cluster).find(({ node }) => node === 'order')!;
const steps = [...view.indexes.keys()].filter(
  (event) => trace.kind(event) === 'step' && trace.event(event).node === 'order',
);

it('names triggers, guards, actions and invocations as their author would', () => {
  expect(diagram.transitions.map(formatTransition)).toEqual(
    expect.arrayContaining([
      'ADD: update',
      'BUY [if …] -> checking',
      'done -> charging',
      'charge done -> shipping',
      'charge error -> failed',
    ]),
  );
  const rows = buildBox(diagram, 'near').boxes.find(({ name }) => name === 'shipping')?.rows;
  expect(rows?.map(({ words }) => words)).toEqual(['entry / send', 'invoke / courier']);
});

it('explains the steps that a command, a result and a reply caused', () => {
  const events = steps.map((step) => view.indexes[step]!);
  const microsteps = explainSteps(cluster, player.spec, events).flatMap((one) => one.microsteps);
  const taken = microsteps.filter(({ transitions }) => transitions.length > 0);
  expect(taken.map(({ input }) => input)).toEqual([
    'ADD',
    'BUY',
    'screen done',
    'done',
    'charge done',
  ]);
});

it('shows the state of a child machine, and what has changed in it', () => {
  const [child] = listChildViews(trace, steps.at(-1)!);
  expect(child).toMatchObject({
    name: 'courier (child machine)',
    was: 'packing',
    value: 'driving',
  });
  expect(child?.fields.branches).toMatchObject([{ name: 'stops', became: 'changed' }]);
});

it('names the state of a child machine on the lane', () => {
  const intervals = findValueIntervals(view.trace, { name: '', part: 'order', path: [] });
  expect(intervals.slice(-2).map(({ text }) => text)).toEqual([
    'shipping (courier: packing)',
    'shipping (courier: driving)',
  ]);
});
