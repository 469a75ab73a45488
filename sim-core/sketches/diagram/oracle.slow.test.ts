import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { chooseShare } from '../../testing/depth.ts';
import { listCells } from '../notation/answer-key.ts';
import { generateSketch } from '../generate.ts';
import { readSketch } from '../read.ts';
import { solveSketch } from '../solve.ts';

/** Solves a text from the definitions, by paths in its graph. It runs no clock. */
function solveByPaths(text) {
  const rows = text.split('\n').filter((row) => !row.startsWith('ask'));
  const lanes = rows.map((row) => row.split(' ').slice(1));
  const names = lanes.map((lane) => lane.filter((word) => word[0] !== '|').map((word) => word[0]));
  const findEnd = (end) => lanes.flat().find((word) => word.slice(1) === end)[0];
  const messages = text.match(/(?<=>)m\d/g).toSorted();
  const edges = [
    ...names.flatMap((lane) => lane.slice(1).map((name, index) => [lane[index], name])),
    ...messages.map((name) => [findEnd(`>${name}`), findEnd(`<${name}`)]),
  ];
  const listCauses = (event) => edges.filter(([, to]) => to === event).map(([from]) => from);
  const listPast = (event) => [event, ...listCauses(event).flatMap(listPast)];
  const measureChain = (event) => 1 + Math.max(0, ...listCauses(event).map(measureChain));
  const key = {};
  for (const event of names.flat()) {
    const past = listPast(event);
    const isUnordered = (other) => !past.includes(other) && !listPast(other).includes(event);
    key[`lamport ${event}`] = measureChain(event);
    key[`vector ${event}`] = names.map((lane) => lane.filter((one) => past.includes(one)).length);
    key[`concurrent ${event}`] = names.flat().filter(isUnordered);
  }
  for (const bar of lanes[0].filter((word) => word[0] === '|')) {
    const inside = lanes.flatMap((lane) => lane.slice(0, lane.indexOf(bar)).map((word) => word[0]));
    const has = (end) => inside.includes(findEnd(end));
    const suffix = bar.replace('|', ' ').trimEnd();
    key[`cut${suffix}`] = inside.flatMap(listPast).every((one) => inside.includes(one));
    key[`in flight${suffix}`] = messages.filter((name) => has(`>${name}`) && !has(`<${name}`));
  }
  return key;
}

const ROUNDS = chooseShare('sketched diagrams', [...Array(84).keys()]);

test.each([1, 2, 3])('generated diagrams of level %i have true and balanced keys', (level) => {
  for (const round of ROUNDS) {
    const texts = Array.from({ length: 12 }, (_, place) => {
      return generateSketch({ kind: 'diagram', level, seed: 12 * round + place });
    });
    const verdicts = texts.flatMap((text) => {
      const cells = listCells(solveSketch(readSketch(text).value));
      const key = Object.fromEntries(cells.map(({ id, answer }) => [id, answer.value]));
      expect(cells.length, text).toBeGreaterThan(15);
      expect(solveByPaths(text), text).toMatchObject(key);
      return Object.values(key).filter((value) => typeof value === 'boolean');
    });
    expect(verdicts.filter(Boolean).length).toBe(verdicts.length / 2);
    expect(new Set(texts).size).toBeGreaterThan(10);
  }
});

test('any text gives a key, or a mistake that is inside the text', async () => {
  const pieces = fc.constantFrom(
    ...['\nP: ', '\nQ: ', '\nask: ', '\ncut: ', '\n', ' ', ' ', '\t', '|', '|1', '*', '-', ':'],
    ...['a', 'b', 'c', '>m', '<m', '>n', '<n', '->', '<-', 'concurrent ', '__proto__', '😀'],
    ...['1', '2', '_', '?', '(', ')', ',', 'W(x)1', 'R(x)', 'Rx1', '\ninitial: ', '\ndown: '],
  );
  const property = fc.property(fc.array(pieces, { maxLength: 16 }), (parts) => {
    const text = `P: ${parts.join('')}`;
    const read = readSketch(text);
    if (read.ok) {
      const ids = listCells(solveSketch(read.value)).map(({ id }) => id);
      expect(new Set(ids).size).toBe(ids.length);
    } else {
      expect(read.column).toBeGreaterThan(0);
      expect(read.column).toBeLessThanOrEqual(text.split('\n')[read.line - 1].length + 1);
    }
  });
  await fc.assert(property, { numRuns: 250 * ROUNDS.length, seed: ROUNDS[0] });
});
