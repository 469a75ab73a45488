/** Deprecated path, kept for third-party code. Import from `./monitor-state.ts`. */
export * from './monitor-state.ts';
export {
  type MonitorState as Keepable,
  serializeState as asData,
  projectMap as byKey,
  countValues as inAnyOrder,
  stateUntilDecided as keptUntil,
  toKeySet as keysOf,
} from './monitor-state.ts';
