/**
 * Tests the order of a daemon's persist and reply effects, eviction, and recovery after a crash.
 */
import { describe, expect, it } from 'vitest';
import type { Json } from '../../../../sim-core/base/json.ts';
import {
  readState,
  standardStepper,
  type MachineState,
  type Input,
} from '../../../../sim-core/kernel/parts/stepper.ts';
import type { StorageOptions } from './durability.ts';
import { serverMachine } from './server.machine.ts';

const stepper = standardStepper();

const put = { type: 'put', alias: 'car', content: 'roadster', request: 'A#1' };
const get = { type: 'get', alias: 'car', request: 'A#2' };

describe('a daemon', () => {
  it.each<[string, StorageOptions, readonly string[], readonly string[]]>([
    [
      'persists on every call by default',
      {},
      ['fact', 'persist', 'reply'],
      ['fact', 'persist', 'reply'],
    ],
    [
      'with --sync persists, then replies',
      { disk: 'sync' },
      ['fact', 'persist', 'reply'],
      ['fact', 'reply'],
    ],
    [
      'with a write cache replies, then persists',
      { disk: 'write cache' },
      ['fact', 'reply', 'persist'],
      ['fact', 'reply'],
    ],
    [
      'without persistence only replies',
      { disk: 'transient' },
      ['fact', 'reply'],
      ['fact', 'reply'],
    ],
  ])('%s', (_, storage, writeEffects, readEffects) => {
    const daemon = startDaemon(storage);
    expect(daemon.does(put)).toEqual(writeEffects);
    expect(daemon.does(get)).toEqual(readEffects);
  });

  it('starts with its initial contents, and restarts with the contents of its disk', () => {
    const disk = { entries: { car: { content: 'sedan', version: 4 } }, versions: { car: 4 } };
    expect(startDaemon({}).entries()).toEqual({ bike: { content: 'tandem', version: 1 } });
    expect(startDaemon({}, {}).entries()).toEqual({ bike: { content: 'tandem', version: 1 } });
    expect(startDaemon({}, disk).entries()).toEqual(disk.entries);
  });
});

describe('a daemon with little memory', () => {
  // `bike` with its tandem needs 10 bytes, and `car` with its roadster needs 11.
  const getBike = { ...get, alias: 'bike' };
  const ok = { error: null, content: null };

  it('accepts every write and reloads evicted entries from disk', () => {
    const daemon = startDaemon({ room: 20 });
    expect(daemon.answers(getBike)).toEqual({ error: null, content: 'tandem' });
    expect(daemon.answers(put)).toEqual(ok);
    expect(daemon.resident()).toEqual(['car']);
    expect(daemon.answers(getBike)).toEqual({ error: null, content: 'tandem' });
    expect(daemon.resident()).toEqual(['bike']);
  });

  it('evicts the least recently used entry, and only when memory is full', () => {
    const daemon = startDaemon({ room: 21 });
    daemon.answers(put);
    daemon.answers(getBike);
    expect(daemon.resident()).toEqual(['car', 'bike']);
    daemon.answers({ ...put, alias: 'van', content: 'transit' });
    expect(daemon.resident()).toEqual(['bike', 'van']);
  });

  it('rejects only an entry that is larger than its whole memory', () => {
    const daemon = startDaemon({ room: 10 });
    expect(daemon.answers(put)).toEqual({ error: 'no_memory', content: null });
    expect(daemon.answers(get)).toEqual({ error: 'alias_not_found', content: null });
    expect(daemon.answers({ ...put, content: 'minivan' })).toEqual(ok);
  });

  it('loses evicted entries without persistence', () => {
    const daemon = startDaemon({ room: 20, disk: 'transient' });
    daemon.answers(getBike);
    expect(daemon.answers(put)).toEqual(ok);
    expect(daemon.answers(getBike)).toEqual({ error: 'alias_not_found', content: null });
    expect(daemon.answers(get)).toEqual({ error: null, content: 'roadster' });
  });
});

/** Starts a daemon that holds a tandem, or the restored contents of its disk. */
function startDaemon(
  storage: StorageOptions,
  restored: Readonly<Record<string, Json>> | null = null,
) {
  const machine = serverMachine({ bike: 'tandem' }, storage);
  const self = { node: 'server', part: 'store' };
  let { state } = stepper.start(machine, { self, peers: [], restored, key: '', opened: {} });
  const context = (at: MachineState) => readState(at).context;
  const take = (input: Input) => {
    const stepped = stepper.step(machine, state, input);
    ({ state } = stepped);
    return stepped.effects;
  };
  return {
    does: (input: Input) => take(input).map(({ type }) => type),
    answers(input: Input) {
      take(input);
      return context(state)['answer'];
    },
    entries: () => context(state)['entries'],
    resident: () => context(state)['resident'],
  };
}
