/** Tests the producer and consumer claim on handwritten histories. */
import { describe, expect, it } from 'vitest';
import {
  judgeEvents,
  type EventBuilder,
} from '../../../../sim-core/testing/events/event-builder.ts';
import { everyChangeArrives } from './purpose-claims.ts';
import { calls, ends } from '../testing/history-builders.ts';

const claim = everyChangeArrives('till', ['tea 3', 'milk 2']);

function writes(request: string, content: string, key = 'prices'): readonly EventBuilder[] {
  return [calls(request, 'update', key, { content }), ends(request)];
}

function reads(request: string, content: string, key = 'prices'): readonly EventBuilder[] {
  return [calls(request, 'get', key), ends(request, content)];
}

describe('every change arrives', () => {
  it('if the consumer later reads it, in any entry', () => {
    const list = [...writes('A#1', 'tea 3, milk 1'), ...writes('B#1', 'tea 3, milk 2')];
    const both = [...list, ...reads('till#1', 'tea 3, milk 2')];
    expect(judgeEvents(claim, both)).toMatchObject({ outcome: 'holds', premises: 2 });
    const apart = [...writes('A#1', 'tea 3', 'tea'), ...reads('till#1', 'tea 3', 'tea')];
    expect(judgeEvents(claim, apart)).toMatchObject({ outcome: 'holds', premises: 1 });
  });

  it('unless another write has overwritten it', () => {
    const list = [...writes('A#1', 'tea 3, milk 1'), ...writes('B#1', 'tea 2, milk 2')];
    expect(judgeEvents(claim, [...list, ...reads('till#1', 'tea 2, milk 2')])).toEqual({
      outcome: 'violated',
      sentence: 'A got ok for “tea 3”, but no later read by till showed it.',
      witness: [1, 5],
      premises: 2,
    });
  });

  it('and is not required before its acknowledgement or in another entry', () => {
    const late = [...reads('till#1', 'tea 2', 'tea'), ...writes('A#1', 'tea 3', 'tea')];
    const milk = reads('till#2', 'milk 1', 'milk');
    expect(judgeEvents(claim, [...late, ...milk])).toMatchObject({ outcome: 'holds', premises: 0 });
    const [request] = writes('A#1', 'tea 3', 'tea');
    const unknown = [request!, ends('A#1', '?'), ...reads('till#1', 'tea 2', 'tea')];
    expect(judgeEvents(claim, unknown)).toMatchObject({ outcome: 'holds', premises: 0 });
  });
});
