/**
 * Watches on namespaces that are created and removed, on keys that change type, and with a lagging
 * module.
 */
import { describe, expect, it } from 'vitest';
import { ms } from '../../../sim-core/base/time.ts';
import type { PartCall } from '../../../sim-core/kernel/parts/effects.ts';
import type { TraceEvent } from '../../../sim-core/kernel/events/event.ts';
import { when, type ScriptedFault } from '../../../sim-core/kernel/schedule/script.ts';
import { runTiny } from '../../../sim-core/testing/tiny.ts';
import { errorName, fluxClient, fluxInstance, invoke, start } from './flux/index.ts';
import * as kvs from './nodes/calls.ts';
import { kvsModules, type KvsOptions } from './index.ts';
import { timedProgram, type TimedCall } from '../../../sim-core/testing/timed.ts';
import type { Op } from './nodes/transaction.ts';
import { EMPTY_DIR, val, type TreeObj } from './nodes/treeobj.ts';
import type { WatchFlag } from './nodes/watch-messages.ts';
import { isIdle, saveChunk } from './nodes/watcher.ts';

describe('a watch in a namespace', () => {
  const first = commit('x', kvs.put('k', 'first'));
  const second = commit('x', kvs.put('k', 'second'));

  it('is rejected every time if the namespace does not exist', () => {
    const watchCalls = [after(0, watches('one', 'x')), after(5, watches('other', 'x'))];
    expect(listResponses(watchCalls)).toEqual(['one EOPNOTSUPP', 'other EOPNOTSUPP']);
  });

  it('waits for the namespace too, if it has WAITCREATE', () => {
    const hasty = watches('hasty', 'x');
    const waiting = watches('waiting', 'x', 'WAITCREATE');
    const writeCalls = [after(5, namespace('create')), after(6, first)];
    const before = [after(0, hasty), after(1, waiting)];
    expect(listResponses(before, writeCalls)).toEqual(['hasty EOPNOTSUPP', 'waiting first']);
    // As in flux-core, the module has already requested the root for `waiting`, and learns of the
    // namespace once it is created.
    const meanwhile = [after(0, waiting), after(1, hasty)];
    expect(listResponses(meanwhile, writeCalls)).toEqual(['hasty ENOENT', 'waiting first']);
  });

  it('ends with the namespace, and does not see a recreated one', () => {
    const setup = [after(0, namespace('create')), after(1, first), after(2, second)];
    const watchCalls = [
      after(5, watches('old', 'x')),
      after(25, watches('new', 'x', 'WAITCREATE')),
    ];
    const again = [after(20, namespace('remove')), after(30, namespace('create'))];
    const writeCalls = [...setup, ...again, after(31, first), after(32, second)];
    expect(listResponses(watchCalls, writeCalls)).toEqual([
      'old second',
      'old EOPNOTSUPP',
      'new first',
      'new second',
    ]);
  });
});

describe('a watched key', () => {
  const log = [after(0, commit('primary', kvs.append('k', 'a')))];
  const becomes = (dirent: TreeObj) => after(9, commit('primary', { key: 'k', flags: [], dirent }));

  it('may be a directory with READDIR', () => {
    const setup = [after(0, commit('primary', kvs.put('k.a', '1'))), becomes(EMPTY_DIR)];
    const watchCalls = [
      after(5, watches('value', 'primary')),
      after(5, watches('directory', 'primary', 'READDIR')),
    ];
    expect(listResponses(watchCalls, setup)).toEqual([
      'value EISDIR',
      'directory dir a',
      'directory dir ',
    ]);
  });

  it('ends an append watch with EINVAL when it is overwritten', () => {
    const watchCalls = [after(5, watches('log', 'primary', 'WATCH_APPEND'))];
    for (const dirent of [EMPTY_DIR, val('ab')]) {
      expect(listResponses(watchCalls, [...log, becomes(dirent)])).toEqual(['log a', 'log EINVAL']);
    }
  });

  it('is sent as unreadable references with WATCH_APPEND and another flag', () => {
    const more = after(9, commit('primary', kvs.append('k', 'b')));
    for (const flag of ['WATCH_FULL', 'WATCH_UNIQ'] as const) {
      const watchCalls = [after(5, watches('log', 'primary', 'WATCH_APPEND', flag))];
      expect(listResponses(watchCalls, [...log, more])).toEqual(['log a', 'log valref 0 1']);
    }
  });

  it('ends the watch if the connection breaks while a chunk is fetched', () => {
    const watchCalls = [after(5, watches('log', 'primary', 'WATCH_APPEND'))];
    const pieces = [...log, after(1, commit('primary', kvs.append('k', 'b')))];
    const loads = { kind: 'send', type: 'kvs.load', nth: 2 } as const;
    const breaks = when(loads, { type: 'reset', between: ['rank0', 'rank1'] });
    expect(listResponses(watchCalls, pieces, { script: [breaks] })).toEqual(['log ECONNRESET']);
  });

  it('stops waiting for a chunk whose request has failed', () => {
    const watcher = { lookups: [], loads: [{ matchtag: 1, rootseq: 1, answer: null }] };
    const failed = { ...watcher, ...saveChunk(watcher, { matchtag: 1, errnum: 113 }) };
    expect([isIdle(watcher), isIdle(failed)]).toEqual([false, true]);
    expect(failed.loads[0].answer).toEqual({ errnum: 113 });
  });
});

describe('a watch that starts while its module lags behind', () => {
  const ten = { low: ms(10), high: ms(10) };
  const more = { options: { contents: { k: 'old' }, watchBehind: ten } };
  const watchCalls = [after(0, watches('early', 'primary')), after(25, watches('late', 'primary'))];
  const changes = (op: Op) => [
    after(20, commit('primary', op)),
    after(21, commit('primary', kvs.put('k', 'new'))),
  ];

  it('starts with the latest version and skips the older ones', () => {
    const responses = listResponses(watchCalls, changes(kvs.put('k', 'newer')), more);
    expect(responses).toEqual(['early old', 'late new', 'early newer', 'early new']);
  });

  it('still ends, as in flux-core, if the key was missing in a skipped version', () => {
    const responses = listResponses(watchCalls, changes(kvs.unlink('k')), more);
    expect(responses).toEqual(['early old', 'late new', 'early ENOENT', 'late ENOENT']);
  });
});

it('rejects a watch request that is not streaming', () => {
  const payload = { key: 'k', flags: ['WATCH'], namespace: 'primary' };
  const once = invoke({ topic: 'kvs-watch.lookup', payload, operation: 'lookup', key: 'k' });
  const ends = run([after(0, once)], []).events.filter(({ kind }) => kind === 'end');
  expect(ends).toMatchObject([{ why: 'fail', data: { error: 'EPROTO' } }]);
});

function after(milliseconds: number, call: PartCall): TimedCall {
  return { at: ms(milliseconds), call };
}

function watches(future: string, namespace: string, ...flags: readonly WatchFlag[]): PartCall {
  const payload = { key: 'k', flags: ['WATCH', ...flags], namespace };
  return start(future, { topic: 'kvs-watch.lookup', flags: ['streaming'], payload });
}

function commit(namespace: string, ...ops: readonly Op[]): PartCall {
  const payload = { namespace, ops, flags: [] };
  return invoke({ topic: 'kvs.commit', payload, operation: 'commit', key: 'k' });
}

function namespace(operation: 'create' | 'remove'): PartCall {
  const payload = { namespace: 'x' };
  return invoke({ topic: `kvs.namespace-${operation}`, payload, operation, key: 'x' });
}

interface ExtraOptions {
  readonly script?: readonly ScriptedFault[];
  readonly options?: KvsOptions;
}

/** W watches at rank 1, and O makes changes at rank 0. */
function run(
  watchCalls: readonly TimedCall[],
  writeCalls: readonly TimedCall[],
  { script = [], options }: ExtraOptions = {},
) {
  const modules = (rank: number) => kvsModules(rank, { namespaces: ['x'], ...options });
  return runTiny({
    nodes: [
      ...fluxInstance({ size: 2, modules }),
      fluxClient('W', { rank: 1, program: timedProgram(watchCalls) }),
      fluxClient('O', { rank: 0, program: timedProgram(writeCalls) }),
    ],
    network: { links: 'ordered', rules: [] },
    script,
  });
}

/** Returns W's watch responses, each with the name of its watch. */
function listResponses(
  watchCalls: readonly TimedCall[],
  writeCalls: readonly TimedCall[] = [],
  more?: ExtraOptions,
) {
  return run(watchCalls, writeCalls, more).events.flatMap((event) => describeResponse(event));
}

function describeResponse({ kind, node, peerPart, type, data }: TraceEvent): string[] {
  if (kind !== 'call' || node !== 'W' || peerPart !== 'program' || type !== 'response') return [];
  const { future, errnum, payload } = data as unknown as {
    readonly future: string;
    readonly errnum: number;
    readonly payload: { readonly val?: TreeObj };
  };
  return [`${future} ${errnum === 0 ? formatValue(payload.val) : errorName(errnum)}`];
}

function formatValue(found: TreeObj | undefined): string {
  if (found?.type === 'val') return found.data;
  return `${found?.type} ${Object.keys(found?.data ?? {}).join(' ')}`;
}
