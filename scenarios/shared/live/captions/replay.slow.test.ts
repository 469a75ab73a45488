/** Captions are a function of the run and the time, however the run was played. */
import { expect, test } from 'vitest';
import { narrateLesson } from '../../../../sim-core/run/live/captions/lessons/narrator.ts';
import { createLiveServer } from '../../../../sim-core/run/live/server.ts';
import { rewindSpec } from '../../../../sim-core/run/live/view.ts';
import { byDepth, chooseLessons } from '../../../../sim-core/testing/depth.ts';
import { SCENARIOS as LESSONS } from '../../../all.ts';
import { SCENARIOS } from '../../../live-scenarios.ts';
import { createDraw, playAtRandom, startLive, unwrap } from '../testing/play.ts';

function comparePlays(scenario, seed: number): void {
  const draw = createDraw(seed);
  const { variants } = scenario.lesson;
  const player = startLive(scenario, { seed, variant: variants[draw(variants.length)].id });
  const views = Array.from({ length: 4 }, () => {
    playAtRandom(player, draw, 5);
    return player.view;
  });
  const undo = createLiveServer();
  for (const { at, narration } of views.toReversed()) {
    const spec = rewindSpec(player.spec, at);
    expect(unwrap(player.look(at)).narration).toEqual(narration);
    expect(unwrap(createLiveServer()([scenario], { spec }, narrateLesson)).narration).toEqual(
      narration,
    );
    expect(unwrap(undo([scenario], { spec }, narrateLesson)).narration).toEqual(narration);
  }
  const { history, current } = player.view.narration;
  expect(history.map(({ id }) => id)).toContain(current?.id);
  for (const { text, reason } of history) expect(text + reason).not.toMatch(/\[object|NaN/);
}

test.each(SCENARIOS)('$lesson.id is told alike after a rewind, a reload or an undo', (scenario) => {
  for (let seed = 1; seed <= byDepth(2, 8); seed++) comparePlays(scenario, seed);
});

test.each(chooseLessons(LESSONS, ({ lesson }) => lesson.id))(
  '$lesson.id has the same generic captions after a rewind, a reload or an undo',
  (scenario) => comparePlays(scenario, 1),
);
