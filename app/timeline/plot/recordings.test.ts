import { describe, expect, it } from 'vitest';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { AXES } from '../../model/axis/axis.ts';
import { getTimeScale } from '../../model/axis/time-scale.ts';
import { fit } from '../../model/axis/view.ts';
import { overlaps } from '../../model/canvas/geometry.ts';
import { labelBox } from '../../model/canvas/label-placer.ts';
import { arrangeAround, defaultArrangement } from '../../model/run/arrangement.ts';
import { listGroupEdits } from '../arranging/arranging.ts';
import { hitTest } from '../hit.ts';
import { computeLayout } from '../layout.ts';
import { getRowTitle, measureName, shortenLaneNames } from './lane-names.ts';
import type { PlotOptions } from './plot.ts';
import { buildIndex, buildTrace, type EventSpec } from '../testing/build-trace.ts';
import { buildLog, buildRecording } from '../testing/recordings.ts';

describe('the lanes of a recording', () => {
  const clients = listNames('c', 25);
  const servers = listNames('n', 5);
  const crowd = buildRecording('messages', [...clients, ...servers], clients.flatMap(call));

  it('scroll behind an axis that stays in place, up to the last of 256', () => {
    const names = listNames('c', 256);
    const trace = buildRecording('history', names, names.flatMap(call));
    const { plot, bars } = layOut(trace);
    const end = layOut(trace, { scrolled: plot.overflow }).plot;
    expect(plot.rows.filter(({ y }) => y < plot.area.bottom).length).toBeGreaterThanOrEqual(14);
    expect(end.axis).toBe(plot.axis);
    expect(end.rows[0]).toMatchObject({ isOffscreen: true });
    expect(end.rows[255]).toMatchObject({ isOffscreen: false });
    expect(end.rows[255]!.y).toBeCloseTo(end.area.bottom - 12);
    expect(bars[0]!.bottom - bars[0]!.top).toBeCloseTo(18);
  });

  it('fold the clients that would hide the servers, except those that come first', () => {
    expect(listTitles(crowd, defaultArrangement(crowd))).toEqual(['25 clients', ...servers]);
    expect(listTitles(crowd, arrangeAround(crowd, [7]))).toEqual(['c7', '24 clients', ...servers]);
    const serversFirst = buildRecording('messages', [...servers, ...clients], call('c0', 0));
    expect(listTitles(serversFirst, defaultArrangement(serversFirst))).toHaveLength(30);
  });

  it('unfold and fold a group, which a simulated run does not offer', () => {
    const [unfold, fold] = listGroupEdits(defaultArrangement(crowd), crowd);
    expect([unfold?.label, fold?.label]).toEqual([
      'Unfold 25 clients',
      'Fold 5 servers into one lane',
    ]);
    expect(listTitles(crowd, unfold!.next)).toHaveLength(30);
    expect(listTitles(crowd, fold!.next)).toEqual(['25 clients', '5 servers']);
    const run = buildTrace(servers, []);
    expect(listGroupEdits(defaultArrangement(run), run)).toEqual([]);
  });

  it('have names that fit and differ', () => {
    const threads = listNames('4711@storeThread[socket-server-', 12).map((one) => `${one},5,main]`);
    const pods = ['a', 'b'].map((one) => `production/${one}/checkout-service-7d9f8b6c5d`);
    const short = shorten([...threads, ...pods, 'node0', 'node2']);
    expect(new Set(short).size).toBe(16);
    expect(short.slice(-2)).toEqual(['node0', 'node2']);
    expect(Math.max(...short.map(measureName))).toBeLessThanOrEqual(8);
  });

  it.each([
    ['4711@storeThread[socket-server-#,5,main]', '…server-0…'],
    ['checkout-7d9f8b6c5d-x2x9#', 'checko…x2x90'],
    ['inventory 10.244.17.#', 'inventory…0'],
    ['#.brokers.eu-west-1.internal', '0.brokers…'],
    ['2001:0db8:0000:0000::#', '…:0000:0000::0'],
  ])('keep a word of the name %s', (pattern, first) => {
    expect(shorten(['0', '1'].map((number) => pattern.replace('#', number)))[0]).toBe(first);
  });

  it('keep the word that tells two sets of names apart', () => {
    const create = (site: string) =>
      listNames(`${site}-cluster-server-`, 2).map((one) => `${one}-loop-in-${site}`);
    expect(shorten([...create('paris'), ...create('tokyo')])).toEqual([
      'paris…0',
      'paris…1',
      'tokyo…0',
      'tokyo…1',
    ]);
  });

  it('describe simultaneous partitions once, above the servers', () => {
    const cut = (from: string, to: string): EventSpec => {
      return { ms: 1, kind: 'partition', data: { type: 'oneWay', from: [from], to: [to] } };
    };
    const events = [cut('n0', 'n1'), cut('n1', 'n0'), ...call('c0', 5)];
    const scene = layOut(buildRecording('messages', ['c0', ...servers], events));
    const { cuts, partitionCaptions, plot } = scene;
    expect(cuts).toMatchObject([{ blocks: 'both' }]);
    expect(partitionCaptions).toHaveLength(1);
    const { text, y } = partitionCaptions[0]!;
    expect(text).toBe('one-way partition n0 → n1; one-way partition n1 → n0');
    expect(y).toBeGreaterThan(plot.rows[0]!.y + 12);
    expect(y).toBeLessThan(plot.rows[1]!.y - 12);
  });
});

describe('a log', () => {
  it.each(AXES)('joins its entries with unlabelled arrows on the %s axis', (axis) => {
    const trace = buildLog();
    const scene = layOut(trace, { axis, view: fit(getTimeScale(trace, axis)) });
    const [from, to] = [0, 3].map((note) => scene.logNotes.find((one) => one.events[0] === note)!);
    const { points, label } = scene.arrows[0]!;
    expect([label, scene.dots]).toEqual([null, []]);
    expect(Math.abs(points[0]!.x - from!.x)).toBeLessThan(6);
    expect(Math.abs(points.at(-1)!.x - to!.x)).toBeLessThan(6);
    const onArrow = { x: from!.x * 0.2 + to!.x * 0.8, y: from!.y * 0.2 + to!.y * 0.8 };
    expect([from!, onArrow].map((point) => hitTest(scene, point))).toEqual([
      { on: 'event', event: 0 },
      { on: 'event', event: 3 },
    ]);
    expect(scene.ticks.length).toBeGreaterThan(0);
    for (const { text } of scene.ticks) expect(text).toMatch(/^(?:0|step \d+|#\d+)$/);
  });

  it('folds a long log into one mark per lane, which counts every entry', () => {
    const { logNotes } = layOut(buildEntries(3000));
    expect(logNotes.map(({ events }) => events.length)).toEqual([1500, 1500]);
  });

  it('wraps the text of each entry of a short log, without overlap', () => {
    const { logNotes } = layOut(buildEntries(28));
    const texts = logNotes.map(({ lines }) => lines.map(({ text }) => text).join(' '));
    expect(texts[5]).toBe('Sending the request 10 to a peer');
    expect(texts).not.toContain('');
    const boxes = logNotes.flatMap(({ lines }) =>
      lines.map((one) => labelBox(one.text, 'words', one)),
    );
    expect(boxes.filter((a) => boxes.some((b) => a !== b && overlaps(a, b)))).toEqual([]);
  });
});

function layOut(trace: Trace, options: Partial<PlotOptions> = {}) {
  const plot = { width: 1100, height: 500, gutter: 100, furniture: 'whole' } as const;
  return computeLayout(buildIndex(trace), { ...plot, view: fit(getTimeScale(trace)), ...options });
}

function listTitles(trace: Trace, arrangement: NonNullable<PlotOptions['arrangement']>): string[] {
  return layOut(trace, { arrangement }).plot.rows.map(getRowTitle);
}

function shorten(names: readonly string[]): readonly string[] {
  return shortenLaneNames(buildRecording('log', names, []), 8);
}

function listNames(prefix: string, length: number): string[] {
  return Array.from({ length }, (_, number) => `${prefix}${number}`);
}

function call(node: string, number: number): EventSpec[] {
  return [{ ms: number + 1, kind: 'begin', node, type: 'read', data: { args: {} } }];
}

function buildEntries(length: number): Trace {
  const events = Array.from({ length }, (_, i): EventSpec => {
    const data = `[2020-01-02 03:04:05,678 main] INFO Sending the request ${i} to a peer`;
    return { ms: 1 + Math.floor(i / 2), kind: 'note', node: `n${i % 2}`, data };
  });
  return buildRecording('log', ['n0', 'n1'], events);
}
