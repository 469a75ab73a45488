/** Exported images of the topology. */
import { expect, it } from 'vitest';
import type { OpenRecording } from '../../../model/run/open-run.ts';
import { START } from '../../../session/player.ts';
import { sampleRun } from '../../../testing/sample-run.ts';
import { colorNames } from '../../../timeline/testing/color-names.ts';
import { startCluster } from '../../live/cluster/testing/scenes.ts';
import { renderSvg } from './render.ts';
import { createTopologyImage } from './topology-image.ts';

const OPTIONS = { width: 1280, title: true, steps: false, legend: true };
const raft = sampleRun({ scenario: 'raft/leader-in-the-minority', variant: 'keeps-on' });

function listTexts(run: OpenRecording, at: number, timeline = false): string[] {
  const image = createTopologyImage(run, { ...START, at }, { ...OPTIONS, timeline });
  return [...renderSvg(image, colorNames()).matchAll(/>([^<]*)<\/text>/g)].map(([, text]) => text!);
}

it('draws the nodes, the partition and the logs at the playhead', () => {
  const start = raft.spans.partitions[0]!.started;
  const texts = listTexts(raft, raft.trace.at(start) + 1);
  expect(texts).toEqual(
    expect.arrayContaining(['S1', 'leader, term 1', '3 of 5: a majority', 'partition', 'Logs']),
  );
  expect(listTexts(raft, 0)).not.toContain('partition');
});

it('draws the ring once, beside its members', () => {
  const run = sampleRun({ scenario: 'ring/resize', variant: 'as-written' });
  const texts = listTexts(run, run.trace.ends / 2);
  expect(texts.filter((text) => text === 'A')).toHaveLength(1);
  expect(texts.filter((text) => /^\d+$/.test(text))).toHaveLength(12);
  expect(texts.join('\n')).toMatch(/^A: uses /m);
});

it('can add the timeline', () => {
  const count = (timeline: boolean) => listTexts(raft, 0, timeline).filter((one) => one === 'S1');
  expect(count(true).length).toBeGreaterThan(count(false).length);
});

it('gives a live run its caption, and orders its logs by side', () => {
  const { run, view } = startCluster('raft').play('partition S3 S4 A; B write 3', 800);
  const texts = listTexts(run, view.at);
  expect(texts[1]).toMatch(/^at [\d,]+\sms/);
  expect(texts[2]).toBe(view.narration.current?.text);
  const state = texts.slice(texts.indexOf('Logs'));
  expect(state.filter((text) => /^S\d$/.test(text))).toEqual(['S1', 'S2', 'S5', 'S4', 'S3']);
  expect(state.filter((text) => text === 'x=3')).toHaveLength(3);
});

it.each([
  ['kvs', 'A chain; B launch', ['A’s watch saw 2 of 3', 'missed', 'complete']],
  ['store', 'A put car roadster; B update car sedan', ['succeeded', 'car = sedan, by B']],
  ['ring', 'X batch 6', ['Jobs. Grey: done.']],
])('draws the state column of the live %s', (system, line, texts) => {
  const { run, view } = startCluster(system).play(line, 400);
  expect(listTexts(run, view.at)).toEqual(expect.arrayContaining(texts));
});
