/**
 * Connection resets while a message is in flight. TCP neither loses nor duplicates messages while a
 * connection lasts. A reset loses everything in flight, and neither side learns what was delivered.
 */
import type { Ratio } from '../../../sim-core/base/random/integers.ts';
import type { Micros } from '../../../sim-core/base/time.ts';
import type { Pattern } from '../../../sim-core/kernel/events/pattern.ts';
import { when, type TriggeredFault } from '../../../sim-core/kernel/schedule/script.ts';
import type { Fault } from '../../../sim-core/network/faults.ts';

/** Larger than the message count of any of these runs. */
const ALL = 1000;

/** Shorter than any message's latency. */
const RESET_DELAY: Micros = 500;

/** Probability of a reset during each request from the client, and during each reply to it. */
export interface ResetRates {
  readonly requests?: Ratio;
  readonly answers?: Ratio;
}

export function connectionBreaks(
  client: string,
  { requests, answers }: ResetRates,
): TriggeredFault[] {
  const reset: Fault = { type: 'reset', between: [client, 'server'] };
  const resetDuring = (pattern: Pattern, chance: Ratio | undefined): TriggeredFault[] =>
    chance ? [when(pattern, reset, { chance, times: ALL, after: RESET_DELAY })] : [];
  return [
    ...resetDuring({ kind: 'send', node: client }, requests),
    ...resetDuring({ kind: 'send', node: 'server', peer: client }, answers),
  ];
}
