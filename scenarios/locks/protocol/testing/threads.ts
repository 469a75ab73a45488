/**
 * Lock test harness. Threads of one process call a lock in sequence, and the results are recorded.
 */
import { WaitForGraph } from '../../../../sim-core/checkers/waiting/wait-for.ts';
import type { TraceEvent } from '../../../../sim-core/kernel/events/event.ts';
import { defineNode } from '../../../../sim-core/kernel/parts/part.ts';
import type { PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import { acting, playNodes } from '../../../shared/zeromq/testing/puppet.ts';
import { lock, type LockKind } from '../index.ts';
import type { Lock } from '../nodes/lock.ts';

/** A thread's call to the lock, which is named `it`. */
export interface Step {
  readonly thread: string;
  readonly call: PartCall;
}

export interface LockSnapshot {
  readonly lock: Lock;
  /** Results returned in this step, by thread. */
  readonly results: readonly (readonly [thread: string, result: CallResult])[];
  readonly waits: WaitForGraph;
}

interface CallResult {
  readonly acquired: boolean;
  readonly error: string;
}

/** Milliseconds between steps: long enough for all threads to settle and all timeouts to fire. */
const STEP_INTERVAL = 100;

/** Runs the steps and returns a snapshot after each. */
export function runSteps(kind: LockKind, steps: readonly Step[]): readonly LockSnapshot[] {
  const names = [...new Set(steps.map(({ thread }) => thread))];
  const threads = names.map((name) => {
    const acts = steps.flatMap(({ thread, call }, index) =>
      thread === name ? [[STEP_INTERVAL * (index + 1), call] as const] : [],
    );
    return { ...acting(acts), name, thread: name };
  });
  const states: { step: number; lock: Lock }[] = [];
  const process = defineNode('process', '', [...threads, lock('it', kind)]);
  const ends = STEP_INTERVAL * (steps.length + 1);
  const events = playNodes([process], [], ends, (step, { parts }) => {
    const part = parts.find(({ name }) => name === 'it');
    if (part) states.push({ step, lock: part.context as unknown as Lock });
  });
  return steps.map((_step, index) => {
    const from = STEP_INTERVAL * 1000 * (index + 1);
    const until = STEP_INTERVAL * 1000 * (index + 2);
    const before = events.filter(({ at }) => at < until);
    const waits = new WaitForGraph();
    for (const event of before) waits.see(event);
    return {
      lock: states.findLast(({ step }) => step < before.length)!.lock,
      results: before.filter(({ at }) => at >= from).flatMap(extractResult),
      waits,
    };
  });
}

function extractResult({ kind, type, peerPart, data }: TraceEvent) {
  if (kind !== 'call' || type !== 'result') return [];
  return [[peerPart, data as unknown as CallResult] as const];
}
