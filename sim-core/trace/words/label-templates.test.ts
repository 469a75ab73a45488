import { expect, it } from 'vitest';
import { fillTemplates } from './label-templates.ts';

const PAYLOAD = { term: 2, granted: true, error: '', entries: [{ x: 1 }, { x: 5 }], none: null };

function fill(...templates: string[]): string[] {
  return fillTemplates({ vote: templates }, 'vote', [PAYLOAD, { term: 9, sender: 'S1' }]);
}

it.each([
  ['term {term} from {sender}', 'term 2 from S1'],
  ['{granted=yes}granted', 'granted'],
  ['{error=}ok', 'ok'],
  ['{entries.length} entries', '2 entries'],
  ['{entries.0.x} to {entries.-1.x}', '1 to 5'],
  ['x={entries.*.x}', 'x=1 5'],
])('fills %s', (template, label) => {
  expect(fill(template)).toEqual([label]);
});

it.each(['{missing}', '{none}', '{error}', '{granted=no}refused', '{entries.2.x}', '{toString}'])(
  'skips %s, which does not apply',
  (template) => {
    expect(fill(template, 'vote')).toEqual(['vote']);
  },
);

it('offers only labels that get shorter', () => {
  expect(fill('vote t{term}', 'vote in term {term}', 'vote')).toEqual(['vote t2', 'vote']);
});

it('has no labels for a name without templates', () => {
  expect(fillTemplates({}, 'constructor', [PAYLOAD])).toEqual([]);
});
