/** The pictures of the guides for learners. */
import { raft } from '../../../scenarios/live/raft.ts';
import { toScenario } from '../../../scenarios/live/system.ts';
import { assert } from '../../../sim-core/base/assert.ts';
import { ms } from '../../../sim-core/base/time.ts';
import { CORRECT } from '../../../sim-core/lesson/live.ts';
import { LivePlayer } from '../../../sim-core/run/live/player.ts';
import { writeLink } from '../../../sim-core/spec/link.ts';
import { openLink, type PictureList } from '../picture.ts';

/** A's update is duplicated, and the copy is delayed by 10 ms. */
const LATE_COPY =
  '#/store/put-versus-update?variant=both-update&seed=2&at=78&claim=store-is-linearizable' +
  '&x=2.i45WSiktyMlMTixJVdJRcgTi4tSistQiIKO0IAUsaqBjEKsDVJeak1iJW42hjqEBEMTGAgA';

export const LEARNING: PictureList = {
  lab: { window: [1360, 800], show: (page) => openLink(page, '#/locks/lease?show') },
  verdict: { window: [1360, 800], show: (page) => openLink(page, LATE_COPY) },
  live: { window: [1360, 800], show: (page) => openLink(page, playSplit()) },
};

/** Returns the link of a live Raft whose old leader is in the minority. Each side has a write. */
function playSplit(): string {
  const scenario = toScenario(raft);
  const spec = { scenario: scenario.lesson.id, variant: CORRECT, seed: raft.seed };
  const started = LivePlayer.start([scenario], { ...spec, parameters: {}, interventions: [] });
  assert(started.ok, 'live Raft starts');
  const player = started.value;
  const steps = { 'A write 1': 200, 'partition S3 S4 A; A write 2; B write 3': 600 };
  for (const [line, millis] of Object.entries(steps)) {
    assert(player.act(line).ok, `“${line}” applies`);
    player.advance(ms(millis));
  }
  return writeLink({ spec: player.spec, view: {} });
}
