/** The captions of every lesson, as scripted and with a user's random actions. */
import { expect, test } from 'vitest';
import { byDepth, chooseLessons, isDeep } from '../../../../sim-core/testing/depth.ts';
import { SCENARIOS } from '../../../all.ts';
import { auditCaptions } from '../testing/audit-captions.ts';
import { createDraw, playAtRandom, startLive, unwrap } from '../testing/play.ts';

const MAX_CAPTIONS = 40;

test.each(SCENARIOS)('$lesson.id tells its script truly and briefly', (scenario) => {
  const { id, variants } = scenario.lesson;
  for (const { id: variant } of isDeep(id) ? variants : variants.slice(0, 1)) {
    const { history, problems } = auditCaptions(scenario, startLive(scenario, { variant }));
    expect(problems, variant).toEqual([]);
    expect(history.length, variant).toBeGreaterThan(2);
    expect(history.length, variant).toBeLessThan(MAX_CAPTIONS);
  }
});

test.each(chooseLessons(SCENARIOS, ({ lesson }) => lesson.id))(
  '$lesson.id is told truly after random actions',
  (scenario) => {
    const { id, variants } = scenario.lesson;
    let statements = 0;
    for (let seed = 1; seed <= byDepth(2, 6); seed++) {
      const draw = createDraw(seed * id.length);
      const player = startLive(scenario, { seed, variant: variants[draw(variants.length)].id });
      unwrap(player.advance(draw(4 * player.setup.pace)));
      playAtRandom(player, draw, 4);
      const { problems, checked } = auditCaptions(scenario, player);
      expect(problems, `seed ${seed}`).toEqual([]);
      statements += checked;
    }
    expect(statements).toBeGreaterThan(0);
  },
);
