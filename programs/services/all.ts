/** The services that Maelstrom offers to every node, by name. */
import { createLinearizableStore, refuseType } from './key-value.ts';
import { createLastWriteWinsStore } from './last-write-wins.ts';
import { createSequentialStore } from './sequential.ts';
import type { Service, ServiceFactory } from './service.ts';

export const SERVICES: ReadonlyMap<string, ServiceFactory> = new Map([
  ['lin-kv', createLinearizableStore],
  ['seq-kv', createSequentialStore],
  ['lww-kv', createLastWriteWinsStore],
  ['lin-tso', createTimestampOracle],
]);

function createTimestampOracle(): Service {
  let next = 0;
  return (_, request) =>
    request['type'] === 'ts' ? { type: 'ts_ok', ts: next++ } : refuseType(request, 'ts');
}
