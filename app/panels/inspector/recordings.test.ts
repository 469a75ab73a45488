/** What the panels say about a history, spans, a log and a run with guessed causes. */
import { describe, expect, it } from 'vitest';
import { assert } from '../../../sim-core/base/assert.ts';
import { buildRecording } from '../../../sim-core/formats/imports/build-recording.ts';
import type { Draft, DraftEvent } from '../../../sim-core/formats/imports/draft.ts';
import { STEP, type Content } from '../../../sim-core/trace/annotations.ts';
import { transcript } from '../../../sim-core/trace/words/transcript.ts';
import { findOtherEnd } from '../../model/axis/other-end.ts';
import { listVisibleEvents } from '../../model/axis/steps.ts';
import { formatPosition } from '../../routes/lab/transport/position.ts';
import { computeHighlights } from '../../model/run/highlights.ts';
import { openRecording } from '../../model/run/open-recording.ts';
import type { OpenRecording } from '../../model/run/open-run.ts';
import { goTo, START } from '../../session/player.ts';
import { hasNodeStates, hasTopology, listTabs, tabTitle } from '../../session/tabs.ts';
import { describeVerdict, formatMarkLabel, labelVerdict } from '../../model/text/claim-text.ts';
import { describeEvent, describeTimedEvent } from '../../model/text/sentences.ts';
import { listReasons } from '../../model/trace-index/causes.ts';
import { findWaits } from '../../model/trace-index/waits.ts';
import { getLabelsOfMessage } from '../../model/figure/message-labels.ts';
import { parseQuery } from '../tables/query.ts';
import { startSearch, validateQuery } from '../tables/search.ts';
import { getRecordedDetails } from './about/recorded-rows.ts';
import { getNodeCaption } from '../topology/scene/node-text.ts';
import { shorten } from '../../model/text/shorten.ts';

describe('a history with logical time', () => {
  const values = Array.from({ length: 878 }, (_, index) => 1000 + index);
  const title = 'key `*a*` is not linearizable';
  const run = open(
    'history',
    [
      { at: 0, kind: 'begin', node: 'p5', type: 'write', key: '2', args: { value: { op: 'x' } } },
      { at: STEP, kind: 'end', node: 'p5', cause: 0, outcome: 'fail', line: 2 },
      { at: 2 * STEP, kind: 'begin', node: 'p5', type: 'read', key: '2', details: { process: 15 } },
      { at: 3 * STEP, kind: 'end', node: 'p5', cause: 2, outcome: 'ok', value: values, line: 4 },
    ],
    {
      isLogical: true,
      verdicts: [
        {
          claim: 'a',
          kind: 'never',
          outcome: 'violated',
          premises: 1,
          sentence: 'p5 read 1.',
          witness: [2],
          title,
        },
      ],
    },
  );

  it('shows steps, and no durations', () => {
    expect(describeTimedEvent(run.trace, 1)).toBe('step 1, p5’s write on key 2 failed');
    expect(listRows(run, 1)).toEqual([
      ...['name: write', 'caller: p5', 'key: 2', 'arguments: value {"op": "x"}'],
      ...['invoked: step 0 → 0', 'failed: step 1 → 1'],
    ]);
    expect(transcript(run.trace)).toMatch(/^ +step 0 {2}p5 {2}\[ write key 2 /);
    expect(formatPosition(1.5 * STEP, 3 * STEP, true)).toBe('step 1 / 3');
    expect(search(run, 'at>=2')).toEqual([2, 3]);
    expect(parseQuery('at>2ms', true).errors).toEqual(['“at” must be an integer, not “2ms”.']);
  });

  it('cuts a long value in the sentence, but shows and searches all of it', () => {
    expect(describeEvent(run.trace, 3)).toMatch(/^p5’s read on key 2 returned .{79}…$/);
    expect(listRows(run, 3)).toContain(`returned: [${values.join(', ')}]`);
    expect(search(run, '1877')).toEqual([3]);
  });

  it.each([
    [{}, 'succeeded'],
    [{ value: null }, 'returned nil'],
    [{ value: '' }, 'returned ""'],
  ])('describes the result %j', (result, text) => {
    const { trace } = open('history', [
      { at: 0, kind: 'begin', node: 'p0', type: 'get' },
      { at: 1, kind: 'end', node: 'p0', cause: 0, outcome: 'ok', ...result },
    ]);
    expect(describeEvent(trace, 1)).toBe(`p0’s get ${text}`);
  });

  it('shows the details of a begin at its end', () => {
    expect(listRows(run, 3).at(-1)).toBe('process: 15');
  });

  it('follows the lane, and has no cone, topology or states', () => {
    expect(explain(run, 2)).toEqual(['previous 1']);
    expect(computeHighlights(run, { ...START, selected: 2 }).cone).toBeNull();
    expect(validateQuery(parseQuery('concurrent'), run.trace, 2)).toHaveLength(1);
    expect(listTabs(run.trace)).toEqual(['events', 'operations', 'verdicts']);
    expect(hasTopology(run.trace)).toBe(false);
  });

  it('uses the title of a verdict as it was written', () => {
    const verdict = run.verdicts[0]!;
    const texts = [describeVerdict(verdict), formatMarkLabel(verdict), labelVerdict(verdict)[1]];
    expect(texts).toEqual([title, title, title]);
  });
});

describe('spans', () => {
  const begin = { kind: 'begin', span: 'server', trace: 'ab12' } as const;
  const run = open('spans', [
    { ...begin, at: 0, node: 'frontend', type: 'GET /' },
    { ...begin, at: 10, node: 'frontend', type: 'unrelated', trace: 'cd34' },
    { at: 20, kind: 'send', node: 'frontend', peer: 'db', type: 'SELECT', parent: 0 },
    { at: 20, kind: 'deliver', node: 'db', cause: 2, parent: 4 },
    {
      ...begin,
      at: 20,
      node: 'db',
      type: 'SELECT',
      parent: 0,
      moved: 1500,
      details: { 'db.statement': 'SELECT "a"', rows: 7 },
    },
    { at: 50, kind: 'end', node: 'db', cause: 4, outcome: 'fail', error: 'deadlock' },
    { ...begin, at: 60, node: 'db', type: 'retry', links: [4] },
    { at: 60, kind: 'end', node: 'db', cause: 6, outcome: 'info' },
    { at: 70, kind: 'end', node: 'frontend', cause: 1, outcome: 'ok' },
    { at: 90, kind: 'end', node: 'frontend', cause: 0, outcome: 'ok' },
  ]);

  it('are not described as calls', () => {
    expect([0, 2, 5, 7, 9].map((event) => describeEvent(run.trace, event))).toEqual([
      'frontend starts GET /',
      'frontend sent SELECT to db (in GET /)',
      'db’s SELECT failed: deadlock',
      'db’s retry has no recorded end',
      'frontend’s GET / ends',
    ]);
    expect(transcript(run.trace)).toMatch(/] SELECT failed: deadlock\n.*] GET \/$/s);
    expect(listTabs(run.trace).map((tab) => tabTitle(tab, run.trace))).toEqual(['Events', 'Spans']);
  });

  it('show their fields, their relatives and the skew correction', () => {
    expect(listRows(run, 5)).toEqual([
      ...['name: SELECT', 'service: db', 'kind: server', 'start: 0.02 ms → 4', 'end: 0.05 ms → 5'],
      ...['duration: 0.03 ms', 'failed: deadlock'],
      'moved: 1.5 ms later than logged, to correct clock skew',
      ...['trace: ab12', 'parent: frontend: GET / → 0', 'linked from: db: retry → 6'],
      ...['db.statement: SELECT "a"', 'rows: 7'],
    ]);
    expect(listRows(run, 0)).toContain('child: db: SELECT → 4');
    expect(listRows(run, 6)).toContain('duration: not recorded');
  });

  it('are explained by parents and links, never by the lane', () => {
    const reasons = [6, 4, 3, 2, 1].map((event) => explain(run, event));
    expect(reasons).toEqual([['link 4'], ['parent 0'], ['cause 2'], ['span 0'], []]);
    expect(search(run, 'kind=begin past=6')).toEqual([0, 4]);
    expect(search(run, 'kind=begin future=0')).toEqual([4, 6]);
    expect(search(run, 'kind=begin future=1')).toEqual([]);
  });

  it.each([
    ['db.statement=select', [4]],
    ['"rows=7"', [4]],
    ['"rows=8"', []],
    ['CD34', [1]],
  ])('are found by %s', (query, events) => {
    expect(search(run, query)).toEqual(events);
  });

  it('may link to each other in a cycle', () => {
    const cycle = open('spans', [
      { ...begin, at: 0, node: 'a', type: 'x', links: [1] },
      { ...begin, at: 0, node: 'a', type: 'y', links: [0] },
    ]);
    expect(search(cycle, 'kind=begin future=0')).toEqual([1]);
  });
});

describe('a log', () => {
  const send = { at: 0, kind: 'send', peer: 'c', type: 'message' } as const;
  const run = open('log', [
    { at: 0, kind: 'note', node: 'a', data: 'Sending (1)' },
    { ...send, node: 'a', cause: 0 },
    { at: 0, kind: 'note', node: 'b', data: 'Hello\n\u001b[2J' },
    { ...send, node: 'b', cause: 2 },
    { at: 0, kind: 'note', node: 'c', data: 'Started' },
    { at: 9, kind: 'deliver', node: 'c', cause: 1 },
    { at: 9, kind: 'deliver', node: 'c', cause: 3, guessed: true },
    { at: 9, kind: 'note', node: 'c', data: 'Got both' },
  ]);

  it('has one event for each entry', () => {
    expect(listVisibleEvents(run.trace, true)).toEqual([0, 2, 4, 7]);
    expect(search(run, '')).toEqual([0, 2, 4, 7]);
    expect([1, 5].map((edge) => goTo(edge, run.trace)(START).selected)).toEqual([0, 7]);
    expect(findOtherEnd(run.trace, run.spans.messages, 2, 1)).toBe(7);
    expect(transcript(run.trace).split('\n')).toEqual([
      '     0.000  a  Sending (1)',
      '     0.000  b  Hello \ufffd[2J',
      '     0.000  c  Started',
      '     0.009  c  Got both  <- a, b',
    ]);
  });

  it('lists the entries at the other ends of an entry’s edges', () => {
    expect(listRows(run, 0).at(-1)).toBe('heard by: c: Got both → 7');
    expect(listRows(run, 7).slice(2)).toEqual([
      'heard from: a: Sending (1) → 0',
      'heard from (a guess): b: Hello \ufffd[2J → 2',
    ]);
    expect(explain(run, 7)).toEqual(['cause 0', 'guess 2', 'previous 4']);
  });
});

it('follows causes, guesses and lanes back to the first event', () => {
  const run = open('messages', [
    { at: 0, kind: 'note', node: 'n1', data: 'ready' },
    { at: 1, kind: 'send', node: 'n1', peer: 'n2', type: 'a', data: { type: 'a', value: null } },
    { at: 2, kind: 'deliver', node: 'n2', cause: 1 },
    {
      at: 3,
      kind: 'send',
      node: 'n2',
      peer: 'n1',
      type: 'b',
      cause: 2,
      guessed: true,
      data: { term: 7 },
    },
    { at: 4, kind: 'lose', node: 'n1', cause: 3, why: 'partition' },
  ]);
  const reasons = [4, 3, 2, 1, 0].flatMap((event) => explain(run, event));
  expect(reasons).toEqual(['cause 3', 'guess 2', 'cause 1', 'previous 0']);
  expect(describeEvent(run.trace, 1)).toBe('n1 sent a (value null) to n2');
  expect(search(run, 'kind=lose "term 7"')).toEqual([4]);
  expect(listRows(run, 4).slice(-2)).toEqual(['lost: never received → 4', 'why: partition']);
});

it('does not call a node without states “not started”', () => {
  const { momentAt, trace } = open('messages', [{ at: 0, kind: 'note', node: 'n1', data: 'a' }]);
  expect(getNodeCaption(momentAt(0), 0, {}, hasNodeStates(trace)).state).toBe('up');
});

it('explains the end of an operation by its reply first', () => {
  const run = open('messages', [
    { at: 0, kind: 'begin', node: 'p0', type: 'read', request: 'a' },
    { at: 1, kind: 'send', node: 'n1', peer: 'p0', type: 'read_ok', request: 'a' },
    { at: 1, kind: 'send', node: 'n1', peer: 'p0', type: 'late', request: 'b' },
    { at: 2, kind: 'deliver', node: 'p0', cause: 1 },
    { at: 2, kind: 'deliver', node: 'p0', cause: 2 },
    { at: 3, kind: 'end', node: 'p0', cause: 0, outcome: 'ok' },
  ]);
  expect(explain(run, 5)).toEqual(['cause 3', 'cause 0']);
});

it('shows what a node logged in a step, at its input and at its effects', () => {
  const run = open('messages', [
    { at: 0, kind: 'send', node: 'n0', peer: 'n1', type: 'cas', label: 'cas x 1→2' },
    { at: 1, kind: 'deliver', node: 'n1', peer: 'n0', type: 'cas', cause: 0 },
    { at: 1, kind: 'note', node: 'n1', cause: 1, data: 'Error: no x\n  at node.js:3' },
    { at: 2, kind: 'note', node: 'n1', data: 'of another step' },
    { at: 3, kind: 'crash', node: 'n1', cause: 1 },
  ]);
  const readLog = (event: number) => listRows(run, event).filter((row) => row.startsWith(': '));
  const lines = [': Error: no x', ':   at node.js:3'];
  expect([0, 1, 2, 4].map(readLog)).toEqual([[], lines, lines, lines]);
  expect(getLabelsOfMessage(run.trace, 0).texts).toEqual(['cas x 1→2', 'cas']);
  // Nothing says that the message was still queued at the crash.
  expect(findWaits(run.trace, run.spans)).toEqual([]);
});

it('shows the whole log of a step whose notes omit some lines', () => {
  const run = open('messages', [
    { at: 0, kind: 'send', node: 'n0', peer: 'n1', type: 'cas' },
    {
      at: 1,
      kind: 'deliver',
      node: 'n1',
      type: 'cas',
      cause: 0,
      details: { log: 'Got cas\nno x' },
    },
    { at: 1, kind: 'note', node: 'n1', cause: 1, data: 'no x' },
  ]);
  const readLog = (event: number) => listRows(run, event).filter((row) => /^(?:log)?: /.test(row));
  for (const event of [1, 2]) expect(readLog(event)).toEqual([': Got cas', ': no x']);
});

it('does not cut a text inside a surrogate pair', () => {
  expect(shorten('a😀😀😀', 5)).toBe('a😀…');
});

function open(
  content: Content,
  events: readonly DraftEvent[],
  others: Partial<Draft> = {},
): OpenRecording {
  const nodes = [...new Set(events.map(({ node = '' }) => node))].map((name) => {
    return { name, group: '' };
  });
  const empty = { isLogical: false, summary: '', notices: [], verdicts: [] };
  const built = buildRecording({ ...empty, content, nodes, events, ...others }, 'test', 0);
  assert(built.ok, 'the draft is valid');
  return openRecording(built.value, 'test');
}

function listRows(run: OpenRecording, event: number): readonly string[] {
  return getRecordedDetails(run, event)
    .flatMap(({ rows }) => rows)
    .map(({ name, words, event: link }) => `${name}: ${words}${link < 0 ? '' : ` → ${link}`}`);
}

function explain({ trace }: OpenRecording, event: number): readonly string[] {
  const reasons = listReasons(trace, event, { showAll: false, isRecorded: true });
  return reasons.map(({ kind, event: other }) => `${kind} ${other}`);
}

function search({ trace }: OpenRecording, text: string): readonly number[] {
  const find = parseQuery(text, trace.data.annotations?.isLogical);
  expect(find.errors).toEqual([]);
  const started = startSearch(trace, { find, all: true, selected: null });
  started.advance(trace.length);
  return started.found;
}
