/** The random screens, the events that they must show, and the figures that sum them up. */
import { expect, test } from 'vitest';
import { dropAt, sampleRun } from '../../../app/testing/sample-run.ts';
import { crash } from '../../../sim-core/network/faults.ts';
import type { Intervention } from '../../../sim-core/spec/spec.ts';
import { roundFigure } from '../measure/figure.ts';
import { listEditEvents, listEvents } from './required-events.ts';
import { drawScreens, listRequiredEvents, SCREEN_KINDS } from './screens.ts';
import { describeScreen, summarise, type ScoredScreen } from './summary.ts';

const screens = drawScreens(1, SCREEN_KINDS.length);
const listLinks = (seed: number) => drawScreens(seed, 2).map(({ link }) => link);

test('the kinds take turns, and each has its own form of link', () => {
  expect(Object.fromEntries(screens.map(({ kind, link }) => [kind, link]))).toEqual({
    fixed_variant: expect.stringMatching(/\?variant=[\w-]+&seed=\d+$/),
    other_seed: expect.stringMatching(/\?variant=[\w-]+&seed=\d+$/),
    one_drop: expect.stringContaining('&x='),
    compare: expect.stringContaining('&with-variant='),
    explore: expect.stringMatching(/^#\/explore\//),
    playground: expect.stringMatching(/^#\/playground\/protocol\?.*&code=/),
    models: expect.stringMatching(/^#\/models\//),
  });
});

test('the seed decides the screens', () => {
  expect(listLinks(1)).toEqual(screens.slice(0, 2).map(({ link }) => link));
  expect(listLinks(2)).not.toEqual(listLinks(1));
});

test('a drawn drop loses a message', () => {
  const { scenario, specs } = screens.find(({ kind }) => kind === 'one_drop')!;
  const edits = listRequiredEvents(scenario, specs[0]).filter(({ role }) => role === 'edit');
  expect(edits).toMatchObject([{ kind: 'lose' }]);
});

test('a dropped request requires the loss, and the result that changes', () => {
  const { trace } = sampleRun();
  const edit = dropAt(trace, listEvents(trace).findLast(({ kind }) => kind === 'send')!.index);
  const edited = sampleRun({ interventions: [edit] }).trace;
  expect(listEditEvents(edited, [edit], trace)).toMatchObject([
    { role: 'edit', kind: 'lose' },
    { role: 'altered outcome', kind: 'end' },
  ]);
  expect(listEditEvents(trace, [], trace)).toEqual([]);
});

test('a crashed leader requires the crash, and the next candidacy', () => {
  const spec = { scenario: 'raft/election', variant: 'five', seed: 3 };
  const { trace } = sampleRun(spec);
  const { node, at } = listEvents(trace).findLast(({ type }) => type === 'leads')!;
  const edit: Intervention = { do: 'fault', at: at + 50_000, fault: crash(node) };
  const edited = sampleRun({ ...spec, interventions: [edit] }).trace;
  const events = listEditEvents(edited, [edit], trace).map(({ event }) => edited.event(event));
  expect(events).toMatchObject([{ kind: 'crash', node }, { type: 'stands' }]);
});

test('a screen counts once per rule, and one that does not open is illegible', () => {
  const crossings = { rule: 'clutter', frame: 2, reason: '9 crossings' } as const;
  const screen = { kind: 'compare', link: '#/a', failures: [], isOverviewLegible: false } as const;
  const scored: ScoredScreen[] = [
    { ...screen, failures: [crossings, { ...crossings, frame: 3 }] },
    { ...screen, isOverviewLegible: true },
    { ...screen, kind: 'models', isOverviewLegible: true, isOverviewLegibleWithoutBars: true },
    { ...screen, kind: 'explore', failures: [{ rule: 'opening', frame: null, reason: 'No run.' }] },
  ];
  expect(summarise(scored)).toMatchObject({
    random_screens_legible: 0.5,
    legible_compare: 0.5,
    legible_explore: 0,
    failing_clutter: 1,
    failing_opening: 1,
    overviews_legible: 0.5,
    overviews_legible_without_bars: 0.25,
  });
  expect(describeScreen(scored[0]!)).toContain('#/a\n  clutter, frame 2: 9 crossings\n');
});

test('rounding leaves counts exact', () => {
  expect([1234, 0.98765].map(roundFigure)).toEqual([1234, 0.988]);
});
