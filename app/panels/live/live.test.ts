import { expect, test } from 'vitest';
import { raft } from '../../../scenarios/raft/live/system.ts';
import { toScenario } from '../../../scenarios/shared/live/system.ts';
import { startLive, unwrap } from '../../../scenarios/shared/live/testing/play.ts';
import type { LivePlayer } from '../../../sim-core/run/live/player.ts';
import { openTrace } from '../../../sim-core/trace/trace.ts';
import { buildMessagesMenu, buildNodeMenu, buildPartitionMenu, toCommandItem } from './menus.ts';
import { buildMessageMenu, type Menu, type MenuContext } from './menus.ts';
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

test('the Partition menu does not name the spare, which is not drawn', () => {
  const { status, trace } = play().view;
  const { sections, sides } = buildPartitionMenu({ status, trace: openTrace(trace), earlier: [] });
  const details = sections.flatMap(({ items }) => items.map(({ detail }) => detail));
  expect([details.join(), sides?.join()]).toEqual([
    expect.stringContaining('S5'),
    'A,B,S1,S2,S3,S4,S5',
  ]);
  expect(details.join()).not.toContain('S6');
});

test('a command without an example is completed in the console', () => {
  const command = { node: 'My bank', name: 'pay', about: '', args: [{ name: 'sum' }] };
  expect(toCommandItem(command, [])).toMatchObject({
    label: 'pay ‹sum›',
    action: '"My bank" pay ',
  });
});

test('a message’s menu and the list of messages have its fields', () => {
  const context = getContext(play('timeout S1'));
  const vote = context.status.messages.find(({ type }) => type === 'RequestVote');
  const [{ fields }] = buildMessageMenu(vote, context).sections;
  expect(fields).toEqual(expect.arrayContaining(['term: 2', 'lastLogIndex: 1']));
  expect(buildMessagesMenu(context).sections.map((one) => one.fields)).toContainEqual(fields);
});
