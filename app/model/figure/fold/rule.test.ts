/** Tests of the folding rule, and of the exchanges that it reads. */
import { describe, expect, it } from 'vitest';
import { dropAt, sampleRun } from '../../../testing/sample-run.ts';
import { buildIndex, buildTrace } from '../../../timeline/testing/build-trace.ts';
import { getTraceIndex } from '../../trace-index/trace-index.ts';
import { countRepeats } from '../repeats.ts';
import { getFolding } from './rule.ts';
import { describeFolded } from '../folded-line.ts';
import { listFoldedWaits } from './waits.ts';

const MINORITY = { scenario: 'raft/leader-in-the-minority', variant: 'keeps-on', seed: 1 };

function fold(trace, options = null) {
  const folding = getFolding(buildIndex(trace), options);
  const listTypes = (messages) => new Set(messages.map(({ span }) => trace.type(span.sent)));
  const kept = folding.messages.filter(folding.matters);
  const folded = folding.messages.filter((one) => !folding.matters(one));
  const ofType = (type) => folding.messages.filter(({ span }) => trace.type(span.sent) === type);
  return { ...folding, kept, folded, listTypes, ofType };
}

describe('in Raft', () => {
  const { trace } = sampleRun(MINORITY);
  const { kept, folded, listTypes, ofType, matters, find, handlings } = fold(trace);

  it('folds the heartbeats, and no message that grows a log', () => {
    expect(listTypes(folded)).toEqual(new Set(['AppendEntries', 'AppendEntriesReply']));
    expect(folded.length).toBeGreaterThan(5 * kept.length);
    const inputs = [...handlings].filter((_, event) => trace.type(event) === 'appended').map(find);
    expect(inputs.length).toBeGreaterThan(10);
    expect(inputs.every(matters)).toBe(true);
  });

  it('keeps a heartbeat that the user dropped', () => {
    const { sent } = folded.findLast(({ span }) => span.fate === 'delivered').span;
    const edited = fold(sampleRun({ ...MINORITY, interventions: [dropAt(trace, sent)] }).trace);
    expect(edited.matters(edited.find(sent))).toBe(true);
  });

  it('keeps the first loss after a partition, and few of the rest', () => {
    const lost = ofType('AppendEntries').filter(({ span }) => span.fate === 'lost');
    expect(matters(lost.sort((a, b) => a.span.until - b.span.until)[0])).toBe(true);
    expect(lost.filter(matters).length).toBeLessThan(lost.length / 10);
  });

  it('names the folded heartbeats, and counts the lost ones', () => {
    const lost = folded.filter(({ span }) => span.fate === 'lost').length;
    const line = describeFolded(trace, folded, folded.length, new Set());
    expect(line).toContain(`${folded.length} messages folded (${lost} lost): heartbeat`);
  });

  it('has a wait from a folded request to the quorum that answers it', () => {
    const reply = ofType('ClientReply').find(({ cause }) => cause.request);
    const [wait] = listFoldedWaits(trace, [reply], () => true);
    expect(trace.event(wait.from)).toMatchObject({ kind: 'send', type: 'AppendEntries' });
    expect(wait.until).toBe(reply.cause.span.until);
    expect(wait.texts[0]).toMatch(/^waits for S\d and S\d$/);
    expect(listFoldedWaits(trace, [reply], () => false)).toEqual([]);
  });

  it('keeps to a lesson’s list, unless the run sends none of it', () => {
    const listed = fold(trace, { messages: ['RequestVoteReply'] }).kept;
    expect(listTypes(listed)).toEqual(new Set(['RequestVote', 'RequestVoteReply']));
    expect(fold(trace, { messages: ['put'] }).kept).toHaveLength(kept.length);
  });
});

it('folds handshakes, and counts the tries of a request across sockets', () => {
  const { trace, spans } = sampleRun({ scenario: 'rpc/retry-storm', variant: 'fixed', seed: 1 });
  const { kept, listTypes, ofType } = fold(trace);
  expect(listTypes(kept)).toEqual(new Set(['request', 'reply']));
  const [first] = ofType('request').filter(({ span }) => trace.event(span.sent).node === 'C2');
  const index = getTraceIndex(trace, spans);
  const count = (until) => countRepeats(index, [first], { from: 0, until }, (one) => one !== first);
  expect([...count(trace.ends).values()]).toEqual([{ times: 3, to: null }]);
  expect(count(trace.at(first.span.until)).size).toBe(0);
});

it('takes a poll for routine until its reply changes', () => {
  const { trace } = sampleRun({ scenario: 'queries/lock-too-late', variant: 'queued', seed: 2 });
  const { ofType, isRoutine } = fold(trace);
  const replies = ofType('reply').flatMap((reply) => {
    const { node, data } = trace.event(reply.span.sent);
    if (node !== 'Redis' || typeof data.value !== 'string') return [];
    return isRoutine(reply) ? `(${data.value})` : data.value;
  });
  expect(replies.join(' ')).toBe(
    'queued (queued) executing (executing) (executing) (executing) completed',
  );
});

describe('in a recording without facts', () => {
  const beat = (n, last) => [
    { ms: 10 * n, kind: 'send', node: 'S1', peer: 'S2', type: 'beat' },
    { ms: 10 * n + 2, kind: 'deliver', node: 'S2', peer: 'S1', type: 'beat', cause: 3 * n },
    { ms: 10 * n + 2, node: 'S2', cause: 3 * n + 1, ...last },
  ];
  const listKept = (events) => {
    const { messages, matters } = fold(buildTrace(['S1', 'S2'], events));
    return messages.map(matters);
  };

  it('folds a repeat only if it changes no state', () => {
    const states = ['idle', 'idle', 'ready', 'ready'];
    const events = states.flatMap((state, n) => beat(n, { kind: 'step', state }));
    expect(listKept(events)).toEqual([true, false, true, false]);
  });

  it('keeps a repeat whose handling is not recorded', () => {
    const events = [0, 1].flatMap((n) => beat(n, { kind: 'timerSet' }));
    expect(listKept(events)).toEqual([true, true]);
  });
});
