/** Initial view state, from a link and from the previous run. */
import { expect, it } from 'vitest';
import { findStoryView } from '../model/run/story-view.ts';
import { currentEvent, START } from './player.ts';
import { buildLink } from './build-link.ts';
import { dropAt, sampleRun, SAMPLE } from '../testing/sample-run.ts';
import {
  arriveAfterIntervention,
  arriveByLink,
  arriveAfterChange,
  findMatchingEvent,
} from './arrive.ts';

const run = sampleRun();
const { trace, spans } = run;

it('plays from the start of the figure, or shows its end with reduced motion', () => {
  const from = Math.floor(findStoryView(run, 'story')!.from);
  expect(from).toBeLessThan(trace.at(run.spans.messages[0]!.sent));
  expect(arriveByLink(run, {}, false).player).toMatchObject({ at: from, playing: true });
  expect(arriveByLink(run, {}, true).player).toMatchObject({ at: trace.ends, playing: false });
});

it('restores the view that a link was made from', () => {
  const state = {
    ...START,
    at: trace.at(20),
    stepped: 20,
    selected: 20,
    cone: true,
    view: { from: 10_000, until: 50_000 },
    claim: run.verdicts[0]!.claim,
    tab: 'verdicts',
    speed: 0.5,
  } as const;
  const arrival = arriveByLink(run, buildLink(run, state).view, false);
  expect(arrival.notices).toEqual([]);
  expect(buildLink(run, arrival.player)).toEqual(buildLink(run, state));
});

it('restores a playhead between events, a hidden cone and the full event table', () => {
  const at = trace.at(20) + 1;
  expect(trace.lastBefore(at)).toBe(trace.lastBefore(at - 1));
  const state = { ...START, at, cone: false, all: true };
  const { view } = buildLink(run, state);
  expect(view).toEqual({ time: at, cone: false, all: true });
  expect(arriveByLink(run, view, false)).toEqual({ player: state, notices: [] });
  expect(buildLink(run, { ...state, at: at + 0.7 }).view).toEqual(view);
  const late = arriveByLink(run, { time: trace.ends + 1 }, false);
  expect(late.player).toMatchObject({ at: trace.ends, playing: false });
  expect(late.notices).toEqual([expect.stringMatching(/^The link points at .* ends at .*\.$/)]);
});

it('opens at the event or verdict if the link has no time', () => {
  const { claim, witness } = run.verdicts.find((verdict) => verdict.witness.length > 0)!;
  for (const reducedMotion of [true, false]) {
    const chosen = arriveByLink(run, { selected: 20 }, reducedMotion).player;
    expect(chosen).toMatchObject({ at: trace.at(20), stepped: 20, selected: 20, playing: false });
    const judged = arriveByLink(run, { claim }, reducedMotion).player;
    expect(judged).toMatchObject({ claim, stepped: witness.at(-1), playing: false });
    expect(arriveByLink(run, { claim, at: 3, selected: 20 }, reducedMotion).player.stepped).toBe(3);
  }
});

it('keeps the link’s time range even if the playhead is outside it', () => {
  const elsewhere = { from: trace.ends - 9000, until: trace.ends - 1000 };
  expect(arriveByLink(run, { at: 20, ...elsewhere }, true).player.view).toEqual(elsewhere);
});

it('shows a notice for each link field that does not fit the run', () => {
  const { player, notices } = arriveByLink(
    run,
    { at: 9999, selected: 9998, tab: 'nix', claim: 'nix' },
    false,
  );
  expect(player).toMatchObject({ at: trace.ends, selected: null, tab: 'store', claim: null });
  expect(notices).toHaveLength(4);
  for (const notice of notices) expect(notice).toMatch(/^The link .*\.$/);
});

it('keeps the time across seeds, and stays at the end', () => {
  const other = sampleRun({ seed: 8 });
  const midway = { ...START, at: 1000, selected: 3 };
  expect(arriveAfterChange(other, midway, run)).toMatchObject({ at: 1000, selected: null });
  const atEnd = { ...START, at: trace.ends };
  expect(arriveAfterChange(other, atEnd, run).at).toBe(other.trace.ends);
});

it('keeps the playhead when a message is dropped', () => {
  const { sent, until } = spans.messages[1]!;
  const dropped = sampleRun({ interventions: [dropAt(trace, until)] });
  const before = { ...START, at: trace.at(until), stepped: until, selected: until };
  const arrived = arriveAfterIntervention(dropped, before, run);
  expect(dropped.trace.kind(arrived.selected!)).toBe('lose');
  expect(dropped.trace.cause(arrived.selected!)).toBe(sent);
  expect(currentEvent(arrived, dropped.trace)).toBe(arrived.selected);
  expect(findMatchingEvent(trace, dropped.trace, sent)).toBe(sent);
});

it.each(['story', 'physical'] as const)('shows the edited figure after a pan: %s axis', (axis) => {
  const dropped = sampleRun({ interventions: [dropAt(trace, spans.messages[1]!.until)] });
  const panned = { ...START, axis, view: { from: trace.at(20), until: trace.at(20) + 9000 } };
  expect(arriveAfterIntervention(dropped, panned, run).view).toEqual(findStoryView(dropped, axis));
  expect(arriveAfterIntervention(dropped, { ...START, axis }, run).view).toBeNull();
});

it('restarts a node that its protocol crashed', () => {
  const restart = (node: string) =>
    sampleRun({
      scenario: 'classics/two-phase-commit',
      variant: 'coordinator-stays-down',
      interventions: [{ do: 'fault', at: 46_000, fault: { type: 'restart', node } }],
    });
  expect(restart('coordinator').notApplied).toEqual([]);
  expect(restart('P1').notApplied).toHaveLength(1);
});

it('keeps a verdict open across runs with its claim, but not its selection', () => {
  const claim = 'silent-conflict';
  const { witness } = run.verdicts.find((verdict) => verdict.claim === claim)!;
  const { sent } = spans.messages[0]!;
  const delayed = sampleRun({ interventions: [dropAt(trace, sent)] });
  const before = { ...START, claim, order: 1, tab: 'verdicts', selected: witness.at(-1)! } as const;
  const open = { claim, order: 0, tab: 'verdicts', selected: null };
  expect(witness.length).toBeGreaterThan(0);
  expect(arriveAfterIntervention(delayed, before, run)).toMatchObject(open);
  expect(arriveAfterIntervention(run, before, run)).toMatchObject(open);
  expect(arriveAfterIntervention(delayed, { ...before, selected: sent }, run).selected).toBe(sent);
  expect(arriveAfterChange(sampleRun({ seed: 8 }), before, run)).toMatchObject(open);
  const strange = { ...before, claim: 'nix' };
  expect(arriveAfterChange(run, strange, run).claim).toBeNull();
  expect(arriveAfterIntervention(run, strange, run).claim).toBeNull();
});

it('rejects an invalid spec with an error message', () => {
  expect(() => sampleRun({ variant: 'nix' })).toThrow(/no variant “nix”/);
  expect(() => sampleRun({ seed: -1 })).toThrow(/seed must not be negative/);
  const stranger = { do: 'drop', from: 'Z', to: 'server', type: 'put', n: 0, copy: 0 } as const;
  expect(() => sampleRun({ interventions: [stranger] })).toThrow(/names the unknown node “Z”/);
  expect(SAMPLE.interventions).toEqual([]);
});

it('reports an edit that had no effect', () => {
  const absent = { do: 'drop', from: 'A', to: 'server', type: 'put', n: 7, copy: 0 } as const;
  const { notApplied, fingerprint } = sampleRun({ interventions: [absent] });
  expect(notApplied.map(({ sentence }) => sentence)).toEqual([
    'The intervention “drop put 8 from A to server” matched nothing in this run.',
  ]);
  expect(fingerprint).toBe(run.fingerprint);
});
