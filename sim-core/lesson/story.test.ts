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
