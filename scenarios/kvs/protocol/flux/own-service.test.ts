import { expect, it } from 'vitest';
import { findNextHop, type Broker, type ModuleRpc } from './nodes/rules.ts';

const broker = {
  self: 'rank1',
  rank: 1,
  tree: { size: 3, fanout: 2 },
  lost: [],
  registered: {},
  services: { kvs: ['kvs.getroot'] },
} as unknown as Broker;

/** Creates a request from the module `kvs` to its own service. */
function createRequest(nodeid?: 'upstream'): ModuleRpc {
  const rpc = { topic: 'kvs.getroot', ...(nodeid ? { nodeid } : {}) };
  return { type: 'rpc', from: 'kvs', matchtag: 1, rpc, about: null };
}

it('routes a module’s request to its own service, unless it is sent upstream', () => {
  expect(findNextHop(broker, createRequest())).toEqual({ to: 'here' });
  expect(findNextHop(broker, createRequest('upstream'))).toEqual({ to: 'rank0' });
});
