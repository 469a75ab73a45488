import { describe, expect, it } from 'vitest';
import { parseDrawing } from '../../testing/histories/drawing.ts';
import { checkLinearizability } from './linearizability.ts';
import { toAnyModel } from '../models/all.ts';
import { register } from '../models/register.ts';

const NO = 'not linearizable';
const model = toAnyModel(register);

describe('the step budget', () => {
  // Twelve concurrent writes, and a reader that sees the value change more than twelve times.
  const writes = Array.from({ length: 12 }, (_, i) => `${'ABCDEFGHIJKL'.charAt(i)}  |- w${i % 3}`);
  const turns = Array.from({ length: 15 }, (_, i) => `|- r${i % 3} -|`).join(' ');
  const hard = [...writes.map((line) => `${line} ${'-'.repeat(150)}|`), `M      ${turns}`];
  const drawing = hard.join('\n');
  const SMALL_BUDGET = { budget: 500, initial: { x: '0' } };

  it('gives "unknown" with search statistics when it is too small', () => {
    const history = parseDrawing(drawing);
    const gaveUp = checkLinearizability(model, history, SMALL_BUDGET);
    expect(gaveUp).toMatchObject({ answer: 'unknown', key: 'x' });
    if (gaveUp.answer !== 'unknown') return;
    const [longest] = gaveUp.longest;
    const placed = longest?.order.length;
    expect(gaveUp.stats).toMatchObject({ operations: 27, placed, open: 13 });
    // The search checks the budget only between steps, so it can overshoot.
    expect(gaveUp.stats.steps).toBeGreaterThanOrEqual(500);
    expect(gaveUp.stats.steps).toBeLessThan(1000);
    expect(longest?.order.length).toBeGreaterThan(0);
  });

  it('gives the same result every time', () => {
    const check = () => checkLinearizability(model, parseDrawing(drawing), SMALL_BUDGET);
    expect(check()).toEqual(check());
  });

  it('gives a definite result when it is large enough', () => {
    const { initial } = SMALL_BUDGET;
    const fewer = drawing.slice(0, drawing.indexOf('|- r2')).trimEnd();
    expect(checkLinearizability(model, parseDrawing(drawing), { initial }).answer).toBe(NO);
    expect(checkLinearizability(model, parseDrawing(fewer), { initial }).answer).toBe(
      'linearizable',
    );
  });

  it('does not hide a violation on another key', () => {
    const withOtherKey = `${drawing}\nN  |- y:w1 -|  |- y:r2 -|`;
    expect(checkLinearizability(model, parseDrawing(withOtherKey), SMALL_BUDGET)).toMatchObject({
      answer: NO,
      key: 'y',
    });
    const fine = `${drawing}\nN  |- y:w1 -|  |- y:r1 -|`;
    expect(checkLinearizability(model, parseDrawing(fine), SMALL_BUDGET)).toMatchObject({
      answer: 'unknown',
      key: 'x',
    });
  });

  it('covers all keys, so two hard keys get half each', () => {
    const history = parseDrawing(drawing).flatMap((one) => {
      const begun = 2 * one.begun;
      const ended = 2 * one.ended;
      return [
        { ...one, begun, ended },
        { ...one, key: 'y', begun: begun + 1, ended: ended + 1 },
      ];
    });
    const initial = { x: '0', y: '0' };
    const found = checkLinearizability(model, history, { budget: 2000, initial });
    expect(found).toMatchObject({ answer: 'unknown', key: 'x' });
    if (found.answer === 'unknown') expect(found.stats.steps).toBeLessThan(1500);
  });

  it('leaves enough for the other keys when one key is hard', () => {
    const withOtherKey = `${drawing}\nN  |- y:w1 -|  |- y:w1 -|  |- y:w2 -|  |- y:r1 -|`;
    expect(checkLinearizability(model, parseDrawing(withOtherKey), SMALL_BUDGET)).toMatchObject({
      answer: NO,
      key: 'y',
    });
  });
});
