/** Tests of storing queries: dependencies, storing again after a clear, and the server pool. */
import { expect, it } from 'vitest';
import { ms, seconds } from '../../../sim-core/base/time.ts';
import { readFact } from '../../../sim-core/checkers/claims/stated.ts';
import { postgres } from './postgres/index.ts';
import { playNodes } from '../../shared/zeromq/testing/puppet.ts';
import { flowApi, flowClient, flowMachine, flowRedis, query } from './index.ts';

const SOON = { low: ms(10), high: ms(10) };
const QUERIES = { D1: query(SOON), D2: query(SOON, 'D1'), Q: query(SOON, 'D2') };

const SERVES = { serves: true, serverThreads: 1 };

function play(users, ...others) {
  const options = { redis: 'Redis', database: 'FlowDB', queries: QUERIES, users, ...SERVES };
  const nodes = [flowMachine('A', options), flowRedis('Redis'), postgres('FlowDB'), ...others];
  return playNodes(nodes, [], Number(seconds(20)) / 1000);
}

function computedQueries(events) {
  return events.flatMap((event) => readFact(event, 'executed')?.request ?? []);
}

it('an HTTP request stores the query’s dependencies, deepest first', () => {
  const timing = { rest: SOON, poll: SOON, again: SOON };
  const client = flowClient('C', 'FlowAPI', { query: 'Q', tries: 1 }, timing);
  const events = play({}, client, flowApi('FlowAPI', { flowmachines: ['A'] }));
  expect(computedQueries(events)).toEqual(['D1', 'D2', 'Q']);
  expect(events.find(({ kind, type }) => kind === 'end' && type === 'get')?.why).toBe('ok');
});

it('a cleared query can be stored again', () => {
  const step = (does) => ({ does, query: 'D1', after: { low: seconds(1), high: seconds(1) } });
  const events = play({ it: [step('store'), step('clear'), step('store')] });
  expect(computedQueries(events)).toEqual(['D1', 'D1']);
  const states = events.flatMap((event) => {
    const committed = readFact(event, 'committed');
    return committed?.key === 'D1-state' ? [committed.value] : [];
  });
  expect(states.slice(-2)).toEqual(['executing', 'completed']);
});

it('one server thread handles three concurrent requests in sequence', () => {
  const timing = { rest: SOON, poll: SOON, again: SOON };
  const clients = ['C1', 'C2', 'C3'].map((name, index) =>
    flowClient(name, 'FlowAPI', { query: Object.keys(QUERIES)[index], tries: 1 }, timing),
  );
  const events = play({}, ...clients, flowApi('FlowAPI', { flowmachines: ['A'] }));
  const completed = events.filter(({ kind, type, why }) => {
    return kind === 'end' && type === 'get' && why === 'ok';
  });
  expect(completed).toHaveLength(3);
  let busy = 0;
  const busyCounts = events.map(({ kind, type, peerPart }) => {
    const isRun = type === 'action' && peerPart.startsWith('action#run_query');
    if (isRun) busy += kind === 'open' ? 1 : -1;
    return busy;
  });
  expect(Math.max(...busyCounts)).toBe(1);
});
