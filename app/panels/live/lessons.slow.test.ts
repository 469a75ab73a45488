/** The three pictures of every lesson and example, during its script and after random faults. */
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { SCENARIOS } from '../../../scenarios/all.ts';
import {
  createDraw,
  playAtRandom,
  startLive,
  unwrap,
} from '../../../scenarios/shared/live/testing/play.ts';
import { WaitForGraph } from '../../../sim-core/checkers/waiting/wait-for.ts';
import type { LivePlayer } from '../../../sim-core/run/live/player.ts';
import { listStandingFacts } from '../../../sim-core/run/live/standing.ts';
import type { LiveView } from '../../../sim-core/run/live/view.ts';
import { chooseLessons, chooseShare } from '../../../sim-core/testing/depth.ts';
import { loadSource } from '../../../sim-core/testing/authoring/user-protocol.ts';
import { openTrace } from '../../../sim-core/trace/trace.ts';
import { findValueIntervals } from '../../../sim-core/trace/value-intervals.ts';
import { fitName } from '../topology/scene/fit-name.ts';
import { listFaults } from './cluster/testing/faults.ts';
import { drawCluster } from './cluster/testing/scenes.ts';
import { look } from './rows/testing/watch.ts';
import { measureHeight, placeItems } from './state/lessons/fit.ts';
import { layOutView, readRows } from './state/testing/lay-out.ts';

const EXAMPLES = new URL('../../../examples/', import.meta.url);
const files = readdirSync(EXAMPLES).filter((name) => /^[\w-]+\.ts$/.test(name));
const CASES = [
  ...chooseLessons(SCENARIOS, ({ lesson }) => lesson.id).map((scenario) => ({
    id: scenario.lesson.id,
    start: () => startLive(scenario),
  })),
  ...chooseShare('live examples', files).map((id) => ({
    id,
    start() {
      const { scenario, spec } = loadSource(readFileSync(new URL(id, EXAMPLES), 'utf8'));
      return startLive(scenario, spec);
    },
  })),
];

const MAX_ARROWS = 45;

describe.each(CASES)('$id', ({ start }) => {
  it('has legible pictures at its captions, and after Finish', () => {
    const player = start();
    const end = unwrap(player.finish());
    const { history } = end.narration;
    const captions = history.filter((_, index) => index % Math.ceil(history.length / 6) === 0);
    for (const view of [...captions.map(({ at }) => unwrap(player.look(at))), end]) {
      const faults = [checkState, checkFit, checkCluster, checkTimeline].flatMap((check) =>
        check(player, view),
      );
      expect.soft(faults, `at ${view.at}`).toEqual([]);
    }
    expect(Object.values(readRows(player, end)).join('')).not.toBe('');
    const { arrows, bars } = look(player, end);
    expect(arrows.length + bars.length).toBeGreaterThan(0);
  });

  it('shows the true state after random actions', () => {
    const player = start();
    const draw = createDraw(11);
    for (let round = 0; round < 4; round++) {
      unwrap(player.advance(5 * player.setup.pace));
      playAtRandom(player, draw, 1);
      const view = unwrap(player.look(player.view.ends));
      expect(checkState(player, view), `at ${view.at}`).toEqual([]);
    }
  });
});

/** Compares a short window's state with the whole trace, as the lab and the checkers read it. */
function checkState(player: LivePlayer, view: LiveView): string[] {
  const whole = unwrap(player.look(view.at, view.at));
  const rows = readRows(player, view);
  expect(readRows(player, whole)).toEqual(rows);
  const trace = openTrace(whole.trace);
  const graph = new WaitForGraph({ onCrash: 'freed' });
  for (let event = 0; event < trace.length; event++) graph.see(trace.event(event));
  const standing = listStandingFacts(openTrace(view.trace))
    .flat()
    .map(({ index }) => view.indexes[index]);
  const lost = [...graph.currentHolds, ...graph.pendingRequests, ...graph.currentCalls].filter(
    ({ event }) => !standing.includes(whole.indexes[event]),
  );
  const values = (player.setup.lesson.picture?.holds ?? [])
    .flatMap((held) => findValueIntervals(whole.trace, held))
    .filter(({ until, value }) => until < 0 && ['string', 'number'].includes(typeof value));
  const missing = values.filter(({ lane, value }) => {
    const { name } = trace.nodes[lane];
    // A row in the lesson's own terms has words for ballot 0, which is no ballot.
    const isWorded = value === 0 && view.status.rows?.[name]?.cells;
    return !isWorded && !rows[name]?.includes(String(value));
  });
  return [
    ...lost.map(({ by }) => `a hold or wait of ${by} is lost`),
    ...missing.map(({ text }) => `${text} is missing`),
    ...Object.values(rows).filter((text) => /[{}"]|\$(set|map)|\[object|undefined|null/.test(text)),
  ];
}

/** The cells are those of a laptop, Present and a phone. */
function checkFit(player: LivePlayer, view: LiveView): string[] {
  const cells = [
    { width: 274, height: 583, hasNames: false },
    { width: 555, height: 410, hasNames: true },
    { width: 360, height: Math.max(160, 54 * view.status.nodes.length), hasNames: true },
  ];
  return cells.flatMap((cell) => {
    const { shape, rows, rowWidth, pitch } = layOutView(player, view, cell);
    const clipped = rows.filter((row) => {
      const boxes = placeItems(row.cells, rowWidth);
      const isCutOff = cell.hasNames && row.cells.some(({ text }) => /\S…$/.test(text));
      return (
        isCutOff || measureHeight(boxes) > pitch || boxes.some(({ right }) => right > rowWidth)
      );
    });
    return shape === 'items'
      ? clipped.map(({ name }) => `${name} is clipped in ${cell.width}`)
      : [];
  });
}

function checkCluster(player: LivePlayer, view: LiveView): string[] {
  const rooms = [
    { width: 470, height: 583 },
    { width: 420, height: 410 },
    { width: 360, height: Math.max(270, 33 * view.status.nodes.length) },
  ];
  return rooms.flatMap((room) => {
    const scene = drawCluster(view, player, room);
    const short = scene.names.filter(
      (name, lane) =>
        fitName(name, scene.layout.at[lane]).text !== name &&
        !scene.texts.some((text) => text.includes(name)),
    );
    return [...listFaults(scene), ...short.map((name) => `${name} has no name`)].map(
      (fault) => `${fault} in ${room.width}`,
    );
  });
}

function checkTimeline(player: LivePlayer, view: LiveView): string[] {
  const { arrows, steps, figure } = look(player, view);
  const { current } = view.narration;
  const told = figure.steps.find(({ caption }) => caption.id === current?.id);
  const hasDisc = steps.some(({ step }) => step.number === told?.number);
  return [
    ...(arrows.length > MAX_ARROWS ? [`${arrows.length} arrows`] : []),
    ...(current?.mark && !hasDisc ? [`no disc for “${current.text}”`] : []),
  ];
}
