import { describe, expect, it } from 'vitest';
import { readRecording } from '../../../sim-core/formats/exchange/recording/read.ts';
import { getTimeScale } from '../../model/axis/time-scale.ts';
import { fit } from '../../model/axis/view.ts';
import { contains, distanceTo } from '../../model/canvas/geometry.ts';
import { createExcerpt } from '../../model/figure/recording/excerpt.ts';
import { arrangeForExport } from '../../model/run/arrangement.ts';
import { computeHighlights } from '../../model/run/highlights.ts';
import { openRecording } from '../../model/run/open-recording.ts';
import type { OpenRecording } from '../../model/run/open-run.ts';
import { hitTest } from '../../timeline/hit.ts';
import { computeLayout } from '../../timeline/layout.ts';
import { layOutMinimap } from '../../timeline/marks/overview/minimap.ts';
import { DEFAULT_DISPLAY } from '../../timeline/plot/drawing.ts';
import { getNotes } from '../../timeline/plot/notes.ts';
import type { Scene } from '../../timeline/scene.ts';
import { getTraceIndex } from '../../model/trace-index/trace-index.ts';
import { goTo, START, type Player } from '../../session/player.ts';
import { arriveAtRecording, setFilter, showFailure } from '../../model/run/recording-view.ts';

/** Operation n has the id `bn`, the label `w n`, and one of 50 clients and two keys. */
function listOperations(count: number): object[] {
  return Array.from({ length: count }, (_, n) => {
    const node = `p${n % 50}`;
    const at = 1000 * n;
    const key = 'ab'[n % 2];
    const outcome = n === 100 ? 'fail' : n === 200 ? 'info' : 'ok';
    return [
      { at, kind: 'begin', node, type: 'write', key, id: `b${n}`, label: `w ${n}` },
      { at: at + 3, kind: 'end', node, outcome, cause: `b${n}`, id: `e${n}` },
    ];
  }).flat();
}

function withOneKey(event: object): object {
  return 'key' in event ? { ...event, key: 'a' } : event;
}

function violate(claim: string, witness: string[], fields: object = {}): object {
  return { claim, outcome: 'violated', sentence: 'It failed.', witness, ...fields };
}

function open(
  events: readonly object[],
  verdicts: readonly object[] = [],
  nodes?: readonly object[],
): OpenRecording {
  const file = { format: 'lightcone-recording', version: 1, nodes, events, verdicts };
  const read = readRecording(JSON.stringify(file));
  if (!read.ok) throw new Error(read.error);
  return openRecording(read.value, 'test');
}

function arrive(run: OpenRecording): Player {
  return { ...START, ...arriveAtRecording(run) };
}

/** Lays out the diagram of a window that is 1440 pixels wide. */
function draw(run: OpenRecording, state: Player, height = 600): Scene {
  const { trace, spans, verdicts } = state.excerpt ?? run;
  const { axis, lanes: arrangement, selected: selection } = state;
  const view = state.view ?? fit(getTimeScale(trace, axis));
  return computeLayout(
    getTraceIndex(trace, spans),
    { width: 1152, height, gutter: 109, furniture: 'whole', view, axis, arrangement },
    { ...DEFAULT_DISPLAY, ...computeHighlights(run, state), selection, verdicts },
  );
}

function listLabels({ bars, plot: { area } }: Scene): (string | undefined)[] {
  return bars
    .filter(({ left, right, bottom }) => {
      return left >= area.left && right <= area.right && bottom <= area.bottom;
    })
    .map(({ label }) => label?.text);
}

describe('a history with two failing keys', () => {
  const run = open(listOperations(1600), [
    violate('key-b', ['b839', 'e841'], { culprit: 'b841', title: 'Key b is not linearizable' }),
    violate('key-a', ['b1298', 'e1300'], { culprit: 'b1300' }),
  ]);
  const opened = arrive(run);

  it('opens at the culprit, after a dozen labelled operations on its key', () => {
    const scene = draw(run, opened);
    const wanted = Array.from({ length: 13 }, (_, i) => `w ${817 + 2 * i}`);
    expect(listLabels(scene)).toEqual(expect.arrayContaining(wanted));
    expect(listLabels(scene)).not.toContain('w 840');
    expect(scene.culprit?.label.text).toBe('Key b is not linearizable');
    expect(scene.culprit?.callout.top).toBeGreaterThanOrEqual(0);
    expect(scene.plot.rows.slice(0, 2).map(({ name }) => name)).toEqual(['p41', 'p39']);
    expect(scene.plot.hidden).toHaveLength(25);
    expect(opened).toMatchObject({ claim: 'key-b', selected: 2 * 841 });
  });

  it('goes to the other culprit by its verdict or by its key', () => {
    const changes = [showFailure(run, run.verdicts[1]!), setFilter(run, { by: 'key', name: 'a' })];
    for (const change of changes) {
      const state = { ...opened, ...change(opened) };
      expect(state).toMatchObject({ claim: 'key-a', selected: 2 * 1300 });
      expect(listLabels(draw(run, state))).toEqual(expect.arrayContaining(['w 1298', 'w 1300']));
    }
  });

  it('puts the key in front of each label when all keys are shown', () => {
    const scene = draw(run, { ...opened, ...setFilter(run, null)(opened) });
    expect(listLabels(scene)).toEqual(expect.arrayContaining(['a: w 840', 'b: w 841']));
    expect(scene.plot.hidden).toEqual([]);
  });

  it('removes the filter only for an event that it hides', () => {
    expect(goTo(2 * 839 + 1, run.trace)(opened)).not.toHaveProperty('excerpt');
    expect(goTo(2 * 840 + 1, run.trace)(opened)).toMatchObject({ excerpt: null, lanes: null });
  });

  it('zoomed out, keeps the witness and marks every busy column and trouble', () => {
    const whole: Player = { ...opened, excerpt: null, lanes: null, view: null, axis: 'physical' };
    const { bars, overview, plot } = draw(run, whole, 1600);
    const minimap = layOutMinimap(getTraceIndex(run.trace, run.spans), plot.area, plot.timeScale);
    expect(bars.length).toBeLessThan(200);
    expect(bars.map(({ begun }) => begun / 2)).toEqual(expect.arrayContaining([839, 841]));
    const toColumn = (event: number) => Math.floor((plot.xOf(event) - plot.area.left) / 2);
    const rows = overview?.densities.map(({ heights }) => heights.filter(Boolean).length);
    expect(rows).toHaveLength(50);
    expect(Math.min(...rows!)).toBeGreaterThanOrEqual(1600 / 50);
    for (const troubles of [overview?.troubles, minimap.troubles]) {
      expect(troubles?.map(({ kind, columns }) => [kind, columns.length])).toEqual([
        ['fail', 1],
        ['info', 1],
      ]);
      expect(Math.abs(troubles![0]!.columns[0]! - toColumn(201))).toBeLessThanOrEqual(1);
    }
    expect(minimap.rows.every((row) => row.some(Boolean))).toBe(true);
  });
});

describe('a cycle of transactions', () => {
  /** Each transaction is "node start end" in milliseconds, and the next one depends on it. */
  function openCycle(...transactions: string[]): OpenRecording {
    const events = transactions.flatMap((text, n) => {
      const [node, from, until] = text.split(' ');
      const begin = { at: 1000 * Number(from), kind: 'begin', node, type: 'txn', id: `t${n}` };
      const end = { at: 1000 * Number(until), kind: 'end', node, outcome: 'ok', cause: `t${n}` };
      return [{ ...begin, label: `r x [1 2], append y ${n}` }, ...(until ? [end] : [])];
    });
    const cycle = transactions.map((_, n) => {
      const to = `t${(n + 1) % transactions.length}`;
      return { from: `t${n}`, to, name: `T${n}`, label: `rw ${n}`, sentence: 'It must.' };
    });
    return open([...listOperations(100), ...events], [violate('G2', [], { cycle, culprit: 't0' })]);
  }

  it.each([
    ['two concurrent ones', ['a 10 14', 'b 11 15']],
    ['two that are far apart', ['a 1 2', 'b 97 98']],
    ['three concurrent ones', ['b 10 14', 'c 11 15', 'a 12 13']],
    ['three on one lane', ['a 10 11', 'a 12 13', 'a 50 51']],
    ['one without a completion', ['a 10', 'b 11 12', 'c 60 61']],
  ])('opens whole and alone, with arrows that cover nothing: %s', (_, transactions) => {
    const run = openCycle(...transactions);
    const scene = draw(run, arrive(run));
    const { transactions: marks, arrows } = scene.cycle!;
    const steps = transactions.map((_, n) => `r x [1 2], append y ${n}`);
    expect(listLabels(scene).sort()).toEqual(steps);
    expect(marks.map(({ name }) => name.text)).toEqual(transactions.map((_, n) => `T${n}`));
    const lanes = new Set(transactions.map(([lane]) => lane));
    expect(scene.plot.rows.map(({ name }) => name)).toEqual([...lanes]);
    arrows.forEach(({ path, plate, isSelected }, n) => {
      const others = arrows.filter((other) => other.path !== path);
      const isClear = (point) =>
        contains(scene.plot.area, point) &&
        !scene.bars.some((bar) => contains(bar, point)) &&
        others.every((other) => distanceTo(other.path, point) > 4);
      expect(path.filter((point) => !isClear(point))).toEqual([]);
      const { frame } = marks[(n + 1) % marks.length]!;
      const reach = { left: frame.left, right: frame.right + 3, top: frame.top - 20 };
      expect(contains({ ...reach, bottom: frame.bottom + 3 }, path.at(-1)!)).toBe(true);
      expect([plate?.label.text, isSelected]).toEqual([`rw ${n}`, n === 0]);
      expect(hitTest(scene, plate!.label)).toEqual({ on: 'event', event: marks[n]!.begun });
    });
  });

  it('stays in view among all operations, and skips a hidden lane', () => {
    const run = openCycle('a 1 2', 'b 50 51', 'c 97 98');
    const all = { ...arrive(run), ...setFilter(run, null)(arrive(run)) };
    const { cycle, plot } = draw(run, all);
    expect(cycle?.transactions.filter(({ name }) => contains(plot.area, name))).toHaveLength(3);
    const lanes = all.lanes!.lanes.map((lane, index) => ({ ...lane, hidden: index === 1 }));
    const { arrows } = draw(run, { ...all, lanes: { lanes } }).cycle!;
    expect(arrows.map(({ plate }) => plate?.label.text)).toEqual(['rw 2']);
  });
});

it('shows a witness alone if its events are far apart, with its lost message', () => {
  const message = { node: 'n1', peer: 'n2', type: 'gossip', kind: 'send' };
  const events = [
    ...listOperations(400),
    { ...message, at: 10_100, id: 'sent' },
    { at: 10_200, kind: 'lose', node: 'n2', cause: 'sent', id: 'lost' },
    { ...message, at: 200_100, id: 'other' },
    { at: 200_200, kind: 'deliver', node: 'n2', cause: 'other' },
  ];
  const run = open(events, [violate('no-loss', ['b10', 'lost', 'e390'], { culprit: 'b390' })]);
  const scene = draw(run, arrive(run));
  expect(listLabels(scene)).toEqual(['w 10', 'w 390']);
  expect(scene.arrows.map(({ end }) => end)).toEqual(['lost']);
  expect(scene.dots.flatMap((dot) => dot.events).map(run.trace.at)).not.toContain(200_100);
});

it.each([
  ['far before', 'b11', ['w 11', 'w 301']],
  ['far after', 'b391', ['w 301', 'w 391']],
  ['on another key than', 'b300', ['a: w 300', 'b: w 301']],
  ['just after', 'b305', expect.arrayContaining(['w 299', 'w 301', 'w 305'])],
])('keeps a witness in view that is %s the culprit', (_, other, labels) => {
  const run = open(listOperations(400), [violate('twice', [other], { culprit: 'b301' })]);
  expect(listLabels(draw(run, arrive(run)))).toEqual(labels);
});

it('draws the messages of the operations among too many others', () => {
  const send = (at: number, node: string, id: string, latency: number): object[] => [
    { at, kind: 'send', node, peer: 'n2', type: id, id },
    { at: at + latency, kind: 'deliver', node: 'n2', cause: id },
  ];
  const gossip = Array.from({ length: 450 }, (_, n) => send(n, 'n1', `gossip${n}`, 900));
  const nodes = ['p0', 'p1', 'n1', 'n2'].map((name) => ({ name, group: name[0] }));
  const run = open(
    [...listOperations(2), ...send(1, 'p0', 'write', 1), ...gossip.flat()],
    [],
    nodes,
  );
  const { arrows } = draw(run, arrive(run));
  expect(arrows.length).toBeLessThan(450);
  expect(arrows.map(({ sent }) => run.trace.type(sent))).toContain('write');
});

it('takes the witness’s last operation as the culprit if the file names none', () => {
  const run = open(listOperations(40), [violate('old', ['e28', 'e30'])]);
  expect(arrive(run).selected).toBe(2 * 30);
});

it('opens a short history whole, and a long one on its labelled start', () => {
  expect(arrive(open(listOperations(4))).view).toBeNull();
  const run = open(listOperations(400));
  const labels = listLabels(draw(run, arrive(run)));
  expect(labels.length).toBeGreaterThan(11);
  expect(labels).toEqual(labels.map((_, n) => `${'ab'[n % 2]}: w ${n}`));
});

it('among many servers, starts with the witness’s clients and the servers that they called', () => {
  const servers = Array.from({ length: 30 }, (_, n) => `n${n}`);
  const send = (at: number, node: string, peer: string) => {
    return { at, kind: 'send', node, peer, type: 'tell', id: `${node} ${peer}` };
  };
  const call = (at: number, node: string, server: string) => [
    { at, kind: 'begin', node, type: 'add', label: 'add', id: `b${node}` },
    { ...send(at, node, server), cause: `b${node}` },
    { at: at + 5, kind: 'end', node, outcome: 'ok', cause: `b${node}`, id: `e${node}` },
  ];
  const tells = servers.slice(2).map((peer) => send(10, 'n1', peer));
  const events = [...call(0, 'c2', 'n1'), ...tells, ...call(20, 'c1', 'n2')];
  const witness = ['bc2', ...tells.map(({ id }) => id), 'ec1'];
  const run = open(events, [violate('lost', witness, { culprit: 'bc1' })]);
  const names = draw(run, arrive(run)).plot.rows.map(({ name }) => name);
  expect(names.slice(0, 4)).toEqual(['c1', 'c2', 'n1', 'n2']);
});

it.each([
  [4, 'p0'],
  [18, 'p0'],
  [30, 'p29'],
])('starts %i lanes with %s, and keeps the file’s order in an export', (count, top) => {
  const last = `b${count - 1}`;
  const run = open(listOperations(count).map(withOneKey), [
    violate('c', [last], { evidence: { orders: [] } }),
  ]);
  const state = arrive(run);
  const { overflow, rows } = draw(run, state, 620).plot;
  expect([rows[0]?.name, overflow > 0]).toEqual([top, top !== 'p0']);
  const exported = arrangeForExport(state.lanes ?? null)?.lanes.map(({ lane }) => lane);
  expect(exported).toEqual([...Array(count).keys()]);
});

it('keeps all keys if the failing order spans them', () => {
  const order = { steps: [{ begun: 'b0', words: 'w 0', leaves: 'a holds 0' }] };
  const verdict = violate('sequential', ['e3'], { evidence: { orders: [order] } });
  expect(arrive(open(listOperations(4), [verdict])).excerpt).toBeNull();
});

it('shows only the logs and timers of the witness’s steps', () => {
  const step = (id: string, at: number) => [
    { at, kind: 'timerFired', node: 'a', type: 'tick', id: `t${id}` },
    { at, kind: 'note', node: 'a', cause: `t${id}`, data: `sending ${id}` },
    { at, kind: 'send', node: 'a', peer: 'b', type: 'ping', cause: `t${id}`, id },
    { at: at + 1, kind: 'deliver', node: 'b', cause: id, id: `d${id}` },
    { at: at + 1, kind: 'note', node: 'b', cause: `d${id}`, data: `got ${id}` },
  ];
  const events = [
    { at: 0, kind: 'note', node: 'a', data: 'started' },
    { at: 0, kind: 'note', node: 'nemesis', data: 'partition' },
    { at: 0, kind: 'send', node: 'b', peer: 'a', type: 'hello', label: 'hi', id: 'h' },
    ...step('x', 10),
    ...step('y', 20),
  ];
  const run = open(events, [violate('c', ['y'], { culprit: 'y' })]);
  const { trace, spans } = createExcerpt(run, { by: 'witness', name: 'c' });
  const index = getTraceIndex(trace, spans);
  const notes = getNotes(index).flatMap((lane) => [...lane].map((one) => trace.event(one).data));
  expect(notes.sort()).toEqual(['got y', 'partition', 'sending y']);
  const marked = index.tracks.flatMap((track) => [...track.events]);
  expect(marked.filter((one) => trace.kind(one) === 'timerFired')).toHaveLength(1);
});
