import { expect, it } from 'vitest';
import { createRecordingBrush } from '../../../timeline/testing/brush.ts';
import { colorNames } from '../../../timeline/testing/color-names.ts';
import { placeLabels } from './labels.ts';
import { paintGround, paintTraffic, type PaintOptions } from './paint.ts';
import { computeGround, computeTraffic, type Traffic } from './scene.ts';
import { getRun, worldAt } from './testing/world.ts';

const RUN = getRun('raft/leader-in-the-minority', 'keeps-on');
const PALETTE = colorNames();
const AT = 884_116;
const world = worldAt(RUN, RUN.trace.lastBefore(AT));
const traffic = computeTraffic(world, AT);

it('paints links, a partition, messages, losses, timers and labels', async () => {
  const few: Traffic = { ...traffic, losses: traffic.losses.slice(0, 1) };
  await expect(paint(few, { playing: false })).toMatchFileSnapshot('testdata/paint.txt');
});

it('omits arrowheads during playback', () => {
  const [moving, still] = [true, false].map((playing) => paint(traffic, { playing }));
  expect(still!.split('\n').length).toBeGreaterThan(moving!.split('\n').length);
});

it('distinguishes replies, duplicates and delayed messages without colour', () => {
  const [message] = traffic.messages;
  const drawn = (change: object) =>
    paint({ messages: [{ ...message!, ...change }], losses: [], timers: [] }, { playing: true });
  const looks = [
    drawn({ shape: 'request' }),
    drawn({ shape: 'reply' }),
    drawn({ shape: 'request', copy: true }),
    drawn({ shape: 'request', held: 'held: clogged' }),
  ].map((text) => text.replaceAll(/(?<=fill |line [\d.]+ )\w+/g, ''));
  expect(new Set(looks).size).toBe(4);
});

function paint(shown: Traffic, { playing }: Pick<PaintOptions, 'playing'>): string {
  const { brush, lines } = createRecordingBrush(new Map());
  const labels = placeLabels(world, computeGround(world), shown);
  const options: PaintOptions = { palette: PALETTE, playing, marked: null, labels };
  paintGround(brush, computeGround(world), PALETTE);
  paintTraffic(brush, shown, computeGround(world), options);
  return `${lines.join('\n')}\n`;
}
