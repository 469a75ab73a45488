/** A figure agrees with its run, on random screens. Each commit draws other screens. */
import { createHash } from 'node:crypto';
import { describe, expect, test } from 'vitest';
import { readStep } from '../../../app/model/run/opening-step.ts';
import { openRun, type OpenRun } from '../../../app/model/run/open-run.ts';
import { open, openEdited } from '../../../app/timeline/testing/draw-run.ts';
import { buildRunPayload } from '../../../app/worker/run-payload.ts';
import { assert } from '../../../sim-core/base/assert.ts';
import { byDepth, DEPTH } from '../../../sim-core/testing/depth.ts';
import { drawScreens } from './screens.ts';
import {
  listMissingSubjects,
  listUncausedChanges,
  listWrongCounts,
} from './testing/contradictions.ts';
import { layOutDiagram } from './testing/lay-out.ts';

/** The diagram's size in a window of 1366 × 768. */
const SIZE = { width: 1100, height: 570 };

const SEED = createHash('sha256').update(DEPTH).digest().readUInt16BE();
const KINDS = ['other_seed', 'other_seed', 'one_drop', 'playground'] as const;

function listContradictions(run: OpenRun): string[] {
  const diagram = layOutDiagram(run, SIZE);
  return [listWrongCounts, listUncausedChanges, listMissingSubjects].flatMap((list) => {
    return list(run, diagram);
  });
}

test.each(drawScreens(SEED, byDepth(48, 400), KINDS).map((one, number) => ({ ...one, number })))(
  'random screen $number ($kind) agrees with its run',
  ({ scenario, specs, link }) => {
    const payload = buildRunPayload([scenario], specs[0]);
    assert(payload.ok, 'a drawn spec is valid');
    expect(listContradictions(openRun(payload.value)), link).toEqual([]);
  },
);

test('counts the heartbeats that differ only in a field that their label omits', () => {
  const drop = ['S1', 'S2', 'AppendEntries', 35] as const;
  const run = openEdited('raft/duplicate-command', 'no-session', 9903, drop);
  const labels = layOutDiagram(run, SIZE).scene.arrows.map(({ label }) => label?.text);
  expect(labels).toContain('heartbeat, 1 of 27 lost');
  expect(listContradictions(run)).toEqual([]);
});

describe('a lesson opens on its whole point', () => {
  const listLabels = (run: OpenRun) =>
    layOutDiagram(run, SIZE).scene.arrows.map(({ label }) => label?.text);

  test.each([
    ['raft/figure-8', 'counts-its-own-term', 163],
    ['raft/partial-partition', 'plain', 61],
    ['ring/false-suspicion', 'refuse-results', 190],
  ])('%s has all of its steps, and few faint arrows', (id, variant, seed) => {
    const run = open(id, variant, seed);
    const { arrows } = layOutDiagram(run, SIZE).scene;
    expect(readStep(run, undefined)).toBeNull();
    expect(arrows.filter(({ isBackground }) => isBackground).length).toBeLessThanOrEqual(12);
    expect(listContradictions(run)).toEqual([]);
  });

  test('steps that true time would bunch get the Elastic axis', () => {
    const getAxis = (variant: string) =>
      layOutDiagram(open('classics/physical-clocks', variant, 196), SIZE).scene.plot.timeScale.axis;
    expect(['synchronise-first', 'wall-clock'].map(getAxis)).toEqual(['story', 'physical']);
  });

  test('a story that ends early goes on to the job that it is about', () => {
    expect(listLabels(open('rpc/paranoid-pirate', 'next-worker', 143))).toContain('reply for B');
  });

  test('the subscriptions that decide a race are drawn', () => {
    expect(listLabels(open('pubsub/slow-joiner', 'sleep', 10))).toContain('subscribe');
  });

  test('a result that arrives after the edge is not on its call', () => {
    const { bars, plot } = layOutDiagram(open('rpc/retry-storm', 'backoff', 50), SIZE).scene;
    const list = (isCut: boolean) =>
      bars.filter(({ right }) => right > plot.area.right === isCut).map(({ label }) => label?.text);
    expect(new Set(list(false))).toEqual(new Set(['call (answered)']));
    expect(list(true)).not.toEqual([]);
    expect(list(true).join()).not.toContain('answered');
  });

  test('a local read has the update that brought its value', () => {
    const run = open('classics/consistency-models', 'sequential', 11);
    const updates = layOutDiagram(run, SIZE)
      .scene.arrows.filter(({ isBackground }) => !isBackground)
      .map(({ sent }) => run.trace.event(sent))
      .filter(({ type }) => type === 'update')
      .map(({ peer, data }) => `${peer} ${JSON.stringify(data)}`);
    expect(updates).toEqual(expect.arrayContaining(['P2 {"keys":["x"]}', 'P1 {"keys":["y"]}']));
  });
});
