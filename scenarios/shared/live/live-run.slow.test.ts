import { describe, expect, test } from 'vitest';
import { ms } from '../../../sim-core/base/time.ts';
import { readLastMoment } from '../../../sim-core/run/live/status.ts';
import { prepareRun } from '../../../sim-core/run/prepare.ts';
import { runCluster } from '../../../sim-core/run/run.ts';
import { writeLink } from '../../../sim-core/spec/link.ts';
import { parseLink } from '../../../sim-core/spec/schema.ts';
import { cutTrace } from '../../../sim-core/trace/cut.ts';
import { openTrace } from '../../../sim-core/trace/trace.ts';
import { raft } from '../../raft/live/system.ts';
import { toScenario } from './system.ts';
import { createDraw, playAtRandom, startLive, unwrap } from './testing/play.ts';

const scenario = toScenario(raft);

function replay(spec) {
  const link = unwrap(parseLink(writeLink({ spec, view: {} })));
  const prepared = unwrap(prepareRun([scenario], link.spec));
  return runCluster(prepared.cluster, prepared.spec, { record: true });
}

/** Describes a moment with the indexes of the whole run. */
function describeEnd(data, toIndex = (event) => event) {
  const { nodes, inFlight, timers, partitions, operations } = readLastMoment(openTrace(data));
  return {
    nodes: nodes.map((node) => ({ ...node, state: { ...node.state, step: 0 } })),
    inFlight: inFlight.map(({ from }) => toIndex(from)),
    timers: timers.map(({ set }) => toIndex(set)),
    partitions: partitions.map(({ started }) => toIndex(started)),
    operations: operations.map(({ begun }) => toIndex(begun)),
  };
}

describe.each([1, 2, 3])('random actions with seed %i', (seed) => {
  const play = () => {
    const player = startLive(scenario, { seed });
    playAtRandom(player, createDraw(seed), 40);
    return player;
  };

  test('the link replays with the same fingerprint and outcomes, open or finished', () => {
    const player = play();
    for (const view of [() => player.view, () => unwrap(player.finish())]) {
      const { fingerprint, verdicts } = view();
      const replayed = replay(player.spec);
      expect(replayed.fingerprint).toBe(fingerprint);
      expect(replayed.notApplied).toEqual([]);
      expect(replayed.verdicts.map((one) => one.outcome)).toEqual(
        verdicts.map((one) => one.outcome),
      );
    }
  });

  test('a window shows the same moment as the whole trace', () => {
    const player = play();
    const whole = replay(player.spec).trace;
    for (const share of [1, 0.3, 0.8, 0.55]) {
      const at = Math.floor(player.view.ends * share);
      const { trace, indexes } = unwrap(player.look(at, ms(50)));
      const prefix = cutTrace(whole, openTrace(whole).lastBefore(at) + 1);
      expect(describeEnd(trace, (event) => indexes[event])).toEqual(describeEnd(prefix));
      expect(trace.length).toBeLessThan(600);
    }
  });
});

test('a held message waits for its release, and a dropped one is gone at once', () => {
  const player = startLive(scenario);
  unwrap(player.act('timeout S1'));
  const find = (to) =>
    player.view.status.messages.findLast((one) => one.from === 'S1' && one.to === to);
  const held = find('S2');
  const dropped = find('S3');
  const name = ({ from, to, type, n }) => `${from} ${to} ${type} ${n + 1}`;
  const list = () => player.view.status.messages.map(name);
  unwrap(player.act(`hold ${name(held)}; drop ${name(dropped)}`));
  expect(list()).not.toContain(name(dropped));
  unwrap(player.advance(ms(2000)));
  expect(player.view.status.messages[0]).toMatchObject({ n: held.n, isHeld: true, due: null });
  unwrap(player.act('release S1 S2'));
  expect(list()).not.toContain(name(held));
});

test.each([
  ['nonsense', 'The commands are write, read, add and remove.'],
  ['wirte 1', 'There is no command “wirte”. Did you mean write'],
  ['write', 'write needs its ‹value›.'],
  ['Z write 1', 'There is no node “Z”.'],
  ['S1 write 1', 'S1 has no command “write”. A and B can run it.'],
  ['restart S1', 'S1 has not crashed.'],
  ['write 1; heal', 'There is no partition.'],
  ['partition S1 | S1', 'S1 is named twice.'],
  ['loss 200', 'from 0 to 100'],
  ['write "a', 'A closing quote is missing.'],
])('“%s” gets a hint and changes nothing', (line, hint) => {
  const player = startLive(scenario);
  const { fingerprint } = player.view;
  expect(player.act(line)).toMatchObject({ ok: false, error: expect.stringContaining(hint) });
  expect(unwrap(player.advance(0)).fingerprint).toBe(fingerprint);
});

test('a run stops at its limit, and its link still replays within bounds', () => {
  const small = {
    ...scenario,
    build: (...args) => ({ ...scenario.build(...args), bounds: { events: 3000 } }),
  };
  const player = startLive(small);
  const view = unwrap(player.advance(ms(60_000)));
  expect(view.limit).toBe('This run has reached its limit of 1,500 events.');
  expect(player.act('write 1')).toMatchObject({ ok: false, code: 'live-limit' });
  expect(replay(player.spec).fingerprint).toBe(view.fingerprint);
});
