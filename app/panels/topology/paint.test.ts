import { expect, it } from 'vitest';
import { writingBrush } from '../../timeline/testing/brush.ts';
import { colorNames } from '../../timeline/testing/color-names.ts';
import { labelsOf } from './labels.ts';
import { paintGround, paintTraffic, type Look } from './paint.ts';
import { groundOf, trafficAt, type Traffic } from './scene.ts';
import { runOf, worldAt } from './testing/world.ts';

const RUN = runOf('raft/leader-in-the-minority', 'keeps-on');
const PALETTE = colorNames();
const AT = 884_116;
const world = worldAt(RUN, RUN.trace.lastBefore(AT));
const traffic = trafficAt(world, AT);

it('paints links, a partition, messages, losses, timers and labels', async () => {
  const few: Traffic = { ...traffic, losses: traffic.losses.slice(0, 1) };
  await expect(painted(few, { playing: false })).toMatchFileSnapshot('testdata/paint.txt');
});

it('omits arrowheads and labels during playback', () => {
  const [moving, still] = [true, false].map((playing) => painted(traffic, { playing }));
  expect(still!.split('\n').length).toBeGreaterThan(moving!.split('\n').length);
  expect(moving).not.toContain('write');
});

it('distinguishes replies, duplicates and delayed messages without colour', () => {
  const [message] = traffic.messages;
  const drawn = (change: object) =>
    painted({ messages: [{ ...message!, ...change }], losses: [], timers: [] }, { playing: true });
  const looks = [
    drawn({ shape: 'request' }),
    drawn({ shape: 'reply' }),
    drawn({ shape: 'request', copy: true }),
    drawn({ shape: 'request', held: 'held: clogged' }),
  ].map((text) => text.replaceAll(/(?<=fill |line [\d.]+ )\w+/g, ''));
  expect(new Set(looks).size).toBe(4);
});

function painted(shown: Traffic, { playing }: Pick<Look, 'playing'>): string {
  const { brush, lines } = writingBrush(new Map());
  const labels = playing ? [] : labelsOf(shown, world.layout);
  const look: Look = { palette: PALETTE, playing, marked: null, labels };
  if (!playing) paintGround(brush, groundOf(world), PALETTE);
  paintTraffic(brush, shown, world.layout, look);
  return `${lines.join('\n')}\n`;
}
