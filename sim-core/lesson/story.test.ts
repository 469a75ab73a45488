import { expect, it } from 'vitest';
import type { TraceEvent } from '../trace/event.ts';
import type { Beat } from './lesson.ts';
import { watchStory } from './story.ts';

const partition = { kind: 'partition' } as const;
const heal = { kind: 'heal' } as const;

/** Returns the event index of each beat, for a run with events of these kinds in this order. */
function locate(story: readonly Omit<Beat, 'text'>[], ...kinds: readonly TraceEvent['kind'][]) {
  const watch = watchStory(story.map((beat) => ({ ...beat, text: '' })));
  kinds.forEach((kind, index) => watch.see({ kind, index } as TraceEvent));
  return watch.found([]);
}

it('finds the event of each beat, and returns -1 for those that did not occur', () => {
  expect(locate([{ when: heal }, { when: partition }], 'start', 'partition', 'partition')).toEqual([
    -1, 1,
  ]);
});

it('skips a beat only if its unless pattern matched first', () => {
  const crash = { when: { kind: 'crash' }, unless: heal } as const;
  expect(locate([crash], 'partition', 'heal', 'crash')).toEqual([-1]);
  expect(locate([crash], 'partition', 'crash', 'heal')).toEqual([1]);
  expect(locate([crash], 'partition', 'crash')).toEqual([1]);
});

it('compares a field with that of the latest matching event', () => {
  const when = { kind: 'fact', type: 'applied' } as const;
  const latest = { kind: 'fact', type: 'leads' } as const;
  const watch = watchStory([
    { when, where: { field: 'term', is: 'lower', latest }, text: '' },
    { when, where: { field: 'term', is: 'equal', latest }, text: '' },
    { when: { ...when, nth: 2 }, where: { field: 'term', is: 'equal', latest }, text: '' },
  ]);
  const facts = ['applied 1', 'leads 1', 'applied 1', 'leads 3', 'applied 1', 'applied 3'];
  facts.forEach((fact, index) => {
    const [type, term] = fact.split(' ');
    watch.see({ kind: 'fact', type, index, data: { term: Number(term) } } as unknown as TraceEvent);
  });
  expect(watch.found([])).toEqual([4, 2, 5]);
});
