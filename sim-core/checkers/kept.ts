/** Deprecated path, kept for outside families. Import from `./monitor-state.ts`. */
export * from './monitor-state.ts';
export {
  type MonitorState as Keepable,
  serializeState as asData,
  projectMap as byKey,
  countValues as inAnyOrder,
  stateUntilDecided as keptUntil,
  toKeySet as keysOf,
} from './monitor-state.ts';
