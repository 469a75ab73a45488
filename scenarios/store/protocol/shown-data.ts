/** The types of this protocol's data that the page reads. Only types may be exported here. */
export type { Ring as StoreRing } from './nodes/ring-rules.ts';
export type { Shard } from './nodes/shard.ts';
