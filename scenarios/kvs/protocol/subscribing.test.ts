/**
 * Tests of a restarted broker (rank), which receives only the versions published after it
 * subscribes.
 */
import { expect, it } from 'vitest';
import { ms, type Micros } from '../../../sim-core/base/time.ts';
import { at } from '../../../sim-core/kernel/schedule/script.ts';
import { crash, restart } from '../../../sim-core/network/faults.ts';
import { timedProgram } from '../../../sim-core/testing/timed.ts';
import { runTiny } from '../../../sim-core/testing/tiny.ts';
import { fluxClient, fluxInstance } from './flux/index.ts';
import * as kvs from './nodes/calls.ts';
import { kvsModules } from './index.ts';
import type { Setroot } from './nodes/messages.ts';
import { adopt, newRoot, type Kvs } from './nodes/rules.ts';

/** Returns the versions that a client of rank 1 reads if another client commits at these times. */
function readVersions(...commits: readonly Micros[]): unknown[] {
  const reads = [ms(20), ms(30), ms(50)].map((at) => ({ at, call: kvs.getVersion() }));
  const writes = commits.map((at) => ({ at, call: kvs.commit([kvs.put('k', `${at}`)]) }));
  const { events } = runTiny({
    nodes: [
      ...fluxInstance({ size: 2, modules: (rank) => kvsModules(rank) }),
      fluxClient('A', { rank: 0, program: timedProgram(writes) }),
      fluxClient('B', { rank: 1, program: timedProgram(reads) }),
    ],
    network: { links: 'ordered', rules: [] },
    script: [at(ms(1), crash('rank1')), at(ms(2), restart('rank1'))],
  });
  const ends = events.filter(({ kind, node }) => kind === 'end' && node === 'B');
  return ends.map(({ data }) => (data as { readonly value: unknown }).value);
}

it('receives the versions published after it subscribes', () => {
  expect(readVersions(ms(25), ms(40))).toEqual([0, 1, 2]);
});

it('misses a version published between the getroot response and the subscription', () => {
  const between = ms(20) + 50;
  expect(readVersions(between)).toEqual([0, 0, 0]);
  expect(readVersions(between, ms(40))).toEqual([0, 0, 2]);
});

it('never goes back to an older version', () => {
  const version = { rootseq: 5, rootref: 'hash64-5' };
  const rank = { namespaces: { primary: newRoot(version) } } as unknown as Kvs;
  const setroot = { namespace: 'primary', rootref: 'hash64-x' };
  expect(adopt(rank, { ...setroot, rootseq: 4 } as Setroot)).toEqual({});
  const newer = adopt(rank, { ...setroot, rootseq: 6 } as Setroot);
  expect(newer.namespaces?.['primary']).toMatchObject({ rootseq: 6, rootref: 'hash64-x' });
});
