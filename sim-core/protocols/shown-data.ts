/**
 * The types of the contexts and payloads that the page's system panels read. The page may import no
 * other file of a protocol, and this one holds only types, so no state machine reaches the page.
 */
export type { Respond as FluxResponse } from './flux/handle.ts';
export type { Broker as FluxBroker } from './flux/rules.ts';
export type { Watches as ClientWatches } from './kvs/programs/console-watches.ts';
export type { Kvs } from './kvs/rules.ts';
export type { TreeObj } from './kvs/treeobj.ts';
export type { Watcher } from './kvs/watcher.ts';
export type { BatchMessage } from './maro/batches.ts';
export type { Message as MaroMessage } from './maro/messages.ts';
export type { Proxy as MaroProxy } from './maro/proxy.ts';
export type { PushCall, Table as RegisterTable } from './maro/table.machine.ts';
export type { Postgres } from './postgres/locking.ts';
export type { LogEntry } from './raft/messages.ts';
export type { Server as RaftServer } from './raft/server.ts';
export type { Server as RedisServer } from './redis/server.ts';
export type { Master } from './ring/master-rules.ts';
export type { Member } from './ring/member-rules.ts';
export type { RingRecord } from './ring/record.ts';
export type { RepairedMaster } from './ring/repaired-master-state.ts';
export type { RepairedMember } from './ring/repaired-member-rules.ts';
export type { Server as RpcServer } from './rpc/server.machine.ts';
export type { Ring as StoreRing } from './store/ring-rules.ts';
export type { Shard } from './store/shard.ts';
export type { Message as ZmqMessage } from './zeromq/messages.ts';
export type { Socket as ZmqSocket } from './zeromq/socket.ts';
