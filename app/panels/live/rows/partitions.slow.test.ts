/** On random screens, no message crosses a strip, and the marks name exactly the cut links. */
import { cross, range } from 'd3-array';
import { expect, it } from 'vitest';
import { SCENARIOS } from '../../../../scenarios/all.ts';
import { createDraw, startLive, unwrap } from '../../../../scenarios/shared/live/testing/play.ts';
import { toScenario } from '../../../../scenarios/shared/live/system.ts';
import { byDepth, chooseLessons } from '../../../../sim-core/testing/depth.ts';
import { getFigure } from '../../../model/figure/figure.ts';
import { getFrames } from '../../../model/figure/frames/frames.ts';
import { openFrame } from '../../../model/figure/frames/open-frame.ts';
import { placeStateRows } from '../../../model/run/row-places.ts';
import { getTraceIndex } from '../../../model/trace-index/trace-index.ts';
import { openView } from '../../../session/live/open-view.ts';
import { sampleRun } from '../../../testing/sample-run.ts';
import { computeLayout } from '../../../timeline/layout.ts';
import { draw as drawFigure } from '../../../timeline/testing/draw-run.ts';
import { drawPartition, listPartitionFaults } from '../../../timeline/testing/partition-faults.ts';
import { look, SYSTEMS } from './testing/watch.ts';

const LESSONS = chooseLessons(
  SCENARIOS.filter(({ family }) => family),
  ({ lesson }) => lesson.id,
);
const SEEDS = range(1, byDepth(3, 5));

it.each([
  ['raft/figure-8', 'counts-its-own-term', 163],
  ['raft/partial-partition', 'steps-down', 131],
  ['ring/false-suspicion', 'refuse-results', 190],
])('draws the lesson’s own partitions in %s', (scenario, variant, seed) => {
  const run = sampleRun({ scenario, variant, seed });
  expect(listLabFaults(run)).toEqual([]);
});

it.each(LESSONS)('draws random partitions of $lesson.id in the lab', ({ lesson }) => {
  for (const seed of SEEDS) {
    const draw = createDraw(seed + lesson.id.length);
    const spec = { scenario: lesson.id, variant: lesson.variants.at(-1).id, seed };
    const { trace } = sampleRun(spec);
    if (trace.nodes.length < 2) return;
    const times = range(5).map(() => 1 + trace.at(draw(trace.length)));
    const interventions = drawFaults(trace, times, draw);
    expect(listLabFaults(sampleRun({ ...spec, interventions })), `seed ${seed}`).toEqual([]);
  }
});

it.each(cross(Object.keys(SYSTEMS), SEEDS))(
  'draws random partitions of %s live: %i',
  (id, seed) => {
    const scenario = toScenario(SYSTEMS[id]);
    const draw = createDraw(seed + id.length);
    const first = startLive(scenario);
    const { starts, pace } = first.setup;
    const times = range(5).map(() => starts + 1 + draw(12 * pace));
    const { trace } = look(first).figure.traceIndex;
    const player = startLive(scenario, { interventions: drawFaults(trace, times, draw) });
    unwrap(player.advance(starts + 14 * pace));
    for (const at of times.flatMap((time) => [time + pace / 4, time + 2 * pace])) {
      const view = unwrap(player.look(Math.round(at), 10 * pace));
      for (const showsAll of [false, true]) {
        const scene = look(player, view, showsAll);
        expect(listPartitionFaults(scene, scene.figure.traceIndex), `at ${at}`).toEqual([]);
        // The strip through the state column continues the timeline's.
        const { dividers } = placeStateRows(openView(view, player, null), scene.plot.height);
        const strips = scene.partitions.map(({ top, bottom }) => (top + bottom) / 2);
        expect(dividers.filter((y) => strips.every((one) => Math.abs(one - y) > 8))).toEqual([]);
      }
    }
  },
);

/** Draws overlapping partitions, heals, and pauses, which hold a message at its receiver. */
function drawFaults(trace, times, draw) {
  const names = trace.nodes.map(({ name }) => name);
  const node = names[draw(names.length)];
  const partition = () => ({ type: 'partition', wall: drawPartition(names, draw) });
  const heal = { type: 'heal' };
  // A node that the lesson stops cannot be paused as well.
  const hasOutages = range(trace.length).some((one) => /crash|pause/.test(trace.kind(one)));
  const faults = [
    [partition(), partition(), heal, partition(), heal],
    [partition(), heal, partition(), partition(), partition()],
    [{ type: 'pause', node }, partition(), { type: 'resume', node }, heal, partition()],
  ][draw(hasOutages ? 2 : 3)];
  return times
    .toSorted((a, b) => a - b)
    .map((at, n) => ({ do: 'fault', at: at + n, fault: faults[n] }));
}

/** Checks the opening figure, each step's frame, and all messages on each axis. */
function listLabFaults(run) {
  const figures = [run, ...getFrames(run).map((frame) => openFrame(run, frame))];
  const whole = ['story', 'physical', 'logical', 'warped'].flatMap((axis) => {
    const view = getFigure(run.trace).window;
    const options = { width: 1024, height: 530, gutter: 80, furniture: 'whole', axis, view };
    const scene = computeLayout(getTraceIndex(run.trace, run.spans), options);
    return listPartitionFaults(scene, run).map((fault) => `${axis} axis: ${fault}`);
  });
  return [...figures.flatMap((one) => listPartitionFaults(drawFigure(run, one), one)), ...whole];
}
