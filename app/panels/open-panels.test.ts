/** Panel size limits, and validation of the stored state. */
import { beforeEach, expect, it } from 'vitest';
import { current } from '../session/current.ts';
import { sampleRun } from '../testing/sample-run.ts';
import { resetState } from '../ui/page/state.ts';
import { isPanelOpen, openPanel, type PanelName } from './open-panels.ts';
import { LIMITS, panels, readPanels, resetSize, resize, type Panels } from './open-panels.ts';

const DEFAULTS: Panels = {
  story: { size: null, open: null },
  inspector: { size: null, open: null },
  tables: { size: null, open: null },
  editor: { size: null, open: null },
};

beforeEach(() => {
  resetState();
  panels.update(() => DEFAULTS);
});

const run = sampleRun();
const isOpen = (name: PanelName) => isPanelOpen(name, current.getState());

it('closes the story and the tables while two runs are compared', () => {
  current.setState({ run });
  openPanel('story');
  openPanel('tables');
  current.setState({ comparedSpec: { seed: 2 } });
  expect([isOpen('story'), isOpen('tables')]).toEqual([false, false]);
  openPanel('story');
  expect([isOpen('story'), isOpen('tables')]).toEqual([true, false]);
  openPanel('story', false);
  current.setState({ comparedSpec: null });
  expect([isOpen('story'), isOpen('tables')]).toEqual([true, true]);
});

it('does not carry open tables into another lesson', () => {
  current.setState({ run });
  openPanel('tables');
  current.setState({ run: { ...run, lesson: { ...run.lesson, id: 'store/other' } } as typeof run });
  expect(isOpen('tables')).toBe(false);
  current.setState({ linkView: { tab: 'events' } });
  expect(isOpen('tables')).toBe(true);
});

it('opens a protocol’s counterexample without the editor, until the user has opened that', () => {
  const spec = { ...run.spec, code: 'x', interventions: [{ do: 'steps', steps: [] }] } as const;
  current.setState({ run: { ...run, spec } as typeof run });
  expect(isOpen('editor')).toBe(false);
  openPanel('editor');
  expect(isOpen('editor')).toBe(true);
  current.setState({ linkView: {} });
  expect(isOpen('editor')).toBe(true);
});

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
