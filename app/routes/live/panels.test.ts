/** What the panels show of a live view, whatever its window has. */
import { expect, it } from 'vitest';
import { kvs } from '../../../scenarios/live/kvs.ts';
import { rpc } from '../../../scenarios/live/rpc.ts';
import { toScenario, type LiveSystem } from '../../../scenarios/live/system.ts';
import { unwrap } from '../../../scenarios/live/testing/play.ts';
import { createLiveServer } from '../../../sim-core/run/live/server.ts';
import { applyView } from '../../../sim-core/run/live/view.ts';
import { followPresent, getWindow } from '../../model/axis/window.ts';
import { renderSvg } from '../../panels/share/image/render.ts';
import { createTopologyImage } from '../../panels/share/image/topology-image.ts';
import { computeWatchers } from '../../panels/systems/kvs/watchers.ts';
import { listShownRows } from '../../panels/systems/stored-rows.ts';
import { arrangeNodes } from '../../panels/topology/arrangement.ts';
import { crosses } from '../../panels/topology/cuts.ts';
import { computeGround, createStage } from '../../panels/topology/scene.ts';
import { colorNames } from '../../timeline/testing/color-names.ts';
import { START } from '../../session/player.ts';
import { openView } from '../../session/live/open-view.ts';

/** Gives each line, waits for a minute at normal speed, and opens the last view as a link does. */
function openAfter(system: LiveSystem, ...lines: string[]) {
  const [server, scenarios] = [createLiveServer(), [toScenario(system)]];
  const ask = (more) =>
    unwrap(server(scenarios, { spec, span: 16 * system.pace, needsSetup: true, ...more }));
  const scenario = `live/${system.id}`;
  let spec = { scenario, variant: 'correct', seed: 1, parameters: {}, interventions: [] };
  for (const line of lines) {
    const view = ask({ actions: [line] });
    spec = applyView(spec, { ...view, ends: view.ends + 60 * system.pace });
  }
  const view = ask({});
  const run = openView(view, { spec, setup: view.setup }, null);
  const layout = arrangeNodes(run, { shape: null, moved: {} }, { width: 480, height: 380 });
  return { run, layout, ground: computeGround(createStage(run, layout, run.trace.length - 1)) };
}

it('keeps the last activity of a quiet cluster in view', () => {
  const { trace, spans } = openAfter(kvs, 'chain; launch', 'A get cpu').run;
  const { from, until } = followPresent(getWindow(trace), trace.ends, 600);
  const shown = spans.messages.filter(({ sent }) => trace.at(sent) > from);
  expect(shown.length).toBeGreaterThan(1);
  expect(until).toBeLessThan(trace.ends);
});

it('has the same layout and links with and without traffic', () => {
  const [fresh, used] = [openAfter(kvs), openAfter(kvs, 'A put cpu 1; B get cpu')];
  expect(fresh.ground.links).toHaveLength(4);
  expect([used.layout, used.ground.links]).toEqual([fresh.layout, fresh.ground.links]);
  expect(new Set(openAfter(rpc).layout.at.map(({ x }) => x)).size).toBe(2);
});

it('draws a partition between any two nodes on different sides', () => {
  const { layout, ground } = openAfter(rpc, 'partition A C | B S');
  const isCut = (a, b) => ground.partitions.some((cut) => crosses(cut, layout.at[a], layout.at[b]));
  expect(ground.sides).toEqual([1, 2, 1, 2]);
  expect([isCut(0, 1), isCut(1, 2), isCut(1, 3)]).toEqual([true, true, false]);
});

it('keeps an ended watch, and draws the keys and the watchers in an image', () => {
  const { run } = openAfter(kvs, 'A chain; B launch', 'A follow', 'B put cpu 7');
  const watchers = computeWatchers(run.trace, run.trace.length - 1);
  expect(watchers.map(({ key }) => key)).toContain('job.B1.state');
  const options = { title: false, steps: false, legend: false };
  const image = createTopologyImage(run, { ...START, at: run.trace.ends }, options);
  expect(renderSvg(image, colorNames())).toMatch(/Key on rank0.*>cpu<.*>Watcher</s);
});

it('lists the values that the lanes show', () => {
  const rows = listShownRows(openAfter(rpc, 'A deposit 10').run);
  expect(rows).toMatchObject([{ node: 'S', name: 'balance', value: 10 }]);
});
