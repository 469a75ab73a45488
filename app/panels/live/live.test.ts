import { expect, test } from 'vitest';
import { raft } from '../../../scenarios/live/raft.ts';
import { ring } from '../../../scenarios/live/ring/system.ts';
import { store } from '../../../scenarios/live/store.ts';
import { toScenario } from '../../../scenarios/live/system.ts';
import { startLive, unwrap } from '../../../scenarios/live/testing/play.ts';
import { ms } from '../../../sim-core/base/time.ts';
import type { LivePlayer } from '../../../sim-core/run/live/player.ts';
import { computeSpans } from '../../../sim-core/trace/spans.ts';
import { openTrace } from '../../../sim-core/trace/trace.ts';
import { buildMessagesMenu, buildNodeMenu, buildPartitionMenu, toCommandItem } from './menus.ts';
import type { Menu, MenuContext } from './menus.ts';
import { describeStart, listOutput } from './output.ts';
import { listSplits } from './splits.ts';

const scenario = toScenario(raft);

function play(...lines: string[]): LivePlayer {
  const player = startLive(scenario);
  unwrap(player.act(...lines));
  return player;
}

function getContext({ view }: LivePlayer): MenuContext {
  return { status: view.status, trace: openTrace(view.trace), earlier: [] };
}

function readOutput({ view, spec }: LivePlayer): string[] {
  const trace = openTrace(view.trace);
  const lines = listOutput({ trace, spans: computeSpans(trace) }, spec, view.status);
  return lines.map(({ node, text, result }) => `${node} ${text} ${result}`.trim());
}

const listItems = ({ sections }: Menu) => sections.flatMap(({ items }) => items);

test('every item of the menus is an action that the run accepts', () => {
  const start = () => play('crash S1', 'pause S2', 'A write 1', 'hold A S1', 'isolate S3');
  const context = getContext(start());
  const menus = [
    ...['S1', 'S2', 'S4', 'B'].map((node) => buildNodeMenu(node, context)),
    buildPartitionMenu(context),
    buildMessagesMenu(context),
  ];
  const items = menus.flatMap(listItems);
  expect(items.map(({ label }) => label)).toEqual(
    expect.arrayContaining(['Restart', 'Resume', 'Crash', 'Heal', 'Release', 'write 1']),
  );
  for (const [label, action] of new Map(items.map((item) => [item.label, item.action])))
    expect(start().act(action), label).toMatchObject({ ok: true });
});

test('the first split puts the leader and one client in the minority', () => {
  const { status } = play().view;
  const [near = [], far = []] = listSplits(status)[0]?.groups ?? [];
  expect(near).toEqual(expect.arrayContaining([status.aliases['leader'], 'A']));
  expect(near).toHaveLength(3);
  expect(far).toContain('B');
  expect([...near, ...far]).toHaveLength(status.nodes.length);
});

test('a command without an example is completed in the console', () => {
  const command = { node: 'My bank', name: 'pay', about: '', args: [{ name: 'sum' }] };
  expect(toCommandItem(command, [])).toMatchObject({
    label: 'pay ‹sum›',
    action: '"My bank" pay ',
  });
});

test('the console names a network change and a timer, without their times', () => {
  expect(readOutput(play('loss 5', 'timeout follower'))).toEqual([
    'The network changes: 5% loss',
    expect.stringMatching(/^S\d’s election ?timeout fires$/i),
  ]);
});

test('the console shows each command with its own result, or that it waits', () => {
  const player = play('A write 7', 'A read', 'pause B', 'B read');
  expect(readOutput(player)).toEqual([
    'A write 7 waiting…',
    'A read waiting for its turn',
    expect.stringMatching(/^B .*pause/),
    'B read waiting for its turn',
  ]);
  unwrap(player.advance(ms(5000)));
  expect(readOutput(player).slice(-2)).toEqual([
    expect.stringMatching(/^A’s write 7 (succeeded|returned)/),
    'A’s read returned 7',
  ]);
});

test('a result follows the faults before it, and a race is told long after it', () => {
  const player = startLive(toScenario(store));
  unwrap(player.act('A put car 1; B update car 2; hold A server'));
  unwrap(player.advance(ms(40)));
  unwrap(player.act('release A server'));
  unwrap(player.advance(ms(40)));
  const lines = [
    'A put car 1',
    'B update car 2',
    'Hold A’s “put car=1” to server',
    'B’s update car 2 succeeded',
    'Release A’s “put car=1” to server',
    'A’s put car 1 failed: alias_already_exists (key exists)',
    'B’s update and A’s put overlapped on car, and B’s update arrived first.',
  ];
  expect(readOutput(player)).toEqual(lines);
  for (let n = 0; n < 8; n++) {
    unwrap(player.act('A get car; B get bike'));
    unwrap(player.advance(ms(40)));
  }
  expect(readOutput(player).filter((line) => !line.includes('get'))).toEqual(lines);
  expect(readOutput(player).filter((line) => line.includes('overlapped'))).toHaveLength(1);
});

test('a command that a crash lost does not take the result of a later one', () => {
  const player = play('A write 1', 'A write 2', 'crash A', 'restart A', 'A read', 'A write 3');
  unwrap(player.advance(ms(5000)));
  const lines = readOutput(player);
  expect(lines[1]).toBe('A write 2 lost in the crash');
  expect(lines.at(-1)).toMatch(/^A write 3 (succeeded|returned)/);
});

test('the commands of one pause are counted until time passes', () => {
  const player = play('A write 1', 'crash S1', 'B read');
  expect(describeStart(player.spec, false)).toBe('2 commands start together when you play.');
  unwrap(player.advance(1));
  expect(describeStart(player.spec, false)).toBe('Commands that you give now start together.');
});

test('the console prints the notes of a node that takes no commands', () => {
  const player = startLive(toScenario(ring));
  unwrap(player.act('add spare'));
  unwrap(player.advance(10 * ring.pace));
  expect(readOutput(player).join('\n')).toMatch(/Master.*The ring has resumed/);
});
