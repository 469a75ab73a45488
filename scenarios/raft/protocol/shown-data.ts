/** The types of this protocol's data that the page reads. Only types may be exported here. */
export type { LogEntry } from './nodes/messages.ts';
export type { Server as RaftServer } from './nodes/server.ts';
