/** The labels of lessons' figures: names, counts and timeouts. */
import { expect, it } from 'vitest';
import { getTraceIndex } from '../model/trace-index/trace-index.ts';
import { labelBox } from '../model/canvas/label-placer.ts';
import { boxAround, crossesBox, overlaps } from '../model/canvas/geometry.ts';
import { sampleRun } from '../testing/sample-run.ts';
import { getTimeouts } from './plot/timeouts.ts';
import { layOutPlayhead } from './marks/playhead.ts';
import { openEdited, open, openShrunk, draw, drawFrames } from './testing/draw-run.ts';

it('names a value that is too brief for a label in its box', () => {
  const { held } = draw(
    sampleRun({ scenario: 'store/put-versus-update', variant: 'both-update', seed: 23 }),
  );
  expect(held.map(({ label }) => label?.text)).toEqual(['roadster', 'car = sedan']);
});

it('numbers a call’s tries from its first, wherever the frame starts', () => {
  const run = sampleRun({ scenario: 'raft/stale-read', variant: 'lease-restart', seed: 412 });
  const tries = drawFrames(run).flatMap(({ arrows }) =>
    arrows.filter((one) => one.repeats?.note?.startsWith('try')),
  );
  const { find } = draw(run);
  const numbers = tries.map(({ sent }) => find(sent).series.indexOf(find(sent)) + 1);
  expect(Math.max(...numbers)).toBeGreaterThan(5);
  expect(tries.map(({ repeats }) => Number(repeats.note.split(' ')[1]))).toEqual(numbers);
});

it('names a blocked thread’s current state, and counts no folded wait', () => {
  const { bands, inbox } = draw(open('ring/jobs', 'handed-in-twice', 6704));
  const names = bands.flatMap(({ label }) => label?.text ?? []);
  expect(names.filter((name) => name.startsWith('phase'))).toEqual(['phase 2']);
  expect(inbox.surplus).toEqual([]);
});

it('does not write a bare “1×” beside a job that two nodes ran', () => {
  const frames = drawFrames(openShrunk('ring/jobs', 'at-the-least', 5254));
  expect(frames.at(-1).executions.map(({ label }) => label.text)).toEqual([
    expect.stringMatching(/on [A-D]$/),
  ]);
});

it('counts the repeats of a broadcast for only one receiver', () => {
  const { arrows } = drawFrames(open('raft/leader-in-the-minority', 'keeps-on', 31))[3];
  expect(arrows.filter(({ label }) => / to S\d/.test(label?.text ?? ''))).toHaveLength(1);
});

it('omits a caption that is cut off', () => {
  const { steps } = draw(open('store/two-entries', 'until-they-match', 5162));
  expect(steps.filter(({ caption }) => !caption).map(({ step }) => step.label)).toEqual([
    expect.stringMatching(/…$/),
  ]);
});

it('names no receiver among the folded kinds of a counterexample', () => {
  expect(draw(openShrunk('store/one-copy', 'one-copy', 3099)).leftOut).toMatch(
    /folded: check_predecessor$/,
  );
});

it('labels a periodic check that misses a reply, but not the clients’ pauses', () => {
  const { timeouts } = draw(openShrunk('store/one-copy', 'one-copy', 3099));
  const texts = timeouts.map(({ text }) => text);
  expect(texts).toContainEqual(expect.stringContaining('no reply from N1'));
  for (const text of texts) expect(text).toMatch(/^timeout/);
});

it('labels the timeout behind a bug, unless its caption names it', () => {
  const listTexts = (...run) => draw(open(...run)).timeouts.map(({ text }) => text);
  expect(listTexts('ring/master-dies', 'standby-behind-a-wall', 412)).toEqual(['timeout']);
  expect(listTexts('locks/lease', 'lease', 412)).toEqual([]);
});

it('does not take a periodic write for a timeout', () => {
  const { trace, spans } = open('kvs/replacement-updates', 'counter-by-one', 977);
  expect([...getTimeouts(getTraceIndex(trace, spans))]).toEqual([]);
});

it('labels a timeout in a counterexample that has no reply to any check', () => {
  const { timeouts, arrows } = draw(openShrunk('store/split-ring', 'rejoin', 9713));
  expect(timeouts.map(({ text }) => text)).toEqual([expect.stringMatching(/^timeout/)]);
  expect(arrows.filter(({ repeats }) => repeats?.to)).toEqual([]);
});

it('names both executions of a step that two nodes ran', () => {
  const { executions } = drawFrames(open('raft/jobs', 'fenced', 713))[4];
  expect(executions.map(({ label }) => label.text)).toEqual([
    'step 5 of J1 on W2',
    'step 5 of J1 on W1',
  ]);
});

it('says that a count includes the repeats that are drawn', () => {
  const texts = draw(open('locks/lease', 'all-checked', 7877)).arrows.map((one) => one.label?.text);
  expect(texts).toContain('acquire, 4 in all');
});

it('names the receiver of an arrow that the edge cuts off, and puts no dot there', () => {
  const scene = draw(open('store/migration-hole', 'try-again', 32));
  expect(scene.arrows.map(({ label }) => label?.text)).toContain('get car, to N3');
  expect(layOutPlayhead(scene, scene.plot.view.until).inFlight).toEqual([]);
});

it('labels the stub of a handshake that is the witness', () => {
  const [{ arrows }] = drawFrames(openShrunk('rpc/open-door', 'wrong-key', 402));
  expect(arrows.map(({ label }) => label?.text).join()).toContain('refused');
});

it('lets few labels of a dense exchange lie on other arrows', () => {
  const drop = ['master', 'worker_1', 'zmtp.ready', 0];
  const [{ arrows }] = drawFrames(openEdited('proxy/slow-joiner', 'sleep-longer', 9267, drop));
  const isCrossed = ({ label, sent }) =>
    arrows.some(
      (one) => one.sent !== sent && crossesBox(one.points, labelBox(label.text, 'words', label)),
    );
  const labelled = arrows.filter(({ label }) => label);
  expect(labelled.length).toBeGreaterThan(9);
  expect(labelled.filter(isCrossed).length).toBeLessThanOrEqual(3);
});

it('does not call a broadcast’s count per receiver a total', () => {
  const { arrows } = draw(open('raft/disruptive-server', 'pre-vote', 911));
  expect(arrows.map(({ label }) => label?.text).join()).toMatch(/heartbeat( ×14|, sent 14 times)/);
});

it('keeps the labels of calls off the glyphs of dropped messages', () => {
  const { bars, drops } = drawFrames(open('pubsub/slow-subscriber', 'drop', 881)).at(-1);
  const boxes = bars.flatMap(({ label }) => (label ? labelBox(label.text, 'value', label) : []));
  const isCovered = (drop) => boxes.some((box) => overlaps(box, boxAround(drop, 10, 10)));
  expect(drops).not.toEqual([]);
  expect(drops.filter(isCovered)).toEqual([]);
});
