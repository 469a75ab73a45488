/** The pictures of the guides for learners. */
import type { Locator, Page } from '@playwright/test';
import { raft } from '../../../scenarios/raft/live/system.ts';
import { toScenario } from '../../../scenarios/shared/live/system.ts';
import { assert } from '../../../sim-core/base/assert.ts';
import { ms } from '../../../sim-core/base/time.ts';
import { LivePlayer } from '../../../sim-core/run/live/player.ts';
import { writeLink } from '../../../sim-core/spec/link.ts';
import { findDiagram, openLink, type Picture, type PictureList } from '../picture.ts';

const LESSON = '#/store/put-versus-update';

/** The server's reply to A's put is dropped. */
const LOST_REPLY =
  `${LESSON}?variant=both-put&seed=19&axis=story` +
  '&x=2.i45WSinKL1DSUSpOLSpLLQIyHIG4KLUgp1JJx0DHIDYWAA';

/** A's update is duplicated, and the copy is delayed by 10 ms. */
const LATE_COPY =
  `${LESSON}?variant=both-update&seed=2&at=78&claim=store-is-linearizable` +
  '&x=2.i45WSiktyMlMTixJVdJRcgTi4tSistQiIKO0IAUsaqBjEKsDVJeak1iJW42hjqEBEMTGAgA';

/** A crashes when its lease has expired, and B finishes its update. */
const CRASHED_HOLDER =
  '#/locks/lease?variant=lease&seed=2&run.until=200000&run.open&run.screen=live' +
  '&x=2.i65WSixRsjI0NDUztdRRSslXslJKSyzNKVHSgdJW1Up5-SmpQHFHoFhJZQGImVyUWJyhVFsbCwA';

const CUT = 'P: a>m1 b | c<m3\nQ: d<m1 e>m2 | f>m3\nR: g | h<m2';

export const LEARNING: PictureList = {
  'lesson-edit': cropToDiagram(LOST_REPLY),
  verdict: cropToDiagram(LATE_COPY),
  live: { window: [1280, 720], show: (page) => openLink(page, playStaleRead()) },
  'live-lesson': { window: [1100, 620], show: (page) => openLink(page, CRASHED_HOLDER) },
  sketch: {
    window: [1000, 770],
    show: (page) => openLink(page, `#/sketch?text=${encodeURIComponent(CUT)}`),
  },
  counterexample: {
    window: [1140, 700],
    show: async (page) => (await explore(page, 'The shortest run')).locator('canvas').first(),
  },
  races: { window: [1000, 800], show: (page) => explore(page, 'Other orders') },
};

function cropToDiagram(link: string): Picture {
  return {
    window: [1200, 640],
    async show(page) {
      await openLink(page, link);
      return findDiagram(page);
    },
  };
}

/** Explores the forgotten vote, and returns the figure of one section. */
async function explore(page: Page, name: string): Promise<Locator> {
  await openLink(page, '#/explore/raft/forgotten-vote?seed=1');
  return page.getByRole('region', { name }).locator('figure').first();
}

/** Returns the link of a live Raft in which the old leader has just answered a read by itself. */
function playStaleRead(): string {
  const scenario = toScenario(raft);
  const spec = { scenario: scenario.lesson.id, variant: 'local-reads', seed: raft.seed };
  const started = LivePlayer.start([scenario], { ...spec, parameters: {}, interventions: [] });
  assert(started.ok, 'live Raft starts');
  const player = started.value;
  const steps = { 'A write 1': 694, 'partition leader A': 763, 'B write 2': 645, 'A read': 70 };
  for (const [line, millis] of Object.entries(steps)) {
    assert(player.act(line).ok, `“${line}” applies`);
    player.advance(ms(millis));
  }
  return writeLink({ spec: player.spec, view: {} });
}
