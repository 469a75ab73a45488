/** Figures that could suggest something false, as the page lays them out. */
import { expect, it } from 'vitest';
import { getFigure, setFigure } from '../model/figure/figure.ts';
import { getFrames } from '../model/figure/frames/frames.ts';
import { openFrame } from '../model/figure/frames/open-frame.ts';
import { crossesBox } from '../model/canvas/geometry.ts';
import { sampleRun } from '../testing/sample-run.ts';
import { findDecidingStep } from '../model/run/opening-step.ts';
import { layOutLaneLogs } from './logs/lane-logs.ts';
import { listHighlighted } from '../model/trace-index/drawings.ts';
import { nameMessage } from '../../sim-core/trace/words/messages.ts';
import { findMarkedEvent } from '../../sim-core/run/story/marked-event.ts';
import { faultAt } from '../../scenarios/testing/run-edited.ts';
import { crash } from '../../sim-core/network/faults.ts';
import { computeSpans } from '../../sim-core/trace/spans.ts';
import { openEdited, open, openShrunk, draw, drawFrames } from './testing/draw-run.ts';

const FIGURE_8 = { scenario: 'raft/figure-8', variant: 'counts-old-terms', seed: 12 };

it('starts a message from before a frame on its sender’s lane', () => {
  const early = drawFrames(sampleRun(FIGURE_8)).flatMap(({ arrows, plot, trace }) =>
    arrows
      .filter(({ sent, until }) => trace.at(sent) < plot.view.from && until >= 0)
      .map(({ sent, points: [start] }) => ({ start, row: plot.rowOf(sent), area: plot.area })),
  );
  expect(early).not.toEqual([]);
  for (const { start, row, area } of early) {
    expect(start.x).toBeGreaterThanOrEqual(area.left);
    expect(Math.abs(start.y - row.y)).toBeLessThanOrEqual(row.half + 3);
  }
});

it('draws the replies that a frame’s requests have got', () => {
  for (const { trace, find } of drawFrames(
    sampleRun({ scenario: 'raft/election', variant: 'nearly-equal', seed: 77 }),
  )) {
    const { near, faint } = getFigure(trace);
    const replies = [...near]
      .flatMap((sent) => find(sent).sequels)
      .filter(({ request, span }) => request && span.fate === 'delivered');
    expect([...near, ...faint]).toEqual(
      expect.arrayContaining(replies.map(({ span }) => span.sent)),
    );
  }
});

it('ends a frame before a partition releases what the step has sent', () => {
  const run = open('ring/false-suspicion', 'lease', 4);
  expect(getFrames(run)[2].last).toBeLessThan(run.spans.partitions[0].healed);
});

it.each([
  ['the-advice', 8527, ['A']],
  ['repeated', 1690, []],
])('ends the ring’s figure %s with a band only on stopped members', (variant, seed, stopped) => {
  const { bands, plot } = draw(sampleRun({ scenario: 'ring/lost-release', variant, seed }));
  const last = bands.filter(({ right }) => right > plot.area.right);
  const rows = plot.rows.filter(({ y }) => last.some(({ top, bottom }) => top < y && y < bottom));
  expect(rows.map(({ name }) => name).filter((name) => name !== 'Master')).toEqual(stopped);
});

it('tells the terms of the ring’s Raft servers from its epochs', () => {
  const { bands } = draw(sampleRun({ scenario: 'ring/master-dies', variant: 'on-raft', seed: 4 }));
  expect(bands.map(({ label }) => label?.text)).toEqual(
    expect.arrayContaining(['leader, term 1', 'phase 1, epoch 1']),
  );
});

it('marks the end of a value that is cleared, and of no other', () => {
  const listEnds = (spec) => new Set(draw(sampleRun(spec)).held.map(({ isCleared }) => isCleared));
  expect(
    listEnds({ scenario: 'raft/duplicate-command', variant: 'session', seed: 2640 }),
  ).toContain(true);
  expect(listEnds({ scenario: 'raft/expired-session', variant: 'by-the-log', seed: 2 })).toEqual(
    new Set([false]),
  );
});

it('folds a long counterexample around its fault, and blames no bystander', () => {
  const run = openShrunk('rpc/should-you-use-this', 'req-and-rep', 8857);
  const { steps, arrows, leftOut } = draw(run);
  expect(steps.map(({ step }) => [step.number, step.label])).toEqual([
    [21, 'Starts call'],
    [22, 'The connection breaks'],
    [62, undefined],
  ]);
  expect(arrows.filter(({ end, isKey }) => end === 'lost' && isKey)).toHaveLength(1);
  expect(leftOut).toContain('messages folded');
  expect(findDecidingStep(run)).toBe(21);
});

it.each([
  ['kvs/watch-chaining', 'chained', 28, 'Too late: two states missed'],
  ['raft/leader-in-the-minority', 'keeps-on', 1, '3 of 5: committed'],
])('finds the step that decides %s', (scenario, variant, seed, label) => {
  const run = sampleRun({ scenario, variant, seed });
  expect(getFigure(run.trace).steps[findDecidingStep(run) - 1].label).toBe(label);
});

it('folds a server’s nested poll with the client’s repeated one', () => {
  const { arrows, trace } = draw(
    sampleRun({ scenario: 'queries/run-poll-get', variant: 'one-backend', seed: 5150 }),
  );
  const count = (from, to) =>
    arrows.filter(({ sent }) => trace.event(sent).node === from && trace.event(sent).peer === to)
      .length;
  expect(count('C', 'FlowAPI')).toBe(4);
  expect(count('FlowAPI', 'A')).toBeLessThanOrEqual(5);
});

it('says where a log ends if no column shows it', () => {
  const { trace } = sampleRun({
    scenario: 'raft/recovery',
    variant: 'snapshot-and-log',
    seed: 6150,
  });
  const { logs } = layOutLaneLogs(trace, trace.lastBefore(getFigure(trace).window.until), 136);
  expect(logs.map(({ ending }) => ending)).toEqual(['ends at #11', null, null]);
});

it('never folds the payment that crosses a snapshot’s cut', () => {
  const run = sampleRun({
    scenario: 'classics/snapshot',
    variant: 'markers-and-channel-state',
    seed: 1,
  });
  const crossing = listHighlighted(run.trace, run.spans.messages).map(({ sent }) => sent);
  expect(crossing).not.toEqual([]);
  expect([...getFigure(run.trace).near]).toEqual(expect.arrayContaining(crossing));
});

it('marks a stale read, and not a write that ends after it', () => {
  const run = sampleRun({
    scenario: 'classics/primary-backup',
    variant: 'primary-reads-alone',
    seed: 1347,
  });
  const verdict = run.verdicts.find(({ claim }) => claim === 'linearizable');
  const events = [findMarkedEvent(run.trace, verdict), verdict.witness.at(-1)];
  expect(events.map((event) => run.trace.type(event))).toEqual(['read', 'write']);
});

it('marks a verdict that only the end shows at its step, and not at its cause', () => {
  const run = sampleRun({
    scenario: 'ring/resize',
    variant: 'as-written-lossy',
    seed: 2,
    interventions: [faultAt(750, crash('B'))],
  });
  const verdict = run.verdicts.find(({ claim }) => claim === 'member-stands-for-ever');
  expect(findMarkedEvent(run.trace, verdict)).toBe(run.trace.length - 1);
});

it('lists every holder of a pool on its lane', () => {
  const { held } = draw(
    sampleRun({ scenario: 'queries/connections-run-out', variant: 'its-own', seed: 9698 }),
  );
  expect(held.map(({ text }) => text)).toContain('pool = Q1, Q2, Q3');
});

it('gives every stopped member a band, however narrow the screen is', () => {
  const run = sampleRun({ scenario: 'ring/resize', variant: 'as-written-lossy', seed: 5 });
  const { bands, plot } = draw(run, run, 360);
  const states = bands.filter(({ tone }) => tone === 'state');
  const rows = plot.rows.filter(({ y }) => states.some(({ top, bottom }) => top < y && y < bottom));
  expect(rows.map(({ name }) => name)).toEqual(['Master', 'A', 'B', 'C', 'D']);
});

it('shows a cached reply only on the server that sends it', () => {
  const { executions, trace } = drawFrames(open('raft/membership', 'joint-consensus', 6623)).at(-1);
  expect(executions.map(({ event }) => trace.event(event).node)).toEqual(['S2']);
});

it('draws both requests of a repeated execution', () => {
  const { arrows, trace } = draw(open('rpc/should-you-use-this', 'thread-per-request', 9952));
  const requests = arrows.filter(
    ({ sent, end }) => end === 'head' && trace.event(sent).node === 'C5',
  );
  expect(requests).toHaveLength(2);
});

it('draws each of a few messages that are lost for good', () => {
  const { arrows, trace } = draw(open('proxy/driver', 'datagrams', 9732));
  expect(arrows.filter(({ sent }) => trace.event(sent).node === 'master')).toHaveLength(6);
});

it('draws the hops between a request and its reply', () => {
  const { arrows, trace } = draw(open('kvs/broker-dies', 'leaf', 7294));
  const hops = arrows
    .map(({ sent }) => trace.event(sent))
    .filter(({ type }) => type === 'kvs.relaycommit');
  expect(hops.map(({ node }) => node).sort()).toEqual(['rank1', 'rank2', 'rank3']);
});

it('draws the retry that has the effect of a dropped message', () => {
  const { arrows, trace } = draw(
    openEdited('store/replica-read', 'balanced', 4730, ['N1', 'N3', 'replicate', 1]),
  );
  const lost = trace.event(arrows.find(({ end }) => end === 'lost')!.sent);
  const copies = arrows.filter(({ sent }) => {
    const copy = trace.event(sent);
    return copy.peer === lost.peer && nameMessage(trace, copy) === nameMessage(trace, lost);
  });
  expect(copies.map(({ end }) => end).sort()).toEqual(['head', 'lost']);
});

it('holds the old ack at the partition, in a gap that is wider than the others', () => {
  const run = open('raft/read-token-reuse', 'named-by-the-caller', 9539);
  const {
    arrows,
    partitions: [strip],
    plot,
  } = drawFrames(run).at(-1);
  const ack = arrows.find(({ label }) => label?.text === 'ack for read A#1');
  expect(crossesBox(ack.points, { ...strip, right: strip.right - 1 })).toBe(false);
  const [s1, s2, s3] = plot.rows.filter(({ name }) => name.startsWith('S')).map(({ y }) => y);
  expect(s2 - s1).toBeGreaterThan(1.2 * (s3 - s2));
});

it('counts repeated executions towards a crowd', () => {
  expect(getFigure(open('raft/duplicate-command', 'no-session', 77).trace).isLean).toBe(true);
});

it('keeps the last frame of a very long counterexample short', () => {
  const sizes = getFrames(openShrunk('raft/partial-partition', 'plain', 7488)).map(
    ({ steps }) => steps.length,
  );
  expect(sizes[0]).toBeGreaterThan(30);
  expect(sizes.at(-1)).toBe(8);
});

it('draws the votes that win an election in front of those that lose one', () => {
  const { arrows, trace } = draw(
    openEdited('raft/replication', 'after-one', 7539, ['S1', 'S3', 'AppendEntries', 20]),
  );
  const votes = arrows.filter(({ sent, isBackground }) => {
    const { data, peer } = trace.event(sent);
    return !isBackground && data.voteGranted && peer === 'S1';
  });
  expect(votes.length).toBeGreaterThanOrEqual(2);
});

it('folds a figure of thousands of events', () => {
  const run = openEdited('raft/partial-partition', 'steps-down', 4711, [
    'S3',
    'S2',
    'AppendEntries',
    200,
  ]);
  expect(draw(run).leftOut).toMatch(/^[\d,]+ messages folded[^;]*$/);
});

it('opens on the edit that prevents something from ever happening', () => {
  const run = openEdited('kvs/blocked-reactor', 'coroutine', 9834, [
    'rank0',
    'rank1',
    'jobs.running',
    1,
  ]);
  expect(getFigure(run.trace).steps[findDecidingStep(run) - 1].isEdit).toBe(true);
});

it('opens on the harm that follows a crash, and not on the crash', () => {
  const run = open('raft/replication', 'after-all', 3712);
  expect(getFigure(run.trace).steps[findDecidingStep(run) - 1].label).toBe(
    'No reply: a server is down',
  );
});

it('draws the release that ends a lock’s band', () => {
  const { arrows } = draw(open('locks/lease', 'second-command', 2704));
  expect(arrows.map(({ label }) => label?.text)).toContain('released');
});

it('marks one lane for a cut between distant lanes, and counts only the losses there', () => {
  const scene = draw(openShrunk('raft/partial-partition', 'votes-refused', 6094));
  const { arrows, partitions, cuts } = scene;
  expect([partitions.length, cuts.length]).toEqual([0, 1]);
  expect(arrows.map(({ repeats }) => repeats?.note)).toContain('1 of 16 lost');
});

it('goes on from a dropped request to the success of its call', () => {
  const { arrows, trace } = draw(
    openEdited('rpc/blocked-forever', 'backoff', 9697, ['C', 'S', 'request', 0]),
  );
  const replies = arrows.filter(({ sent }) => trace.type(sent) === 'reply');
  expect(replies.map(({ sent }) => trace.event(sent).peer)).toContain('C');
});

it('shows all the work of a member whose results are folded', () => {
  const { works, trace } = draw(openShrunk('ring/resize', 'first-only-lossy', 8792));
  expect(works.filter(({ event }) => trace.event(event).node === 'A').length).toBeGreaterThan(4);
});

it('ends a wait for a lock before the thread’s next call of the same instant', () => {
  const { bands, arrows, trace } = draw(open('locks/double-promote', 'release-first', 1932));
  const read = arrows.findLast(({ sent }) => trace.type(sent) === 'read');
  expect(bands.find(({ tone }) => tone === 'blocked').right).toBeLessThanOrEqual(read.points[0].x);
});

it('keeps the round of a lost message in front of the later rounds', () => {
  const { arrows, find } = draw(open('ring/resize', 'repaired-lossy', 8553));
  const { broadcast } = find(arrows.find(({ end }) => end === 'lost').sent);
  const round = arrows.filter(({ sent }) => broadcast.includes(find(sent)));
  expect(round.map(({ isBackground }) => isBackground)).toEqual([false, false, false, false]);
});

it('draws a heartbeat to all of its receivers if it draws it to several', () => {
  const { arrows, find } = draw(open('raft/replication', 'after-one', 566));
  const { broadcast } = find(arrows[0].sent);
  expect(arrows.filter(({ sent }) => broadcast.includes(find(sent)))).toHaveLength(4);
});

it('shrinks a missed message to one that is dropped, and not to one in flight', () => {
  expect(draw(openShrunk('pubsub/slow-subscriber', 'drop', 423)).drops).not.toEqual([]);
});

it('does not count the stubs before a frame as folded', () => {
  const { leftOut, trace, plot } = drawFrames(
    openShrunk('raft/expired-session', 'a-new-session', 3896),
  ).at(-1);
  const stubs = computeSpans(trace).messages.filter(({ until }) => until < 0);
  expect(trace.at(stubs[0].sent)).toBeLessThan(plot.visible.from);
  expect(leftOut).toBe('');
});

it.each([
  ['rpc/reconnect', 'correlated', 2, 'request 2, then 3'],
  ['proxy/rejoin', 'cache', 1, 'task 2, 3, then 4'],
])('gives the order of the messages on one line in %s', (id, variant, seed, text) => {
  expect(draw(open(id, variant, seed)).arrows.map(({ label }) => label?.text)).toContain(text);
});

it('stops a frame’s messages in flight at the partition that blocks them', () => {
  const run = open('raft/read-token-reuse', 'named-by-the-caller', 1);
  const frame = openFrame(run, getFrames(run)[2]);
  const figure = getFigure(frame.trace);
  setFigure(frame.trace, () => ({ ...figure, frame: { ...figure.frame, inFlight: figure.near } }));
  const { arrows, partitions } = draw(run, frame);
  const ends = arrows.filter(({ end }) => end === 'underway').map(({ points }) => points.at(-1).y);
  expect(ends).toEqual([partitions[0].bottom + 5, partitions[0].bottom + 5]);
});

it('draws the requests of an earlier candidate as stubs while they are in flight', () => {
  const frames = drawFrames(open('raft/election', 'nearly-equal', 399)).slice(1, 3);
  for (const { arrows, trace } of frames) {
    const requests = arrows.filter(({ sent }) => trace.event(sent).node === 'S2');
    expect(requests).toHaveLength(4);
    for (const { points } of requests.filter(({ until }) => until < 0)) {
      expect(points[1].x - points[0].x).toBeLessThan(40);
    }
  }
});

it('marks a reset that fails a query, and not the one that a drop explains', () => {
  const run = openEdited('queries/error-is-for-ever', 'as-built', 758, [
    'A',
    'FlowAPI',
    'reply',
    0,
  ]);
  const resets = draw(run).dots.filter(({ isDrawn, shape }) => isDrawn && shape === 'linkDown');
  expect(resets.map(({ events }) => run.trace.event(events[0]).node)).toEqual(['A', 'FlowDB']);
});

it('labels a grant by the waiting call, and not by an older one among its causes', () => {
  const run = sampleRun({ scenario: 'locks/readers-writer', variant: 'fair', seed: 76 });
  const grants = draw(run).arrows.filter(({ sent }) => run.trace.type(sent - 1) === 'holds');
  const labels = new Set(grants.flatMap(({ label }) => label?.text ?? []));
  expect(labels).toEqual(new Set(['may read', 'may write']));
});

it('draws both subscriptions that a step is about', () => {
  const run = sampleRun({ scenario: 'proxy/slow-joiner', variant: 'sleep', seed: 140 });
  const sends = draw(run).arrows.map(({ sent }) => run.trace.event(sent));
  const senders = sends.filter(({ type }) => type === 'zmtp.subscribe').map(({ node }) => node);
  expect(senders.sort()).toEqual(['worker_1', 'worker_2']);
});

it('does not take the message that a subscription releases for its reply', () => {
  const run = sampleRun({ scenario: 'pubsub/blocking-subscriber', variant: 'main-loop', seed: 1 });
  const { sent } = run.spans.messages.find((one) => run.trace.type(one.sent) === 'news');
  const first = draw(run).find(sent);
  expect(run.trace.type(first.cause.span.sent)).toBe('zmtp.subscribe');
  expect(first.request).toBeUndefined();
});

it('puts a quorum’s square on the value that the member reported', () => {
  const spec = { scenario: 'classics/quorums', variant: 'background-read-repair', seed: 70 };
  const run = sampleRun(spec);
  const { annotations, plot } = draw(run);
  const quorums = annotations.filter(({ kind }) => kind === 'quorum');
  const [outdated, current] = quorums.sort((a, b) => a.event - b.event)[0].boxes;
  const written = plot.xOf(getFigure(run.trace).steps[0].event);
  expect(outdated.right).toBeLessThan(written);
  expect(current.left).toBeGreaterThan(written);
});

it('opens a cut’s bracket where a delivered message passes it', () => {
  const run = sampleRun({ scenario: 'raft/partial-partition', variant: 'steps-down', seed: 41 });
  const { cuts } = draw(run);
  expect(cuts.map(({ openings }) => openings.length > 0)).toEqual([true, true]);
  expect(cuts[0].post).not.toBe(cuts[1].post);
});
