/**
 * Startup states of a proxy, up to `sleeping`, and the exit transitions that all states share. See
 * the diagram in `proxy.machine.ts`.
 */
import {
  begin,
  call,
  close,
  open,
  setTimer,
  update,
  when,
} from '../../../../sim-core/kernel/parts/machine.ts';
import * as answering from './results.ts';
import { newCall, toOperation } from './calling.ts';
import { maroException, type PythonException } from './errors.ts';
import * as joining from './joining.ts';
import type { Proxy } from './proxy.ts';
import { registerInRedis } from './redis-entries.ts';
import * as rejoining from './rejoining.ts';
import * as sockets from './sockets.ts';

export const raise = (exception: PythonException) => ({
  target: 'raising',
  actions: update(answering.setException(exception)),
});
export const endWith = (setExitCode: () => Partial<Proxy>) => ({
  target: 'leaving',
  actions: update(setExitCode),
});

interface ConstructorCall {
  readonly type: 'Proxy';
  readonly from: string;
}

const beginConstructor = (proxy: Proxy, { from }: ConstructorCall): Partial<Proxy> => ({
  call: newCall('Proxy', from, { waits: !joining.hasKnownPeers(proxy) }),
});

/**
 * Handles SIGTERM while a Redis reply is outstanding. The proxy removes its Redis entry once that
 * reply arrives.
 */
export const interrupts = {
  SIGTERM: { target: 'interrupted', actions: update(answering.exitOnSignal) },
};

export const starting = {
  made: { on: { Proxy: { target: 'binding', actions: update(beginConstructor) } } },
  binding: {
    entry: [open(sockets.bindUnicast), open(sockets.bindBroadcast)],
    always: [
      {
        guard: when(joining.hasKnownPeers),
        target: 'connecting',
        actions: update(joining.listKnownPeers),
      },
      { target: 'registering', actions: begin(toOperation) },
    ],
  },
  registering: {
    entry: call(registerInRedis),
    on: {
      ...interrupts,
      result: [
        { guard: when(joining.failsWithoutRetry), ...raise({ error: 'ConnectionError' }) },
        { guard: when(joining.isError), target: 'retrying', actions: update(joining.countTry) },
        { guard: when(joining.expectsNone), ...raise(maroException('PeersMissError')) },
        { target: 'counting', actions: update(joining.resetTypeIndex) },
      ],
    },
  },
  /** Redis is unreachable, so the proxy pauses and tries to register again. */
  retrying: {
    after: {
      pause: [
        { guard: when(joining.hasNoTryLeft), ...endWith(answering.exitWithoutRestart) },
        { target: 'registering' },
      ],
    },
  },
  counting: {
    entry: call(joining.countPeers),
    on: {
      ...interrupts,
      result: [
        { guard: when(joining.hasEnoughPeers), target: 'naming' },
        { target: 'resting', actions: update(joining.countTry) },
      ],
    },
  },
  resting: {
    after: {
      pause: [
        {
          guard: when(joining.hasNoTryLeft),
          ...raise(maroException('InformationUncompletedError')),
        },
        { target: 'counting' },
      ],
    },
  },
  naming: {
    entry: call(joining.requestNames),
    on: {
      ...interrupts,
      result: [
        { guard: when(joining.hasNoNames), ...raise(maroException('InformationUncompletedError')) },
        { target: 'listing', actions: update(joining.listPeers) },
      ],
    },
  },
  listing: {
    always: [
      {
        guard: when(rejoining.shouldExpireList),
        target: 'locating',
        actions: [update(joining.resetTypeIndex), setTimer(rejoining.lifetime)],
      },
      {
        guard: when(joining.hasAllTypes),
        target: 'locating',
        actions: update(joining.resetTypeIndex),
      },
      { target: 'counting' },
    ],
  },
  locating: {
    entry: call(joining.requestAddresses),
    on: {
      ...interrupts,
      result: [
        {
          guard: when(joining.hasPeerLeft),
          ...raise(maroException('InformationUncompletedError')),
        },
        {
          guard: when(joining.isLastType),
          target: 'connecting',
          actions: update(joining.storeAddresses),
        },
        { target: 'locating', reenter: true, actions: update(joining.storeAddresses) },
      ],
    },
  },
  sleeping: { after: { sleep: 'answering' } },
};

/** Connects and disconnects peers, at startup and whenever peers have joined or left. */
export const connecting = {
  always: [
    {
      guard: when(sockets.hasPeerToClose),
      actions: [close(sockets.closeNext), call(sockets.stopPublishing), update(sockets.markClosed)],
    },
    {
      guard: when(sockets.hasPeerToOpen),
      actions: [open(sockets.openNext), call(sockets.publishToNext), update(sockets.markOpened)],
    },
    { guard: when(joining.isStarting), target: 'sleeping' },
    { target: 'next' },
  ],
};
