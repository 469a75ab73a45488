/**
 * Subscriber program that also sends heartbeats and has to stop on request. Its variants differ in
 * which thread blocks, and for how long.
 *
 *   the loop      receiving (blocked) --> looking --> receiving ...
 *                                            |
 *                                            +--has to stop--> closing --> over
 *
 *   main thread   running --stop / sets the loop's flag--> joining (blocked) --ended--> over
 *   or            running --stop / zmq_ctx_term--> terminating (blocked) --> joining ...
 */
import { ms, type Micros } from '../../../../sim-core/base/time.ts';
import type { PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Part } from '../../../../sim-core/kernel/parts/part.ts';
import { programPart, asks } from '../../../shared/program/index.ts';
import { callSocket } from '../../../shared/zeromq/index.ts';
import { closeSubscriber, openSubscriber, receive } from '../nodes/calls.ts';
import type { Result } from '../nodes/messages.ts';
import { NEWS } from './publishing.ts';

interface ControlMessage {
  /** `stop` comes from the monitor or from the main thread. */
  readonly type: 'stop' | 'ended' | 'terminated';
}

type Memory = { readonly hasToStop: boolean };

/** Time spent on a message before the loop checks for other work. */
const PROCESSING_TIME = ms(1);

export interface LoopOptions {
  /** Receive timeout in microseconds, or null to block forever. */
  readonly timeout: Micros | null;
  /** The part to notify when the loop has ended. */
  readonly notifies: string;
}

/** The receive loop. It checks the stop flag after each receive. */
export function loop({ timeout, notifies }: LoopOptions): Part {
  return programPart<Memory, Result | ControlMessage>({
    memory: { hasToStop: false },
    begins: 'opening',
    timers: { moment: { low: PROCESSING_TIME, high: PROCESSING_TIME } },
    states: {
      opening: asks(openSubscriber, 'receiving'),
      receiving: asks(
        () => (timeout === null ? receive() : receive(timeout)),
        { if: isTerminated, go: 'closing' },
        'looking',
      ),
      looking: { waits: { moment: [{ if: isStopRequested, go: 'closing' }, 'receiving'] } },
      closing: asks(closeSubscriber, {
        asks: () => ({ part: notifies, type: 'ended' }),
        go: 'over',
      }),
      over: {},
    },
    always: { stop: { learns: () => ({ hasToStop: true }) } },
  });
}

function isTerminated(_memory: Memory, { error }: Result): boolean {
  return error === 'ETERM';
}

function isStopRequested({ hasToStop }: Memory): boolean {
  return hasToStop;
}

/** The main thread, for variants in which the loop has its own thread. */
export function main(ends: 'by a flag' | 'with the context'): Part {
  const joining = { blocks: true, on: { ended: { asks: notifyHealth, go: 'over' } } } as const;
  return programPart<Record<never, never>, ControlMessage>({
    memory: {},
    begins: 'running',
    timers: {},
    states:
      ends === 'by a flag'
        ? {
            running: { on: { stop: 'joining' } },
            joining: { ...joining, asks: stopLoop },
            over: {},
          }
        : {
            running: { on: { stop: 'terminating' } },
            terminating: { blocks: true, asks: terminateContext, on: { terminated: 'joining' } },
            joining,
            over: {},
          },
  });
}

function terminateContext(): PartCall {
  return callSocket(NEWS, 'term');
}

function stopLoop(): PartCall {
  return { part: 'loop', type: 'stop' };
}

function notifyHealth(): PartCall {
  return { part: 'health', type: 'ended' };
}
