/** The classics about replication under a user's faults: their recovery rules and their claims. */
import { expect, it } from 'vitest';
import { ms } from '../../sim-core/base/time.ts';
import { crash, heal, isolate, restart } from '../../sim-core/network/faults.ts';
import { run } from '../../sim-core/run/run.ts';
import { parseLink } from '../../sim-core/spec/schema.ts';
import { scenario as broadcast } from './lessons/causal-broadcast/scenario.ts';
import { scenario as chain } from './lessons/chain-replication/scenario.ts';
import { scenario as stores } from './lessons/consistency-models/scenario.ts';
import { scenario as crdts } from './lessons/crdts/scenario.ts';
import { scenario as gossip } from './lessons/gossip/scenario.ts';
import { scenario as backup } from './lessons/primary-backup/scenario.ts';
import { scenario as snapshot } from './lessons/snapshot/scenario.ts';

const at = (time, fault) => ({ do: 'fault', at: ms(time), fault });
const stop = (node, time) => [at(time, crash(node))];
const reboot = (node, time) => [at(time, crash(node)), at(time + 5, restart(node))];
const drop = (from, to, type) => [{ do: 'drop', from, to, type, n: 0, copy: 0 }];
const duplicate = (from, to, type) => [{ do: 'duplicate', from, to, type, n: 0, copy: 0 }];

function listViolated(scenario, change) {
  const { id, fix, seed } = scenario.lesson;
  const spec = { scenario: id, variant: fix.variant, seed, parameters: {}, interventions: [] };
  const { verdicts, notApplied } = run(scenario, { ...spec, ...change });
  expect(notApplied).toEqual([]);
  return verdicts.filter(({ outcome }) => outcome !== 'holds').map(({ claim }) => claim);
}

it.each([
  [
    'the carts converge after a partition',
    crdts,
    '#/classics/crdts?variant=or-set&x=2.i65WSixRsjIytzDTUUrJV7JSSksszSlR0oHSVtVKJZUFqUDxgsSi' +
      'ksySzPw8oFx5Yk4OSCovPwUslZGflwoUhqrMLM7PSSxJVaqtrdWBGG9KhPkZqYk5QC2xAA&seed=1',
  ],
  [
    'CRAQ stays linearizable after a second crash',
    chain,
    '#/classics/chain-replication?variant=craq&x=2.i65WSixRsjIyMzO21FFKyVeyUkpLLM0pUdKB0lbVSn' +
      'n5KalA8WBDoGBJZQGInVyUWJyhVFurA9FuTqL2otTiksSiEqABsQA&seed=10',
  ],
])('%s', (_, scenario, link) => {
  expect(listViolated(scenario, parseLink(link).value.spec)).toEqual([]);
});

it.each([
  ['a chain removes a server that stays down', chain, stop('S1', 20)],
  ['a chain recovers lost replies', chain, [at(9, isolate('writer')), at(150, heal())]],
  ['a chain recovers a lost report of a crash', chain, [at(5, isolate('master')), at(150, heal())]],
  ['a finished writer does not write again', chain, reboot('writer', 500)],
  ['a finished reader’s reads have returned', chain, stop('reader', 500)],
  ['a backup replaces the second primary', backup, stop('S2', 130)],
  ['a primary that reboots empty does not serve', backup, reboot('S2', 130)],
  ['a primary gets a new backup', backup, stop('S3', 130)],
  ['a lost transfer is repeated', backup, [...drop('S2', 'S3', 'transfer'), ...stop('S2', 900)]],
  ['a client that missed a view gets another', backup, drop('views', 'C1', 'view')],
  ['a cart survives a restart', crdts, reboot('laptop', 100)],
  [
    'gossip outlasts a long partition',
    gossip,
    // The lesson's own heal ends every partition, so the test renews its partition.
    [...Array.from({ length: 66 }, (_, time) => at(time, isolate('R4'))), at(300, heal())],
  ],
  ['a tombstone survives a crash', gossip, stop('R2', 200)],
  ['a sequencer numbers a post once', broadcast, duplicate('Alice', 'sequencer', 'submit')],
  ['a delivery outlives its screen', broadcast, reboot('Carol', 200)],
  ['a finished process stays finished', stores, stop('P1', 900)],
  ['a completed snapshot stays complete', snapshot, reboot('B2', 200)],
])('%s', (_, scenario, interventions) => {
  expect(listViolated(scenario, { interventions })).toEqual([]);
});

it('causal order implies FIFO order', () => {
  const violated = listViolated(broadcast, { variant: 'sequencer-without-fifo-links', seed: 3 });
  expect(violated).toEqual(['fifo-q1-before-q2', 'causal-q1-before-its-answer']);
});

it('causal broadcast delivers a duplicate once', () => {
  const interventions = duplicate('Alice', 'Bob', 'post');
  expect(listViolated(broadcast, { variant: 'causal', seed: 5, interventions })).toEqual([]);
});

it('a missing post does not break total order', () => {
  const interventions = drop('sequencer', 'Carol', 'post');
  expect(listViolated(broadcast, { interventions })).toEqual(['every-post-is-delivered']);
});

it('a session ends with its replica', () => {
  const interventions = reboot('P2', 500);
  expect(listViolated(stores, { variant: 'causal', seed: 7, interventions })).toEqual([]);
});

it('x counts as back if a replica restarts without its tombstone', () => {
  const interventions = [at(200, crash('R2')), at(205, restart('R2', 'empty'))];
  expect(listViolated(gossip, { interventions })).toEqual(['a-deleted-entry-stays-deleted']);
});
