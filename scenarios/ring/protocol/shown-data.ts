/** The types of this protocol's data that the page reads. Only types may be exported here. */
export type { Master } from './nodes/master-rules.ts';
export type { Member } from './nodes/member-rules.ts';
export type { RingRecord } from './nodes/record.ts';
export type { RepairedMaster } from './nodes/repaired-master-state.ts';
export type { RepairedMember } from './nodes/repaired-member-rules.ts';
