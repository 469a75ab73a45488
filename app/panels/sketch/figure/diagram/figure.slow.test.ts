import { describe, expect, it } from 'vitest';
import type { Diagram } from '../../../../../sim-core/sketches/notation/diagram.ts';
import { createDice, LEVELS } from '../../../../../sim-core/sketches/notation/dice.ts';
import { generateSketch } from '../../../../../sim-core/sketches/generate.ts';
import { byDepth, chooseShare } from '../../../../../sim-core/testing/depth.ts';
import { between, contains, distance, distanceTo } from '../../../../model/canvas/geometry.ts';
import { overlaps, type Box, type Polyline } from '../../../../model/canvas/geometry.ts';
import { labelBox } from '../../../../model/canvas/label-placer.ts';
import type { Scene } from '../../../../timeline/scene.ts';
import { ANSWERS, draw, QUESTION, read } from '../testing/drawn.ts';
import { layOutDiagram } from './figure.ts';

const EXAMPLE = 'P: a>m1 b | c>m3 d<m4\nQ: e>m2 f<m1 g<m3 | h\nR: i | j<m2 k>m4';
const LONG = 'x'.repeat(23);
const TYPED = {
  'a cut with both kinds of crossing': EXAMPLE,
  'one event': 'P: a',
  'events without names': 'A: >m1 <m2 >m3\nB: <m1 >m2 <m3 <m4\nC: >m4',
  'an event that receives and sends to two': 'P: a>m\nQ: b<m>n\nR: c<n\nS: d<n',
  'messages to the same process': 'P: a>m b>n c<n d<m\nQ: e>o f g h i<o',
  'messages that nobody receives': 'P: a>m b\nQ: c>n>o d\nR: e>p',
  'two messages between two events': 'P: a>m>n\nQ: b\nR: c<m<n',
  'an arrow over a busy lane': 'P: a>m\nQ: b c d e f\nR: g h i j k<m',
  'three cuts in one gap': 'P: a>m |A |B |C b\nQ: |A c<m |B d |C',
  'long names': `P${LONG}: a${LONG}>m${LONG} b${LONG}\nQ: c${LONG}<m${LONG}`,
};

describe('a diagram’s figure', () => {
  it.each(Object.entries(TYPED))('is complete and clear with %s', (_, text) => {
    const diagram = read('diagram', text);
    const { scene } = layOutDiagram(diagram, ANSWERS);
    expect([...listDefects(diagram, scene), ...listCrossedLabels(scene)]).toEqual([]);
  });

  const draws = LEVELS.flatMap((level) => {
    const seeds = chooseShare(`figures ${level}`, [...Array(40).keys()]);
    return seeds.map((seed) => ({ kind: 'diagram', level, seed }) as const);
  });
  it.each(draws)('is complete, clear and narrow at level $level with seed $seed', (one) => {
    const diagram = read('diagram', generateSketch(one));
    const { scene } = layOutDiagram(diagram, ANSWERS);
    expect([...listDefects(diagram, scene), ...listCrossedLabels(scene)]).toEqual([]);
    expect(scene.plot.width).toBeLessThan(one.level < 3 ? 620 : 880);
  });

  it.each([...Array(byDepth(4, 100)).keys()])('omits nothing of tangle %i', (seed) => {
    const diagram = read('diagram', tangle(seed, seed === 0 ? 280 : 5 + ((seed * 29) % 90)));
    expect(listDefects(diagram, layOutDiagram(diagram, ANSWERS).scene)).toEqual([]);
  });

  it('writes every name, and with the answers every stamp', () => {
    const diagram = read('diagram', 'P: a>m1 | b\nQ: <m1 | c');
    const names = ['P', 'Q', 'a', 'b', 'c', 'cut', 'm1'];
    expect(draw(diagram, QUESTION).texts.sort()).toEqual(names);
    const stamps = ['1 [1,0]', '2 [2,0]', '2 [1,1]', '3 [1,2]'];
    expect(draw(diagram, ANSWERS).texts).toEqual(expect.arrayContaining([...names, ...stamps]));
  });

  it('reveals no answer in a question, even if it is given a focus', () => {
    const diagram = read('diagram', EXAMPLE);
    const { lines, picture } = draw(diagram, { ...QUESTION, focus: { on: 'event', event: 5 } });
    const colours = new Set(lines.flatMap((line) => /^[^:]* (\S+):/.exec(line)?.[1] ?? []));
    expect([...colours].sort()).toEqual(['edge', 'ink', 'message', 'paper', 'term3']);
    expect(picture.title).toBe(
      'Space-time diagram. P has a, b, c and d. Q has e, f, g and h. R has i, j and k. ' +
        'Message m1 goes from a to f. Message m2 goes from e to j. ' +
        'Message m3 goes from c to g. Message m4 goes from k to d. ' +
        'The cut crosses P after b, Q after g and R after i.',
    );
  });

  it('keeps the events in place for the answers and for a focus', () => {
    const views = [QUESTION, ANSWERS, { ...ANSWERS, focus: { on: 'event', event: 5 } } as const];
    const [first, ...others] = views.map((view) => draw(read('diagram', EXAMPLE), view).picture);
    for (const { regions } of others) expect(regions).toEqual(first?.regions);
  });

  it('does not line up the events that have one Lamport time', () => {
    const diagram = read('diagram', 'P: a>m b c\nQ: d e<m f\nR: g h i\nask: lamport');
    const xs = layOutDiagram(diagram, QUESTION).scene.dots.map(({ x }) => x);
    expect(new Set(xs).size).toBeGreaterThan(6);
  });

  it('has a region for each event and each cut', () => {
    const { regions } = draw(read('diagram', 'P: >m |A b\nQ: |A c<m'), QUESTION).picture;
    const cells = ['concurrent send m', 'concurrent b', 'concurrent c', 'cut A'];
    expect(regions.map(({ cell }) => cell)).toEqual(cells);
  });
});

describe('a diagram’s explanations', () => {
  const explain = (text: string, focus: (typeof ANSWERS)['focus']) => {
    const diagram = read('diagram', text);
    const { scene, legend } = layOutDiagram(diagram, { showsAnswers: true, focus });
    const nameEvents = (has: (dot: Scene['dots'][number]) => boolean): string =>
      diagram.events.flatMap(({ name }, event) => (has(scene.dots[event]!) ? name : [])).join('');
    const findMarked = (kind: string) =>
      scene.annotations
        .filter((mark) => mark.kind === kind)
        .map(({ paths }) => scene.arrows.find(({ points }) => points[0] === paths[0]?.[0]))
        .map((arrow) => arrow?.label?.text);
    const ringed = nameEvents((dot) => {
      return scene.rings.some((ring) => ring.kind === 'witness' && distance(ring, dot) < 1);
    });
    const marked = [findMarked('forwards'), findMarked('backwards')];
    return { scene, ringed, marked, nameEvents, legend: legend.map(({ label }) => label) };
  };

  it('mark the messages that cross the only cut', () => {
    const { marked, legend } = explain(EXAMPLE, null);
    expect(marked).toEqual([['m2'], ['m3']]);
    expect(legend).toEqual(['in flight at the cut', 'crosses the cut backwards']);
  });

  it('mark the messages of only the focused one of several cuts', () => {
    const text = 'P: a>m |A b>n |B\nQ: |A c<m |B d<n';
    expect(explain(text, null).marked).toEqual([[], []]);
    expect(explain(text, { on: 'cut', cut: 1 }).marked).toEqual([['n'], []]);
  });

  it('mark the sources of a stamp', () => {
    const { scene, ringed } = explain(EXAMPLE, { on: 'stamp', clock: 'vector', event: 6 });
    expect(ringed).toBe('cf');
    const lit = scene.arrows.filter(({ weight }) => weight === 'lit');
    expect(lit.map(({ label }) => label?.text)).toEqual(['m3']);
  });

  it('put the past and the future into cones, and rings around the concurrent events', () => {
    const { scene, ringed, nameEvents } = explain(EXAMPLE, { on: 'event', event: 9 });
    const [past, future] = scene.cones.map(({ side, outline }) =>
      nameEvents(({ x, y }) => {
        const edge = outline.find((point) => point.y === y)!.x;
        return side === 'past' ? x < edge - 1 : x > edge + 1;
      }),
    );
    expect({ past, future, ringed }).toEqual({ past: 'ei', future: 'dk', ringed: 'abcfgh' });
  });
});

/** Lists what must never happen, however tangled the diagram is. */
function listDefects({ events, messages, cuts }: Diagram, scene: Scene): string[] {
  const { dots, arrows, annotations, plot } = scene;
  const defects: string[] = [];
  const check = (isFine: boolean, defect: string) => void (isFine || defects.push(defect));
  const labels = listLabels(scene);
  const texts = labels.map(({ text }) => text);
  for (const { name, isNamed } of events) check(!isNamed || texts.includes(name), `no ${name}`);
  messages.forEach(({ name, send, receive }, index) => {
    const { points, label } = arrows[index]!;
    const from = dots[send]!;
    const to = dots[receive ?? -1] ?? points.at(-1)!;
    check((label?.text ?? '') === name, `${name} has no label`);
    check(distance(points[0]!, from) < 1 && distance(points.at(-1)!, to) < 7, `${name} is astray`);
    check(from.x < to.x, `${name} goes backwards`);
    const others = dots.filter((dot) => dot !== from && dot !== to);
    check(!others.some((dot) => distanceTo(points, dot) < 9), `${name} touches an event`);
  });
  const lines = annotations.filter(({ kind }) => kind === 'cut').map(({ paths }) => paths[0]!);
  cuts.forEach(({ name, counts }, cut) => {
    const found = plot.rows.map(({ y }) => {
      const { x } = lines[cut]!.find((point) => point.y === y)!;
      return dots.filter((dot) => dot.y === y && dot.x < x).length;
    });
    check(found.join() === counts.join(), `cut ${name} separates other events`);
    check(!dots.some((dot) => distanceTo(lines[cut]!, dot) < 12), `cut ${name} touches an event`);
  });
  labels.forEach(({ text, box }, index) => {
    const isInside = box.left >= -2 && box.right <= plot.width + 2 && box.bottom <= plot.height;
    check(isInside && box.top >= 0, `${text} is cut off`);
    check(!labels.slice(0, index).some((one) => overlaps(one.box, box)), `${text} overlaps`);
    check(!dots.some((dot) => contains(box, dot)), `${text} covers an event`);
  });
  return defects;
}

function listCrossedLabels(scene: Scene): string[] {
  const cuts = scene.annotations.flatMap(({ kind, paths }) => (kind === 'cut' ? paths : []));
  const paths = [...scene.arrows.map(({ points }) => points), ...cuts];
  return listLabels(scene)
    .filter(({ box, own }) => paths.some((path) => path !== own && entersBox(path, box)))
    .map(({ text }) => `a line crosses ${text}`);
}

/** A box has the width of its text, without the padding. */
function listLabels({ annotations, arrows }: Scene) {
  const ofMarks = annotations.map(({ label }) => ({ label, own: null }));
  const ofArrows = arrows.map(({ label, points }) => ({ label, own: points }));
  return [...ofMarks, ...ofArrows].flatMap(({ label, own }) => {
    if (!label) return [];
    const box = labelBox(label.text.replace(/[[\]]/g, 'r'), 'words', label);
    return { text: label.text, own, box: { ...box, left: box.left + 2, right: box.right - 2 } };
  });
}

function entersBox(path: Polyline, box: Box): boolean {
  const inner = { ...box, top: box.top + 1, bottom: box.bottom - 1 };
  return path.slice(1).some((end, index) => {
    const steps = Math.ceil(distance(path[index]!, end) / 2) + 1;
    const parts = Array.from({ length: steps }, (_, step) => step / steps);
    return parts.some((part) => contains(inner, between(path[index]!, end, part)));
  });
}

/** Returns a random diagram with every kind of event and message, and two cuts. */
function tangle(seed: number, size: number): string {
  const dice = createDice(seed, 'tangle');
  const rows = Array.from({ length: 1 + ((seed + 9) % 10) }, (): string[] => []);
  const sent: { name: string; receivers: Set<string[]> }[] = [];
  for (let event = 0; event < size; event++) {
    const row = dice.pick(rows);
    let word = `e${event}`;
    for (const { name, receivers } of sent.slice(-6)) {
      if (receivers.has(row) || dice.below(8) > 0) continue;
      receivers.add(row);
      word += `<${name}`;
    }
    for (let more = dice.pick([0, 0, 0, 1, 1, 2]); more > 0; more--) {
      word += `>m${sent.length}`;
      sent.push({ name: `m${sent.length}`, receivers: new Set() });
    }
    row.push(word);
  }
  for (const row of rows) {
    for (const cut of ['|A', '|B']) row.splice(dice.below(row.length + 1), 0, cut);
  }
  return rows.map((row, process) => `P${process}: ${row.join(' ')}`).join('\n');
}
