/** The legibility rules accept a clean figure, and each rejects a defect that is put into it. */
import { describe, expect, test } from 'vitest';
import { line, type Polyline } from '../../../app/model/canvas/geometry.ts';
import { sampleRun } from '../../../app/testing/sample-run.ts';
import type { ArrowMark } from '../../../app/timeline/marks/placement/arrow-layout.ts';
import type { Scene } from '../../../app/timeline/scene.ts';
import { findHandledDelivery, listHiddenCauses } from './causes.ts';
import { measureClutter } from './clutter.ts';
import { findCoverage } from './coverage.ts';
import { recordPainting, type Diagram } from './painting.ts';
import { listEvents, listWitness } from './required-events.ts';
import { scoreFigure, type Figure } from './score.ts';
import { layOutDiagram, withScene } from './testing/lay-out.ts';

const SIZE = { width: 1024, height: 530 };
const run = sampleRun();
const overview = layOutDiagram(run, SIZE);
const { scene, trace } = overview;
const required = listWitness(trace, run.verdicts);

function change(marks: Partial<Scene>): Diagram {
  return withScene(overview, { ...scene, ...marks });
}

function changeArrows(fields: Partial<ArrowMark>): Diagram {
  return change({ arrows: scene.arrows.map((arrow) => ({ ...arrow, ...fields })) });
}

function listReasons(figure: Partial<Figure>, rule?: string): string[] {
  return scoreFigure({ frames: [], overview, required, ...figure })
    .filter((failure) => rule === undefined || failure.rule === rule)
    .map(({ reason }) => reason);
}

test('a clean figure is legible', () => {
  expect(required).not.toEqual([]);
  expect(listReasons({})).toEqual([]);
});

describe('clutter', () => {
  /** The arrows are above the first lane's texts. */
  const plant = (paths: readonly Polyline[], fields: Partial<ArrowMark> = {}): ArrowMark[] =>
    paths.map((points) => ({ ...scene.arrows[0]!, label: null, points, ...fields }));
  const repeat = (length: number, create: (x: number) => Polyline): Polyline[] =>
    Array.from({ length }, (_, index) => create(200 + 20 * index));
  const upright = (length: number) => repeat(length, (x) => line(x, 1, x + 1, 9));
  const check = (arrows: readonly ArrowMark[]) =>
    listReasons({ overview: change({ arrows }) }, 'clutter');

  test('30 foreground arrows pass, and 31 fail', () => {
    expect(check(plant(upright(30)))).toEqual([]);
    expect(check(plant(upright(31)))).toEqual(['31 foreground arrows']);
  });

  test('the painted opacity decides what is in the foreground', () => {
    expect(check(plant(upright(31), { quiet: true }))).toEqual(['31 foreground arrows']);
    expect(check(plant(upright(31), { isBackground: true }))).toEqual([]);
    expect(check(plant(upright(31), { isBackground: true, weight: 'lit' }))).toHaveLength(1);
  });

  test('8 crossings pass, and 9 fail', () => {
    const across = line(150, 5, 900, 5);
    expect(check(plant([across, ...upright(8)]))).toEqual([]);
    expect(check(plant([across, ...upright(9)]))).toEqual(['9 crossings']);
  });

  test('arrows that share an end do not cross', () => {
    const arrows = plant(repeat(9, (x) => line(150, 1, x, 9)));
    expect(measureClutter(recordPainting(change({ arrows }))).crossings).toBe(0);
  });

  test('5 texts that another arrow strikes pass, and 6 fail', () => {
    const label = (arrow: ArrowMark): ArrowMark => {
      return { ...arrow, label: { text: 'a', x: arrow.points[0]!.x, y: 5, align: 'center' } };
    };
    const across = plant([line(150, 5, 900, 5)]);
    expect(check(plant(upright(6)).map(label))).toEqual([]);
    expect(check([...across, ...plant(upright(5)).map(label)])).toEqual([]);
    expect(check([...across, ...plant(upright(6)).map(label)])).toEqual(['6 struck texts']);
  });

  test('Raft with equal timeouts fails if nothing is folded', () => {
    const raft = sampleRun({ scenario: 'raft/election', variant: 'equal', seed: 1 });
    const reasons = listReasons(
      { overview: layOutDiagram(raft, SIZE, { showsAll: true }) },
      'clutter',
    );
    expect(reasons).toContainEqual(expect.stringMatching(/^\d{3,} crossings$/));
  });
});

describe('causes', () => {
  const causes = scene.arrows.map(({ sent }) => findHandledDelivery(trace, sent));
  const requests = scene.arrows.filter(
    (one) => one.shape === 'request' && causes.includes(one.until),
  );
  const hide = (count: number): Diagram =>
    change({ arrows: scene.arrows.filter((one) => !requests.slice(0, count).includes(one)) });

  test('2 hidden causes pass, and 3 fail', () => {
    expect(listReasons({ overview: hide(2) }, 'causes')).toEqual([]);
    expect(listReasons({ overview: hide(3) }, 'causes')).toEqual(['3 hidden causes']);
  });

  test('a faded cause is drawn', () => {
    const arrows = scene.arrows.map((one) => ({ ...one, isBackground: requests.includes(one) }));
    expect(listHiddenCauses(recordPainting(change({ arrows })))).toEqual([]);
  });

  test('a waiting bar stands for the cause at its end, unless bars are not accepted', () => {
    const { until } = requests[0]!;
    const x = scene.plot.xOf(until);
    const { y } = scene.plot.rowOf(until)!;
    const addBar = (right: number): Diagram => {
      const waits = [{ left: right - 40, right, top: y + 4, bottom: y + 8, until, label: null }];
      return change({ arrows: hide(3).scene.arrows, waits });
    };
    expect(listReasons({ overview: addBar(x) }, 'causes')).toEqual([]);
    expect(listReasons({ overview: addBar(x - 9) }, 'causes')).toEqual(['3 hidden causes']);
    const strict = scoreFigure({ frames: [], overview: addBar(x), required }, false);
    expect(strict.map(({ reason }) => reason)).toContain('3 hidden causes');
  });

  test('a cause before the window does not count', () => {
    const left = scene.plot.xOf(requests[0]!.until) + 1;
    const narrow = { ...hide(1), visible: { ...overview.visible, left } };
    expect(listHiddenCauses(recordPainting(hide(1)))).toEqual([requests[0]!.until]);
    expect(listHiddenCauses(recordPainting(narrow))).toEqual([]);
  });
});

describe('coverage', () => {
  const events = listEvents(trace);
  const cover = (diagram: Diagram, event: number) => {
    const { kind, at } = trace.event(event);
    return findCoverage(recordPainting(diagram), { role: 'witness', event, kind, at });
  };
  const delivery = scene.arrows.find(({ label }) => label)!.until;
  const early = layOutDiagram(run, SIZE, { view: { from: 0, until: trace.at(delivery) } });

  test('narrowing the window fails', () => {
    expect(listReasons({ overview: early }, 'coverage')).toContainEqual(
      expect.stringMatching(/^witness out of view/),
    );
  });

  test('one frame that shows the witness is enough, but the overview is not', () => {
    expect(listReasons({ frames: [early, overview] }, 'coverage')).toEqual([]);
    expect(listReasons({ frames: [early] }, 'coverage')).not.toEqual([]);
  });

  test('a message needs a label, and an arrow in the foreground', () => {
    expect(cover(overview, delivery)).toBe('labelled');
    expect(cover(changeArrows({ label: null }), delivery)).toBe('unlabelled');
    expect(cover(changeArrows({ isBackground: true }), delivery)).toBe('unlabelled');
  });

  test('one label serves a broadcast', () => {
    const raft = sampleRun({ scenario: 'raft/election', variant: 'equal', seed: 1 });
    const whole = layOutDiagram(raft, SIZE, { showsAll: true });
    const [first, second] = whole.scene.arrows as readonly [ArrowMark, ArrowMark];
    const label = { text: 'RequestVote', x: 500, y: 100, align: 'center' } as const;
    const arrows = [
      { ...first, label },
      { ...second, label: null },
    ];
    const painting = recordPainting(withScene(whole, { ...whole.scene, arrows }));
    const { index: event, kind, at } = raft.trace.event(second.sent);
    expect(findCoverage(painting, { role: 'edit', event, kind, at })).toBe('labelled');
  });

  test('an operation needs text on its bar', () => {
    const { ended } = scene.bars[0]!;
    const bars = scene.bars.map((bar) => ({ ...bar, label: null }));
    expect([cover(overview, ended), cover(change({ bars }), ended)]).toEqual([
      'labelled',
      'unlabelled',
    ]);
  });

  test('another event needs a number, a text or a labelled message', () => {
    const { index } = events.findLast(({ type }) => type === 'committed')!;
    const place = { x: scene.plot.xOf(index), y: scene.plot.rowOf(index)!.y };
    const bare = { arrows: [], steps: [], captions: [], held: [], bands: [], executions: [] };
    const steps = [{ ...scene.steps[0]!, ...place, anchor: place }];
    const coverWith = (marks: Partial<Scene>) => cover(change({ ...bare, ...marks }), index);
    expect(coverWith({})).toBe('unlabelled');
    expect(coverWith({ steps })).toBe('labelled');
    expect(coverWith({ held: scene.held })).toBe('labelled');
    expect(coverWith({ arrows: scene.arrows })).toBe('labelled');
  });

  test('a frame may fade the past, but not everything', () => {
    const faded = changeArrows({ isBackground: true });
    expect(listReasons({ frames: [overview, faded] })).toEqual([]);
    expect(listReasons({ frames: [faded, overview] })).toEqual(['every arrow is faded']);
  });

  test('an empty figure fails, even if its run has no witness', () => {
    const empty = { ...overview, paint: () => {} };
    expect(listReasons({ overview: empty, required: [] })).toEqual(['no message is labelled']);
  });
});

describe('room', () => {
  const space = (gap: number): Diagram => {
    const rows = scene.plot.rows.map((row, index) => ({ ...row, y: 100 + index * gap }));
    return change({ plot: { ...scene.plot, rows } });
  };

  test('lanes that are 36 px apart pass, and closer ones fail', () => {
    expect(listReasons({ overview: space(36) }, 'room')).toEqual([]);
    expect(listReasons({ overview: space(35.5) }, 'room')).toEqual(['lanes 35 px apart']);
  });

  test('a lane that needs scrolling fails', () => {
    const visible = { ...overview.visible, bottom: scene.plot.rows.at(-1)!.y - 1 };
    const reasons = listReasons({ overview: { ...overview, visible } }, 'room');
    expect(reasons).toEqual(['1 lane out of view']);
  });
});

describe('frames', () => {
  const cramped = { ...overview, visible: { ...overview.visible, bottom: 0 } };

  test('each frame is scored, and the overview is not', () => {
    expect(listReasons({ frames: [overview], overview: cramped })).toEqual([]);
    expect(scoreFigure({ frames: [overview, cramped], overview, required })).toMatchObject([
      { rule: 'room', frame: 2 },
    ]);
  });

  test('twelve frames with the overview pass, and thirteen fail', () => {
    const check = (length: number) => listReasons({ frames: Array(length).fill(overview) });
    expect([check(11), check(12)]).toEqual([[], ['more than 12 frames']]);
  });
});
