/**
 * Startup states of a proxy, up to `sleeping`, and the exit transitions that all states share. See
 * the diagram in `proxy.machine.ts`.
 */
import { begin, call, close, open, setTimer, update, when } from '../../kernel/chart.ts';
import * as answering from './answering.ts';
import { newCall, operationOf } from './calling.ts';
import { raised, type Raised } from './errors.ts';
import * as joining from './joining.ts';
import type { Proxy } from './proxy.ts';
import { enterRedis } from './redis-entries.ts';
import * as rejoining from './rejoining.ts';
import * as sockets from './sockets.ts';

export const raise = (what: Raised) => ({
  target: 'raising',
  actions: update(answering.raises(what)),
});
export const endWith = (how: () => Partial<Proxy>) => ({ target: 'leaving', actions: update(how) });

interface Constructing {
  readonly type: 'Proxy';
  readonly from: string;
}

const constructed = (proxy: Proxy, { from }: Constructing): Partial<Proxy> => ({
  call: newCall('Proxy', from, { waits: !joining.isKnown(proxy) }),
});

/** SIGTERM while a Redis reply is outstanding. The entry is removed once that reply arrives. */
export const interrupts = {
  SIGTERM: { target: 'interrupted', actions: update(answering.terminated) },
};

export const starting = {
  made: { on: { Proxy: { target: 'binding', actions: update(constructed) } } },
  binding: {
    entry: [open(sockets.bindUnicast), open(sockets.bindBroadcast)],
    always: [
      { guard: when(joining.isKnown), target: 'connecting', actions: update(joining.knowAll) },
      { target: 'registering', actions: begin(operationOf) },
    ],
  },
  registering: {
    entry: call(enterRedis),
    on: {
      ...interrupts,
      result: [
        { guard: when(joining.failsAtOnce), ...raise({ error: 'ConnectionError' }) },
        { guard: when(joining.isError), target: 'retrying', actions: update(joining.countTry) },
        { guard: when(joining.expectsNone), ...raise(raised('PeersMissError')) },
        { target: 'counting', actions: update(joining.firstType) },
      ],
    },
  },
  /** Redis may still come up. */
  retrying: {
    after: {
      pause: [
        { guard: when(joining.hasNoTryLeft), ...endWith(answering.dontRestart) },
        { target: 'registering' },
      ],
    },
  },
  counting: {
    entry: call(joining.countPeers),
    on: {
      ...interrupts,
      result: [
        { guard: when(joining.areEnough), target: 'naming' },
        { target: 'resting', actions: update(joining.countTry) },
      ],
    },
  },
  resting: {
    after: {
      pause: [
        {
          guard: when(joining.hasNoTryLeft),
          ...raise(raised('InformationUncompletedError')),
        },
        { target: 'counting' },
      ],
    },
  },
  naming: {
    entry: call(joining.nameThem),
    on: {
      ...interrupts,
      result: [
        { guard: when(joining.areNone), ...raise(raised('InformationUncompletedError')) },
        { target: 'listing', actions: update(joining.listThem) },
      ],
    },
  },
  listing: {
    always: [
      {
        guard: when(rejoining.isToAge),
        target: 'locating',
        actions: [update(joining.firstType), setTimer(rejoining.lifetime)],
      },
      {
        guard: when(joining.hasAllTypes),
        target: 'locating',
        actions: update(joining.firstType),
      },
      { target: 'counting' },
    ],
  },
  locating: {
    entry: call(joining.askWhere),
    on: {
      ...interrupts,
      result: [
        { guard: when(joining.isGone), ...raise(raised('InformationUncompletedError')) },
        {
          guard: when(joining.isLastType),
          target: 'connecting',
          actions: update(joining.noteWhere),
        },
        { target: 'locating', reenter: true, actions: update(joining.noteWhere) },
      ],
    },
  },
  sleeping: { after: { sleep: 'answering' } },
};

/** Connects and disconnects peers, at startup and whenever peers have joined or left. */
export const connecting = {
  always: [
    {
      guard: when(sockets.hasToClose),
      actions: [close(sockets.closeNext), call(sockets.publishNoMore), update(sockets.closed)],
    },
    {
      guard: when(sockets.hasToOpen),
      actions: [open(sockets.openNext), call(sockets.publishToNext), update(sockets.opened)],
    },
    { guard: when(joining.isStarting), target: 'sleeping' },
    { target: 'next' },
  ],
};
