/** Training worker. It repeatedly works and sends an update, without being asked. */
import type { Range } from '../../../../sim-core/base/random/integers.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import type { PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Part } from '../../../../sim-core/kernel/parts/part.ts';
import { asks, programPart } from '../../../shared/program/index.ts';
import { isend, makeProxy, type Result } from '../nodes/calls.ts';

export interface TrainingOptions {
  readonly master: NodeId;
  /** Number of updates to send, and the time spent on each. */
  readonly updates: number;
  readonly work: Range;
}

type Memory = { readonly sent: number };

export function training({ master: destination, updates, work }: TrainingOptions): Part {
  const update = ({ sent }: Memory): PartCall =>
    isend({ tag: 'update', destination, payload: sent + 1, session_type: 'notification' });
  const workOperation = ({ sent }: Memory) => ({
    operation: 'work',
    key: `step ${sent + 1}`,
    args: {},
  });
  return programPart<Memory, Result>({
    memory: { sent: 0 },
    begins: 'joining',
    timers: { work },
    states: {
      joining: asks(makeProxy, { begins: workOperation, go: 'training' }),
      training: { waits: { work: { ends: () => ({ outcome: 'ok' }), go: 'sending' } } },
      sending: asks<Memory, Result>(
        update,
        { if: ({ sent }) => sent + 1 === updates, go: 'done' },
        { learns: ({ sent }) => ({ sent: sent + 1 }), begins: workOperation, go: 'training' },
      ),
      done: {},
    },
  });
}
