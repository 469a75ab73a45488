/** The types of this protocol's data that the page reads. Only types may be exported here. */
export type { BatchMessage } from './nodes/batches.ts';
export type { Message as MaroMessage } from './nodes/messages.ts';
export type { Proxy as MaroProxy } from './nodes/proxy.ts';
export type { PushCall, Table as RegisterTable } from './nodes/table.machine.ts';
