/** Every live lesson ends with its outcome, also after faults, and says who waits for what. */
import { expect, test } from 'vitest';
import { ms } from '../../../../sim-core/base/time.ts';
import type { LivePlayer } from '../../../../sim-core/run/live/player.ts';
import { findScenario } from '../../../../sim-core/run/prepare.ts';
import { byDepth, chooseLessons } from '../../../../sim-core/testing/depth.ts';
import { openTrace } from '../../../../sim-core/trace/trace.ts';
import { SCENARIOS } from '../../../all.ts';
import { auditCaptions } from '../testing/audit-captions.ts';
import { createDraw, startLive, unwrap } from '../testing/play.ts';
import { flattenEvents, RunPast } from '../testing/run-past.ts';

function play(id: string, variant: string, seed: number, [at, line]: [number, string]) {
  const player = startLive(unwrap(findScenario(id, SCENARIOS)), { variant, seed });
  unwrap(player.advance(ms(at)));
  unwrap(player.act(line));
  return playOut(player);
}

function playOut(player: LivePlayer): LivePlayer {
  const { scriptEnds, pace } = player.setup;
  unwrap(player.advance(Math.max(0, scriptEnds - player.view.ends) + 20 * pace));
  return player;
}

function read({ view }: LivePlayer): string {
  const { current, stall = 'calm' } = view.narration;
  return `${stall}: ${current.text} ${current.reason}`;
}

test.each([
  ['queries/ask-the-database', 'look-for-the-table', 1, [93, 'isolate FlowDB']],
  ['queries/dead-owner', 'as-built', 1, [47, 'isolate FlowDB']],
  ['proxy/straggler', 'untagged', 3, [10, 'pause evaluator']],
  ['raft/new-voter', 'a-voter-at-once', 1, [235, 'isolate S2']],
  ['raft/stale-read', 'local', 1, [328, 'crash S1']],
  ['ring/lost-release', 'the-advice', 1, [459, 'crash Master']],
  ['ring/job-under-lock', 'reads-again', 19, [967, 'isolate D']],
  ['proxy/notification', 'send', 1, [24, 'isolate master']],
  ['locks/lock-order', 'ordered', 1, [193, 'crash process']],
  ['classics/causal-broadcast', 'causal', 1, [2, 'isolate Bob']],
])('%s (%s) tells the outcome of a fault', (...run) => {
  expect(read(play(...run))).toMatchSnapshot();
});

test('a repair withdraws the outcome, and Finish keeps one that still stands', () => {
  const run = ['queries/ask-the-database', 'look-for-the-table', 1, [93, 'isolate FlowDB']];
  const healed = play(...run);
  const stuckAt = healed.view.at;
  unwrap(healed.act('heal'));
  expect(read(healed)).not.toMatch(/stuck|holds/);
  expect(read(playOut(healed))).not.toMatch(/stuck|holds/);
  expect(unwrap(healed.look(stuckAt)).narration.stall).toBe('2 calls are stuck');
  const finished = play(...run);
  unwrap(finished.finish());
  expect(read(finished)).toMatch(/^2 calls are stuck: Finished.*stuck\. .*FlowDB is cut off\./);
});

test('a held message that a crash loses is no longer held', () => {
  const player = play('queries/ask-the-database', 'look-for-the-table', 1, [0, 'isolate B']);
  expect(read(player)).toContain('A partition holds B’s');
  unwrap(player.act('crash B'));
  expect(read(playOut(player))).not.toContain('holds');
});

test('a server does not wait for the client that it has answered', () => {
  for (const at of [15, 20, 25, 30])
    expect(read(play('store/counter', 'get-and-update', 1, [at, 'pause B']))).not.toContain(
      'server waits',
    );
});

test.each(chooseLessons(SCENARIOS, ({ lesson }) => lesson.id))(
  '$lesson.id ends with a true outcome after a lasting fault',
  (scenario) => {
    const { id, variants } = scenario.lesson;
    for (let seed = 1; seed <= byDepth(2, 6); seed++) {
      const draw = createDraw(seed * id.length + 1);
      const player = startLive(scenario, { seed, variant: variants[draw(variants.length)].id });
      unwrap(player.advance(1 + draw(Math.ceil(player.setup.scriptEnds / 2))));
      const running = player.view.status.nodes.filter(({ is }) => is === 'up');
      const verb = ['crash', 'pause', 'isolate'][draw(3)];
      const line = `${verb} "${running[draw(running.length)].name}"`;
      unwrap(player.act(line));
      const { narration, nextAt, at } = playOut(player).view;
      const name = `seed ${seed}, ${line}: ${read(player)}`;
      const trace = openTrace(player.trace);
      const past = new RunPast(trace, flattenEvents(trace), at);
      const open = past.all('begin').filter(({ node, n, type }) => {
        return !past.routine.includes(type) && !past.has('end', { node, n });
      });
      if (nextAt === null) {
        expect(narration.current.isOutcome ?? narration.current.kind, name).toBeOneOf([
          true,
          'finding',
        ]);
        if (open.length > 0) expect(narration.stall, name).toBeDefined();
      } else
        expect(
          narration.history.some(({ isOutcome, kind }) => isOutcome || kind === 'finding'),
          name,
        ).toBe(true);
      expect(auditCaptions(scenario, player).problems, name).toEqual([]);
    }
  },
);
