/**
 * The types of the contexts and payloads that the page's system panels read. The page may import no
 * other file of a protocol, and this one holds only types, so no state machine reaches the page.
 */
export type { Respond as FluxResponse } from '../kvs/protocol/flux/nodes/handle.ts';
export type { Broker as FluxBroker } from '../kvs/protocol/flux/nodes/rules.ts';
export type { Watches as ClientWatches } from '../kvs/protocol/programs/console-watches.ts';
export type { Kvs } from '../kvs/protocol/nodes/rules.ts';
export type { TreeObj } from '../kvs/protocol/nodes/treeobj.ts';
export type { Watcher } from '../kvs/protocol/nodes/watcher.ts';
export type { BatchMessage } from '../proxy/protocol/nodes/batches.ts';
export type { Message as MaroMessage } from '../proxy/protocol/nodes/messages.ts';
export type { Proxy as MaroProxy } from '../proxy/protocol/nodes/proxy.ts';
export type { PushCall, Table as RegisterTable } from '../proxy/protocol/nodes/table.machine.ts';
export type { Postgres } from '../queries/protocol/postgres/locking.ts';
export type { LogEntry } from '../raft/protocol/nodes/messages.ts';
export type { Server as RaftServer } from '../raft/protocol/nodes/server.ts';
export type { Server as RedisServer } from './redis/server.ts';
export type { Master } from '../ring/protocol/nodes/master-rules.ts';
export type { Member } from '../ring/protocol/nodes/member-rules.ts';
export type { RingRecord } from '../ring/protocol/nodes/record.ts';
export type { RepairedMaster } from '../ring/protocol/nodes/repaired-master-state.ts';
export type { RepairedMember } from '../ring/protocol/nodes/repaired-member-rules.ts';
export type { Server as RpcServer } from '../rpc/protocol/server.machine.ts';
export type { Ring as StoreRing } from '../store/protocol/nodes/ring-rules.ts';
export type { Shard } from '../store/protocol/nodes/shard.ts';
export type { Message as ZmqMessage } from './zeromq/messages.ts';
export type { Socket as ZmqSocket } from './zeromq/socket.ts';
