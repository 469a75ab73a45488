/** Folding never misleads: checks of what the overviews, frames and questions of lessons draw. */
import { describe, expect, it } from 'vitest';
import { SCENARIOS } from '../../../../scenarios/all.ts';
import { isDeep } from '../../../../sim-core/testing/depth.ts';
import { SAMPLE, sampleRun, shownSample } from '../../../testing/sample-run.ts';
import { computeLayout } from '../../../timeline/layout.ts';
import { DEFAULT_DISPLAY } from '../../../timeline/plot/drawing.ts';
import { getDiagramSettings } from '../../run/diagram-settings.ts';
import { openRun } from '../../run/open-run.ts';
import { truncateRun } from '../../run/question-state.ts';
import { getTraceIndex } from '../../trace-index/trace-index.ts';
import { getFigure, setFigure } from '../figure.ts';
import { getFrames } from '../frames/frames.ts';
import { openFrame } from '../frames/open-frame.ts';
import { getExchanges } from './exchanges.ts';

function draw(run, { trace, spans } = run, showsAll = false) {
  const view = getFigure(trace).window;
  const plot = { width: 1024, height: 530, gutter: 80, furniture: 'whole', axis: 'story', view };
  const display = { ...DEFAULT_DISPLAY, options: getDiagramSettings(run), showsAll };
  const scene = computeLayout(getTraceIndex(trace, spans), plot, display);
  const arrows = scene.arrows.map((arrow) => ({ ...trace.event(arrow.sent), ...arrow }));
  const drawn = new Set(arrows.map(({ sent }) => sent));
  const isMissing = ({ span }) =>
    !drawn.has(span.sent) && trace.at(span.sent) >= view.from && trace.at(span.sent) <= view.until;
  const { find } = getExchanges(getTraceIndex(trace, spans));
  const orphans = [...drawn].filter((sent) => find(sent).request && isMissing(find(sent).request));
  return { ...scene, arrows, drawn, orphans, find };
}

describe.each(SCENARIOS.map(({ lesson }) => lesson))('$id', ({ id, variants, seed }) => {
  const chosen = isDeep(id) ? variants : variants.slice(0, 1);
  it.each(chosen)('$id draws each reply’s request and each step’s message', (variant) => {
    const run = sampleRun({ scenario: id, variant: variant.id, seed });
    const { orphans, arrows, find } = draw(run);
    expect(orphans).toEqual([]);
    const named = run.beats.flatMap(({ event, messages = [] }) => [event, ...messages]);
    expect(arrows.filter((one) => !one.isBackground).map(({ sent }) => sent)).toEqual(
      expect.arrayContaining(named.flatMap((event) => find(event)?.span.sent ?? [])),
    );
    for (const frame of getFrames(run))
      expect(draw(run, openFrame(run, frame)).orphans).toEqual([]);
  });

  it('folds its question without regard to what the answer draws', () => {
    const payload = shownSample({ ...SAMPLE, scenario: id, variant: variants[0].id, seed }, true);
    const whole = openRun(payload);
    const figure = getFigure(whole.trace);
    const none = { key: new Set(), near: new Set(), faint: new Set() };
    const [real, blind] = [figure, { ...figure, ...none }].map((one) => {
      setFigure(whole.trace, () => one);
      const { key, near, faint } = getFigure(truncateRun(whole, payload.question.stop).trace);
      return { key, near, faint };
    });
    expect(real).toEqual(blind);
  });
});

it.each([1, 2, 3, 4, 5, 6])('shows the requests and the winning votes of election %i', (seed) => {
  const run = sampleRun({ scenario: 'raft/election', variant: 'nearly-equal', seed });
  const { arrows } = draw(run);
  const events = Array.from({ length: run.trace.length }, (_, event) => run.trace.event(event));
  const { node, data } = events.find(({ type }) => type === 'leads');
  const votes = arrows.filter((one) => one.peer === node && one.data.term === data.term);
  expect(votes.filter((one) => one.data.voteGranted && !one.isBackground).length).toBeGreaterThan(
    1,
  );
  const candidates = events.filter((one) => one.type === 'stands' && one.data.term === 1);
  const asking = arrows.filter((one) => one.type === 'RequestVote' && one.data.term === 1);
  expect(asking).toHaveLength(4 * candidates.length);
});

it('shows the ring’s resend without the health checks, which Show all restores', () => {
  const { fix, seed } = SCENARIOS.find(({ lesson }) => lesson.id === 'ring/resize').lesson;
  const run = sampleRun({ scenario: 'ring/resize', variant: fix.variant, seed: fix.seed ?? seed });
  const folded = draw(run);
  const all = draw(run, run, true);
  const listPhase = ({ arrows }, phase) => arrows.filter(({ data }) => data.phase === phase);
  const toA = listPhase(folded, 2).filter(({ peer }) => peer === 'A');
  expect(toA.map(({ end }) => end)).toEqual(['lost', 'head']);
  const acks = listPhase(folded, 2).filter(({ peer }) => peer === 'Master');
  expect(new Set(acks.map(({ node }) => node))).toEqual(new Set('ABCD'));
  expect(listPhase(folded, 0)).toEqual([]);
  expect(folded.leftOut).toContain(`${all.arrows.length - folded.arrows.length} messages folded`);
  expect(listPhase(all, 0).length).toBeGreaterThan(8);
});

it('draws the broadcast that a step sends', () => {
  const run = sampleRun({ scenario: 'ring/master-dies', variant: 'as-written', seed: 4 });
  expect(run.beats.map(({ label }) => label)).toContain('Master sends the new list');
  const sent = draw(run).arrows.filter(({ node, data }) => node === 'Master' && data.phase === 2);
  expect(sent).toHaveLength(4);
});

it('labels only the start of a row of equal calls', () => {
  const run = sampleRun({ scenario: 'pubsub/blocking-subscriber', variant: 'poll', seed: 1 });
  const count = ({ bars }) => bars.filter(({ label }) => label?.text.includes('EAGAIN')).length;
  expect(count(draw(run))).toBeLessThan(count(draw(run, run, true)) / 2);
});

it('draws a protocol’s roles on their lanes', () => {
  const spec = { scenario: 'classics/primary-backup', variant: 'primary-reads-alone', seed: 7 };
  const { annotations, plot } = draw(sampleRun(spec));
  const { label, event } = annotations.find((one) => one.label?.text === 'primary, view 1');
  expect(label.y).toBeCloseTo(plot.rowOf(event).y);
});

it('draws the try with which a write succeeds, and counts the others', () => {
  const run = sampleRun({ scenario: 'raft/stale-read', variant: 'check-quorum', seed: 3433 });
  const { arrows } = draw(run);
  expect(arrows.filter(({ peer }) => peer === 'B').at(-1).data.status).toBe('OK');
  expect(arrows.find(({ node }) => node === 'B').label.text).toBe('write 2, try 12 of 12');
});

it('draws the lost part of a frame’s broadcast', () => {
  const run = sampleRun({ scenario: 'raft/figure-8', variant: 'counts-old-terms', seed: 12 });
  const { arrows } = draw(run, openFrame(run, getFrames(run).at(-1)));
  expect(arrows.filter(({ end }) => end === 'lost')).toMatchObject([{ node: 'S5', peer: 'S3' }]);
});

it('draws a bar where a leader waits for folded acknowledgements', () => {
  const run = sampleRun({ scenario: 'raft/jobs', variant: 'with-the-worker', seed: 1 });
  const ends = draw(run).waits.map(({ until }) => run.trace.type(until));
  expect(ends).toContain('AppendEntriesReply');
  expect(draw(run, run, true).waits).toEqual([]);
});
