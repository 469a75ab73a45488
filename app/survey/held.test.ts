import { describe, expect, it } from 'vitest';
import { recorded, surveyed, type WrittenEvent } from '../timeline/testing/recorded.ts';
import { heldOf, nowHeld } from './held.ts';

const CAR = { name: 'car', part: 'part', path: ['car'] };
const OWNER = { name: '', part: 'part', path: ['owner'] };

describe('a lane value', () => {
  it('lasts from the step that set it to the step that replaced it', () => {
    const survey = surveyed(
      recorded(['S1'], [keeps(2, { car: 'roadster' }), keeps(9, { car: 'sedan' }), end(20)]),
    );
    expect(told(heldOf(survey, { holds: [CAR] }))).toEqual([
      'S1 2..9 car = roadster (roadster), look 0',
      'S1 9..20 car = sedan (sedan), look 1',
    ]);
  });

  it('is absent while the node is down', () => {
    const crash: WrittenEvent = { ms: 9, kind: 'crash', node: 'S1', state: null };
    const survey = surveyed(recorded(['S1'], [keeps(2, { car: 'van' }), crash, end(20)]));
    expect(told(heldOf(survey, { holds: [CAR] }))).toEqual(['S1 2..9 car = van (van), look 0']);
  });

  it('has the same style on all lanes with the same value', () => {
    const events = [
      keeps(1, { car: 'van' }),
      keeps(2, { car: 'sedan' }, 'S2'),
      keeps(3, { car: 'van' }, 'S2'),
      end(9),
    ];
    const { stays } = heldOf(surveyed(recorded(['S1', 'S2'], events)), { holds: [CAR] });
    expect(stays.map(({ lane, look }) => [lane, look])).toEqual([
      [0, 0],
      [1, 1],
      [1, 0],
    ]);
  });

  it('combines several values and updates when any of them changes', () => {
    const events = [
      keeps(1, { car: 'van', owner: 'A' }),
      keeps(5, { car: 'van', owner: 'B' }),
      keeps(8, { owner: 'B' }),
      end(9),
    ];
    const { stays } = heldOf(surveyed(recorded(['S1'], events)), { holds: [CAR, OWNER] });
    expect(stays.map(({ text, brief }) => [text, brief])).toEqual([
      ['car = van · A', 'car = van'],
      ['car = van · B', 'B'],
      ['B', 'B'],
    ]);
  });

  it('has no style of its own on lanes that are coloured by term', () => {
    const events: WrittenEvent[] = [
      { ...keeps(1, { car: 'van', currentTerm: 1 }), state: 'leader' },
      { ms: 1, kind: 'fact', node: 'S1', type: 'leads', cause: 0, data: { term: 1 } },
      end(9),
    ];
    const { stays } = heldOf(surveyed(recorded(['S1'], events)), { holds: [CAR] });
    expect(stays.map(({ text, look }) => [text, look])).toEqual([['car = van', null]]);
  });

  it('is reported only with the event that changed it', () => {
    const handed: WrittenEvent = { ms: 5, kind: 'deliver', node: 'S1', peer: 'A', type: 'put' };
    const events = [keeps(2, { car: 'van' }), handed, { ...keeps(5, { car: 'sedan' }), cause: 1 }];
    const survey = surveyed(recorded(['A', 'S1'], [...events, end(9)]));
    const said = [0, 1, 2, 3].map((event) => nowHeld(survey, { holds: [CAR] }, event));
    expect(said).toEqual(['; now car = van', '; now car = sedan', '', '']);
  });

  it('is computed once per run', () => {
    const survey = surveyed(recorded(['S1'], [keeps(2, { car: 'van' }), end(9)]));
    const picture = { holds: [CAR] };
    expect(heldOf(survey, picture)).toBe(heldOf(survey, { ...picture }));
  });
});

function told({ stays }: ReturnType<typeof heldOf>): string[] {
  return stays.map(({ from, until, text, brief, look }) => {
    return `S1 ${from / 1000}..${until / 1000} ${text} (${brief}), look ${look}`;
  });
}

function keeps(ms: number, context: WrittenEvent['context'], node = 'S1'): WrittenEvent {
  return { ms, kind: 'step', node, state: 'serving', context: { ...context } };
}

function end(ms: number): WrittenEvent {
  return { ms, kind: 'note', node: 'S1', data: 'the end' };
}
