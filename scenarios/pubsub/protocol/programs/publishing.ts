/**
 * Publisher program. It publishes the numbers 1, 2, 3 ... as soon as it believes that its
 * subscribers are connected. The variants differ in how it decides that (ZeroMQ guide, chapter 2,
 * "Getting the Message Out" and "Node Coordination").
 *
 *   sleep           sleeping ----------> publishing <-> pausing
 *   requests        awaiting <-> welcoming --all--> publishing ...
 *   hello           greeting --> awaiting <-> welcoming --all--> publishing ...
 *                      ^____________| no request for a while
 *   subscriptions   counting --all--> publishing ...
 *
 * The guide's hello assumes that no connection breaks. Here a broken connection, which a socket
 * monitor reports, starts a new round of hellos. Only the replies to the current round count.
 */
import { ms, type Micros } from '../../../../sim-core/base/time.ts';
import type { PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Part } from '../../../../sim-core/kernel/parts/part.ts';
import { asks, programPart, waits, type ProgramState } from '../../../shared/program/index.ts';
import { recvFrom, sendTo, type Received, type SentInput } from '../../../shared/zeromq/index.ts';
import { nextSubscription, openPublisher, publish } from '../nodes/calls.ts';
import type { LinkDown, Result } from '../nodes/messages.ts';

export type Handshake =
  /** Sleeps for this many microseconds, and assumes that the subscribers are connected. */
  | { readonly by: 'sleep'; readonly sleep: Micros }
  /** Waits for a request from every subscriber, sent when it has connected. */
  | { readonly by: 'requests' }
  /** Publishes `hello` until every subscriber has responded with a request. */
  | { readonly by: 'hello' }
  /** Reads the subscriptions from an XPUB socket. */
  | { readonly by: 'subscriptions' };

export interface Publishing {
  readonly handshake: Handshake;
  /** Number of subscribers to wait for. */
  readonly subscribers: number;
  /** The program starts within this time. 0 means immediately. */
  readonly start: Micros;
  /** Number of messages, and the pause between them. */
  readonly news: number;
  readonly gap: Micros;
}

type Memory = {
  /** Number of subscribers that have registered, and number of messages published. */
  readonly there: number;
  readonly said: number;
  /** The round of hellos, from the second round on. */
  readonly round?: number;
};

type Input = Result | Received | SentInput | LinkDown;
type States = Readonly<Record<string, ProgramState<Memory, Input>>>;

/** The topics. */
export const NEWS = 'news';
export const HELLO = 'hello';

/** The second socket, which receives the subscribers' requests. */
export const READY = 'ready';

/** Time to wait for requests before publishing hello again. */
const HELLO_INTERVAL = ms(20);

export function publishing({ handshake, subscribers, start, news, gap }: Publishing): Part {
  const isLastSubscriber = ({ there }: Memory) => there + 1 === subscribers;
  const isLast = ({ said }: Memory) => said + 1 === news;
  return programPart<Memory, Input>({
    memory: { there: 0, said: 0 },
    begins: start === 0 ? 'opening' : 'starting',
    timers: {
      start: { low: 0, high: start },
      gap: { low: gap, high: gap },
      ...(handshake.by === 'sleep'
        ? { sleep: { low: handshake.sleep, high: handshake.sleep } }
        : {}),
    },
    states: {
      starting: waits('start', 'opening'),
      opening: asks(openPublisher, FIRST_STATE[handshake.by]),
      ...createHandshakeStates(handshake, isLastSubscriber),
      publishing: asks(
        publishNext,
        { if: isLast, learns: countPublished, go: 'over' },
        { learns: countPublished, go: gap === 0 ? 'publishing' : 'pausing' },
      ),
      pausing: waits('gap', 'publishing'),
      over: {},
    },
  });
}

function countPublished({ said }: Memory): Partial<Memory> {
  return { said: said + 1 };
}

function publishNext({ said }: Memory): PartCall {
  return publish(NEWS, said + 1);
}

// The first state of each handshake.

const FIRST_STATE: Readonly<Record<Handshake['by'], string>> = {
  sleep: 'sleeping',
  requests: 'awaiting',
  hello: 'greeting',
  subscriptions: 'counting',
};

function createHandshakeStates(
  { by }: Handshake,
  isLastSubscriber: (memory: Memory) => boolean,
): States {
  const last = { if: isLastSubscriber, go: 'publishing' };
  const countSubscriber = ({ there }: Memory) => ({ there: there + 1 });
  const welcoming: States[string] = {
    asks: () => sendTo(READY, { as: 'welcome', body: '' }),
    on: { sent: [last, { learns: countSubscriber, go: 'awaiting' }] },
  };
  switch (by) {
    case 'sleep':
      return { sleeping: waits('sleep', 'publishing') };
    case 'requests':
      return {
        awaiting: { asks: () => recvFrom(READY), on: { received: 'welcoming' } },
        welcoming,
      };
    case 'hello':
      return {
        greeting: asks((memory: Memory) => publish(HELLO, nameRound(memory)), 'awaiting'),
        awaiting: {
          asks: () => recvFrom(READY, { timeout: HELLO_INTERVAL }),
          on: {
            received: [
              { if: isTimedOut, go: 'greeting' },
              { if: isStale, go: 'dismissing' },
              'welcoming',
            ],
            'link.down': { learns: startRound },
          },
        },
        dismissing: { ...welcoming, on: { sent: 'awaiting' } },
        welcoming,
      };
    case 'subscriptions':
      return {
        counting: asks(nextSubscription, last, { learns: countSubscriber, go: 'counting' }),
      };
  }
}

function startRound({ round = 1 }: Memory): Partial<Memory> {
  return { there: 0, round: round + 1 };
}

function nameRound({ round }: Memory): string {
  return round === undefined ? '' : `${HELLO} ${round}`;
}

function isStale(memory: Memory, { body }: Received): boolean {
  return body !== nameRound(memory);
}

function isTimedOut(_memory: Memory, { error }: Received): boolean {
  return error === 'EAGAIN';
}
