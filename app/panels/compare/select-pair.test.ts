/** Tests of the messages, lanes and frames of two compared runs. */
import { expect, it } from 'vitest';
import { findSend } from '../../../sim-core/trace/words/messages.ts';
import { getFigure } from '../../model/figure/figure.ts';
import { isCrowded } from '../../model/run/opening-step.ts';
import { findCounterpart, getRunPair } from '../../session/compare/pair.ts';
import { dropAt, sampleRun } from '../../testing/sample-run.ts';
import { describeDivergence, listNamedEvents } from './describe-divergence.ts';
import { getHalfSelection } from './select-pair.ts';
import { alignLanes } from './arrange-pair.ts';
import { getPairedFrames, planPairedPages } from '../../session/compare/paired-frames.ts';
import { findOpeningFrame } from '../../session/compare/opening-frame.ts';
import { openPairedFrame } from './open-paired-frame.ts';

const SPEC = { scenario: 'raft/leader-in-the-minority', variant: 'keeps-on', seed: 1 };
const run = sampleRun(SPEC);
const { window, near } = getFigure(run.trace);
const heartbeat = run.spans.messages.findLast(({ sent }) => {
  return run.trace.type(sent) === 'AppendEntries' && run.trace.at(sent) < window.until - 300_000;
});
const against = sampleRun({ ...SPEC, interventions: [dropAt(run.trace, heartbeat.sent)] });
const pair = getRunPair({ run, against }, { under: false });
const [upper, lower] = ['upper', 'lower'].map((half) => getHalfSelection(pair, half));

it('draws the message that the summary names, although the run alone folds it', () => {
  expect(describeDivergence(pair)).toMatch(/^The messages differ/);
  const [sent] = listNamedEvents(pair, 'upper').map((event) => findSend(run.trace, event));
  expect([near.has(sent), upper.near.has(sent)]).toEqual([false, true]);
});

it('draws in one run what the other draws at the same time', () => {
  const counterparts = [...lower.near].flatMap(
    (sent) => findCounterpart(pair, 'lower', sent) ?? [],
  );
  expect(counterparts).toContain(heartbeat.sent);
  expect([...upper.near, ...upper.faint]).toEqual(expect.arrayContaining(counterparts));
});

it('folds a lane that neither run uses', () => {
  const votes = compare('raft/forgotten-vote', 1, ['in-memory', 'on-the-disk']);
  expect(['upper', 'lower'].map((half) => getHalfSelection(votes, half).unused)).toEqual([
    [0],
    [0],
  ]);
  expect([upper.unused, lower.unused]).toEqual([[], []]);
});

it('gives runs with different nodes one order of lanes', () => {
  const servers = compare('rpc/one-at-a-time', 1, ['rep', 'ready-list']);
  const names = alignLanes(servers, 'lower').lanes.map(
    ({ lane }) => servers.lower.trace.nodes[lane].name,
  );
  expect(names).toEqual(['A', 'S', 'B', 'W1', 'W2']);
  expect(alignLanes(pair, 'lower')).toBeNull();
});

it('opens full diagrams on a step at which the runs differ', () => {
  const sessions = compare('raft/expired-session', 2426, ['own-clocks', 'a-new-session']);
  const { sentences } = getPairedFrames(sessions)[findOpeningFrame(sessions) - 1];
  expect(sentences.map(({ upper, lower }) => [upper?.number, lower?.number])).toEqual([
    [5, undefined],
  ]);
});

it('opens on a step if a run that fits a whole screen is too full for half of one', () => {
  const votes = compare('raft/forgotten-vote', 1, ['in-memory', 'on-the-disk']);
  expect([votes.upper, votes.lower].some((half) => isCrowded(half, false))).toBe(false);
  expect(findOpeningFrame(votes)).toBe(6);
});

it('prints each step on a page of its own, although the stepper joins some', () => {
  const long = compare(SPEC.scenario, 8933, ['steps-down', 'pre-vote']);
  const pages = planPairedPages(long);
  expect(pages.length).toBeGreaterThan(getPairedFrames(long).length);
  const told = pages.map(({ parts }) => parts.upper.steps).filter(({ length }) => length > 0);
  expect(told).toEqual(getFigure(long.upper.trace).steps.map((step) => [step]));
});

it('draws the message of one run’s step in flight in the other run too', () => {
  const reads = compare('kvs/stale-follower', 6725, ['pinned-root', 'wait-version']);
  const { trace } = openPairedFrame(reads, getPairedFrames(reads)[2], 1000).lower.frame;
  expect([...getFigure(trace).frame.inFlight].map((sent) => trace.event(sent).peer)).toContain('B');
});

it('does not open on a frame in which both runs send the same messages', () => {
  const pools = compare('queries/connections-run-out', 7196, ['one-more', 'its-own']);
  const { until } = getPairedFrames(pools)[findOpeningFrame(pools) - 1];
  expect(until).toBeGreaterThan(1_000_000);
});

function compare(scenario, seed, variants) {
  const [run, against] = variants.map((variant) => sampleRun({ scenario, variant, seed }));
  return getRunPair({ run, against }, { under: false });
}
