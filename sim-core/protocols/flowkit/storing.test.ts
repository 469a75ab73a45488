/** Tests of storing queries: dependencies, storing again after a clear, and the server pool. */
import { expect, it } from 'vitest';
import { ms, seconds } from '../../base/time.ts';
import { stated } from '../../checkers/stated.ts';
import { postgres } from '../postgres/index.ts';
import { playNodes } from '../zeromq/testing/puppet.ts';
import { flowApi, flowClient, flowMachine, flowRedis, query } from './index.ts';

const SOON = { low: ms(10), high: ms(10) };
const QUERIES = { D1: query(SOON), D2: query(SOON, 'D1'), Q: query(SOON, 'D2') };

const SERVES = { serves: true, serverThreads: 1 };

function played(users, ...others) {
  const how = { redis: 'Redis', database: 'FlowDB', queries: QUERIES, users, ...SERVES };
  const nodes = [flowMachine('A', how), flowRedis('Redis'), postgres('FlowDB'), ...others];
  return playNodes(nodes, [], Number(seconds(20)) / 1000);
}

function workedOut(events) {
  return events.flatMap((event) => stated(event, 'executed')?.request ?? []);
}

it('an HTTP request stores the query’s dependencies, deepest first', () => {
  const pace = { rest: SOON, poll: SOON, again: SOON };
  const client = flowClient('C', 'FlowAPI', { query: 'Q', tries: 1 }, pace);
  const events = played({}, client, flowApi('FlowAPI', { flowmachines: ['A'] }));
  expect(workedOut(events)).toEqual(['D1', 'D2', 'Q']);
  expect(events.find(({ kind, type }) => kind === 'end' && type === 'get')?.why).toBe('ok');
});

it('a cleared query can be stored again', () => {
  const step = (does) => ({ does, query: 'D1', after: { low: seconds(1), high: seconds(1) } });
  const events = played({ it: [step('store'), step('clear'), step('store')] });
  expect(workedOut(events)).toEqual(['D1', 'D1']);
  const states = events.flatMap((event) => {
    const said = stated(event, 'committed');
    return said?.key === 'D1-state' ? [said.value] : [];
  });
  expect(states.slice(-2)).toEqual(['executing', 'completed']);
});

it('one server thread handles three concurrent requests in sequence', () => {
  const pace = { rest: SOON, poll: SOON, again: SOON };
  const clients = ['C1', 'C2', 'C3'].map((name, place) =>
    flowClient(name, 'FlowAPI', { query: Object.keys(QUERIES)[place], tries: 1 }, pace),
  );
  const events = played({}, ...clients, flowApi('FlowAPI', { flowmachines: ['A'] }));
  const answered = events.filter(({ kind, type, why }) => {
    return kind === 'end' && type === 'get' && why === 'ok';
  });
  expect(answered).toHaveLength(3);
  let busy = 0;
  const most = events.map(({ kind, type, peerPart }) => {
    const isRun = type === 'action' && peerPart.startsWith('action#run_query');
    if (isRun) busy += kind === 'open' ? 1 : -1;
    return busy;
  });
  expect(Math.max(...most)).toBe(1);
});
