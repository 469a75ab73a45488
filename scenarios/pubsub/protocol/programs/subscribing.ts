/**
 * Subscriber program. It receives messages indefinitely, and may first have to register with the
 * publisher.
 *
 *   starting --> opening --> reporting --> awaiting --> receiving <-> working
 *
 * With `when greeted`, it starts in `receiving` and registers once in each round of hellos. If the
 * connection breaks, a REQ socket would wait forever, so the program reopens its sockets.
 */
import type { Micros } from '../../../../sim-core/base/time.ts';
import type { Part } from '../../../../sim-core/kernel/parts/part.ts';
import { asks, programPart, waits, type Path } from '../../../shared/program/index.ts';
import { recvFrom, sendTo, type Received, type SentInput } from '../../../shared/zeromq/index.ts';
import { closeSubscriber, openSubscriber, receive } from '../nodes/calls.ts';
import type { LinkDown, Result } from '../nodes/messages.ts';
import { HELLO, READY } from './publishing.ts';

export interface Subscribing {
  /** The point at which the subscriber registers with the publisher by sending a request. */
  readonly reports: 'never' | 'at once' | 'when greeted';
  /** The program starts within this time. 0 means immediately. */
  readonly start: Micros;
  /** Processing time per number. With 0, the next receive follows immediately. */
  readonly work: Micros;
}

type Memory = {
  readonly hasReported: boolean;
  /** The name of the last round of hellos that the subscriber answered. */
  readonly round?: string;
};
type Input = Result | Received | SentInput | LinkDown;

export function subscribing({ reports, start, work }: Subscribing): Part {
  const isGreeted = reports === 'when greeted';
  const greeted: readonly Path<Memory, Result>[] = isGreeted
    ? [{ if: isNewHello, learns: saveRound, go: 'reporting' }]
    : [];
  const reopens = isGreeted ? { 'link.down': { learns: forgetReport, go: 'closing' } } : {};
  return programPart<Memory, Input>({
    memory: { hasReported: false },
    begins: start === 0 ? 'opening' : 'starting',
    timers: { start: { low: 0, high: start }, work: { low: work, high: work } },
    states: {
      starting: waits('start', 'opening'),
      opening: asks(openSubscriber, reports === 'at once' ? 'reporting' : 'receiving'),
      ...(reports === 'never'
        ? {}
        : {
            reporting: {
              asks: ({ round = '' }) => sendTo(READY, { as: 'ready', body: round }),
              on: { sent: { learns: () => ({ hasReported: true }), go: 'awaiting' } },
            },
            awaiting: { asks: () => recvFrom(READY), on: { received: 'receiving', ...reopens } },
          }),
      ...(isGreeted ? { closing: asks(closeSubscriber, 'opening') } : {}),
      receiving: asks(() => receive(), ...greeted, work === 0 ? 'receiving' : 'working'),
      working: waits('work', 'receiving'),
    },
    always: isGreeted ? { 'link.down': { learns: forgetReport } } : {},
  });
}

function isNewHello({ hasReported, round }: Memory, { topic, value }: Result): boolean {
  return topic === HELLO && (!hasReported || value !== round);
}

function saveRound(_memory: Memory, { value }: Result): Partial<Memory> {
  return { round: String(value) };
}

function forgetReport(): Partial<Memory> {
  return { hasReported: false };
}
