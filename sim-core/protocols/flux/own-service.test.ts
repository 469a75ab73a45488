import { expect, it } from 'vitest';
import { wayOf, type Broker, type ModuleRpc } from './rules.ts';

const broker = {
  self: 'rank1',
  rank: 1,
  tree: { size: 3, fanout: 2 },
  lost: [],
  registered: {},
  services: { kvs: ['kvs.getroot'] },
} as unknown as Broker;

/** Creates a request from the module `kvs` to its own service. */
function asks(nodeid?: 'upstream'): ModuleRpc {
  const rpc = { topic: 'kvs.getroot', ...(nodeid ? { nodeid } : {}) };
  return { type: 'rpc', from: 'kvs', matchtag: 1, rpc, about: null };
}

it('routes a module’s request to its own service, unless it is sent upstream', () => {
  expect(wayOf(broker, asks())).toEqual({ to: 'here' });
  expect(wayOf(broker, asks('upstream'))).toEqual({ to: 'rank0' });
});
