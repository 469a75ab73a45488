/**
 * Random choices, one of the two sources of nondeterminism. They supply latencies, losses, timer
 * durations and workloads. The other source is the scheduler (`kernel/schedule/scheduler.ts`),
 * which picks the next pending action. A run depends on nothing else, so code that controls both
 * can replay it, modify it or enumerate its executions.
 */

/** A keyed RNG. Within a run, the same arguments always return the same value. */
export interface Choices {
  /**
   * @param domain the purpose of the draw: `latency`, `loss`, `timer`
   * @param key    the subject of the draw, such as a link and message type, or a timer
   * @param counter the index of the draw under that key, from 0
   * @returns an unsigned 32-bit integer
   */
  u32(domain: string, key: string, counter: number): number;
}
