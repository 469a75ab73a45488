import { expect, test } from 'vitest';
import { CARDS } from '../../../scenarios/cards.ts';
import { SCENARIOS } from '../../../scenarios/live-scenarios.ts';
import { startLive, unwrap } from '../../../scenarios/shared/live/testing/play.ts';
import { decodeLink } from '../../../sim-core/spec/decode-link.ts';
import { RACES, SYSTEM_LINKS } from './live-links.ts';

test.each([...Object.entries(SYSTEM_LINKS), ...RACES.map(({ title, live }) => [title, live])])(
  'the link to %s gives its commands as soon as the system opens',
  (_, link) => {
    const { scenario, interventions, ends } = unwrap(decodeLink(link)).spec;
    const player = startLive(SCENARIOS.find(({ lesson }) => lesson.id === scenario));
    for (const { node, name, args } of interventions)
      unwrap(player.act({ type: 'command', node, name, args }));
    expect(interventions).not.toEqual([]);
    expect(interventions).toEqual(player.spec.interventions);
    expect(ends).toBeUndefined();
  },
);

test.each(RACES)('$title has a lesson', ({ lesson }) => {
  expect(CARDS.map(({ id }) => id)).toContain(lesson);
});
