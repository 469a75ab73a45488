/** Exported images of the topology. */
import { expect, it } from 'vitest';
import { START } from '../../../session/player.ts';
import { sampleRun } from '../../../testing/sample-run.ts';
import { colorNames } from '../../../timeline/testing/color-names.ts';
import { renderSvg } from './render.ts';
import { createTopologyImage } from './topology-image.ts';

const OPTIONS = { width: 1280, title: true, steps: false, legend: true };
const raft = sampleRun({ scenario: 'raft/leader-in-the-minority', variant: 'keeps-on' });

function listTexts(run: typeof raft, at: number, timeline = false): string[] {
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

it('draws the ring beside its members', () => {
  const run = sampleRun({ scenario: 'ring/resize', variant: 'as-written' });
  expect(listTexts(run, run.trace.ends / 2).join('\n')).toMatch(/^A: uses /m);
});

it('can add the timeline', () => {
  const count = (timeline: boolean) => listTexts(raft, 0, timeline).filter((one) => one === 'S1');
  expect(count(true).length).toBeGreaterThan(count(false).length);
});
