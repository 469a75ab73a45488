/** The types of this protocol's data that the page reads. Only types may be exported here. */
export type { Server as RedisServer } from './server.ts';
