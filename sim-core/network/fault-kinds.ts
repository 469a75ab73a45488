/** Kinds of fault, as fault models and the descriptors of faults name them. */

export const FAULT_KINDS = [
  'loss', // a message is dropped; on TCP, its connection breaks
  'duplication',
  'delay', // a message is late or overtaken, a link is clogged, or a disk is slow
  'partition',
  'pause',
  'restart', // a node crashes, and restarts with its disk
  'crash', // a node stops for good
  'disk-loss', // a node restarts with an empty disk, which also counts as a restart
  'clock', // a clock jumps or drifts, or a timer fires early
] as const;

export type FaultKind = (typeof FAULT_KINDS)[number];
