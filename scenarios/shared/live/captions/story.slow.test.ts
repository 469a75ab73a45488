/** When a live lesson may use its story's sentences, and which caption is on the screen. */
import { expect, test } from 'vitest';
import { ms } from '../../../../sim-core/base/time.ts';
import type { LivePlayer } from '../../../../sim-core/run/live/player.ts';
import { findScenario } from '../../../../sim-core/run/prepare.ts';
import { SCENARIOS } from '../../../all.ts';
import { startLive, unwrap } from '../testing/play.ts';

const find = (id: string) => unwrap(findScenario(id, SCENARIOS));
const lostReply = find('store/lost-reply');
const variant = 'retry-update';
const EARLY = 'after the store has executed the call';
const LATE = 'A times out, and cannot tell';

function tell(player: LivePlayer): string {
  const { history } = unwrap(player.finish()).narration;
  return history.map(({ text, reason }) => `${text} ${reason}`).join('\n');
}

test('the story is told until an action, also if the link already has that action', () => {
  expect(tell(startLive(lostReply, { variant }))).toContain(LATE);
  const player = startLive(lostReply, { variant });
  unwrap(player.advance(ms(30)));
  unwrap(player.act('crash B'));
  const told = tell(player);
  expect(told).toContain(EARLY);
  expect(told).not.toContain(LATE);
  expect(told).toContain('A’s update of car ends with an unknown outcome');
  const { interventions } = player.spec;
  expect(tell(startLive(lostReply, { variant, interventions, ends: 0, open: true }))).toBe(told);
});

test('an edit without a time is told, and ends the story when it takes effect', () => {
  const drop = { do: 'drop', from: 'B', to: 'server', type: 'update', n: 0, copy: 0 } as const;
  const told = tell(startLive(lostReply, { variant, interventions: [drop] }));
  expect(told).toContain(EARLY);
  expect(told).toContain('Your edit drops B’s “update car=sedan” to the server.');
  expect(told).not.toContain('A’s update is executed a second time');
});

test('a family without rewordings tells no sentence that may look ahead', () => {
  const own = find('proxy/dead-peer');
  expect(tell(startLive(own, { variant: 'no-expiry' }))).toContain('so it still waits');
  const variants = own.lesson.variants.map((one) => {
    return { ...one, story: one.story.map(({ soFar: _, ...beat }) => beat) };
  });
  const lesson = { ...own.lesson, variants };
  const outside = { ...own, lesson, family: { ...own.family, lessons: [lesson] } };
  const told = tell(startLive(outside, { variant: 'no-expiry' }));
  expect(told).toContain('worker_1 crashed.');
  expect(told).not.toContain('forever');
});

test('a step outlasts lesser captions until it is read, and a violation for longer', () => {
  const player = startLive(find('raft/duplicate-command'), { variant: 'no-session' });
  unwrap(player.advance(ms(1000)));
  expect(player.view.narration.current?.tone).toBe('violated');
  const store = startLive(lostReply, { variant });
  expect(unwrap(store.advance(ms(50))).narration.current?.reason).toContain(EARLY);
  expect(unwrap(store.advance(ms(10))).narration.current?.text).toBe('B’s update of car succeeds.');
});

test('the opening caption is the setting', () => {
  const { text } = startLive(lostReply).view.narration.intro;
  expect(text).toMatch(/^The server is a key-value store/);
});
