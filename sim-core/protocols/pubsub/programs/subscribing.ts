/**
 * Subscriber program. It receives messages indefinitely, and may first have to register with the
 * publisher.
 *
 *   starting --> opening --> reporting --> awaiting --> receiving <-> working
 *
 * With `when greeted`, it starts in `receiving` and registers after the first hello.
 */
import type { Micros } from '../../../base/time.ts';
import type { Part } from '../../../kernel/part.ts';
import { asks, programPart, waits, type Path } from '../../program/index.ts';
import { recvFrom, sendTo, type Received, type SentInput } from '../../zeromq/index.ts';
import { openSubscriber, receive } from '../calls.ts';
import type { Result } from '../messages.ts';
import { HELLO, READY } from './publishing.ts';

export interface Subscribing {
  /** The point at which the subscriber registers with the publisher by sending a request. */
  readonly reports: 'never' | 'at once' | 'when greeted';
  /** The program starts within this time. 0 means immediately. */
  readonly start: Micros;
  /** Processing time per number. With 0, the next receive follows immediately. */
  readonly work: Micros;
}

type Memory = { readonly hasReported: boolean };
type Input = Result | Received | SentInput;

export function subscribing({ reports, start, work }: Subscribing): Part {
  const greeted: readonly Path<Memory, Result>[] =
    reports === 'when greeted' ? [{ if: isFirstHello, go: 'reporting' }] : [];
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
              asks: () => sendTo(READY, { as: 'ready', body: '' }),
              on: { sent: { learns: () => ({ hasReported: true }), go: 'awaiting' } },
            },
            awaiting: { asks: () => recvFrom(READY), on: { received: 'receiving' } },
          }),
      receiving: asks(() => receive(), ...greeted, work === 0 ? 'receiving' : 'working'),
      working: waits('work', 'receiving'),
    },
  });
}

function isFirstHello({ hasReported }: Memory, { topic }: Result): boolean {
  return topic === HELLO && !hasReported;
}
