/** Panel size limits, and validation of the stored state. */
import { beforeEach, expect, it } from 'vitest';
import { LIMITS, panels, readPanels, resetSize, resize, type Panels } from './panels.ts';

const DEFAULTS: Panels = {
  story: { size: null, open: null },
  inspector: { size: null, open: null },
  tables: { size: null, open: null },
  editor: { size: null, open: null },
};

beforeEach(() => panels.update(() => DEFAULTS));

it('clamps a panel’s size, and collapses a panel that is dragged shut', () => {
  resize('story', 1e6);
  expect(panels.getState().story).toEqual({ size: LIMITS.story.max, open: true });
  resize('story', LIMITS.story.min - 1);
  expect(panels.getState().story).toEqual({ size: LIMITS.story.min, open: true });
  resize('story', LIMITS.story.min / 2 - 1);
  expect(panels.getState().story).toEqual({ size: LIMITS.story.min, open: false });
  resetSize('story');
  expect(panels.getState()).toEqual({ ...DEFAULTS, story: { size: null, open: true } });
});

it('reads back the stored state', () => {
  resize('tables', 333);
  expect(readPanels(JSON.stringify(panels.getState()))).toEqual(panels.getState());
});

it('reads the state that a version without the editor stored', () => {
  expect(readPanels('{"story":{},"inspector":{},"tables":{}}')).toEqual(DEFAULTS);
});

it.each([
  'no json',
  'null',
  '[]',
  '{"story":{"size":10,"open":null},"inspector":{},"tables":{}}',
  '{"story":{"size":1e9},"inspector":{},"tables":{}}',
  '{"story":{"size":"300"},"inspector":{},"tables":{}}',
  '{"story":{"open":"yes"},"inspector":{},"tables":{}}',
  '{"story":{},"inspector":{}}',
])('rejects %s', (text) => {
  expect(readPanels(text)).toBeNull();
});
