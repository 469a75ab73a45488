import { gzipSync, strToU8 } from 'fflate';
import { expect, it } from 'vitest';
import { listCells } from '../notation/answer-key.ts';
import { generateSketch } from '../generate.ts';
import { solveHistory } from '../history/solve.ts';
import { readSketch } from '../read.ts';
import { SKETCH_KINDS } from '../notation/sketch.ts';
import { readAnnotation } from '../../trace/annotation-columns.ts';
import { toInputFile } from '../../formats/imports/given.ts';
import { findCandidate } from './candidate.ts';
import { readSketchFile } from './read.ts';

const STALE = '# A stale read\nC2:           |--Rx0--|\n\nC1: |--Wx1--|';
const WAVERING = 'A: W(x)1\nB: W(x)2\nC:       R(x)1 R(x)2 R(x)1';
const BLANK = 'C1: |--Wx1--|\nC2:           |--Rx?--|';

it.each([
  'P: a b c\nQ: d e',
  'गीता: कि खी\nमोहन: गु घे',
  'Client: start ask>request wait done<reply\nServer: boot got<request answer>reply',
  'Client: start send(request)\nServer: boot recv(request) stop',
  'P: a b\nQ: c d\na->d',
  'Alice: write(x,1) read(y)=0\nBob: write(y,1)',
  '// Two calls\n[--W(x)1--]\n   [--R(x)1--]',
  'S1: 1 1 3\nS2: 1 2\ndown: S2',
  'Oslo 1 1 2\nLima 1 1',
  'S1: (put,1) (get,2)\nS2: (put,1)',
  ...SKETCH_KINDS.map((kind) => generateSketch({ kind, level: 3, seed: 1 })),
])('takes %j for a sketch', (text) => {
  expect(read(text)).toMatchObject({ ok: true });
});

it.each([
  ['C1: |--Wx1--|\n\nC2:  |--Qx1--|', 'Row 3, column 9'],
  ['P: a>m1 b @\nQ: c<m1', 'Row 1, column 11'],
  ['Client: start ask>request\nServer boot got<request', 'Row 2, column 1'],
  ['S1: 1 1 2\nS1: 1 1', 'Row 2, column 1'],
  [`P: ${'a '.repeat(2000)}\nQ: ${'b '.repeat(2000)}`, 'A sketch can have 8,000 characters'],
])('locates mistake %#', (text, place) => {
  expect(read(text).error).toContain(place);
});

it.each([
  'Note: buy milk\nTodo: call Ann',
  'Q: Is this a sketch?\nA: No it is not',
  'INFO: client->server\nWARN: server->client',
  '12:00:01 started\n12:00:02 read(x) failed',
  'port: 8080\nretries: 3',
  'cpu: 4 7 9\nmem: 12 13 12',
  '1 2 3\n1 5 6',
  'From: Ann <ann>\nTo: Bob <bob>',
  'let names: Promise<string> | undefined;',
  'open(path);\nwrite(x, 1);\nreturn read(x);',
  '.\n├── src\n│   └── read\n└── docs',
  '| name | size |\n|---|---|\n| a | 1 |',
  '0 :invoke :write 1\n0 :ok :write',
  '{"events": [{"process": "P: a>m1"',
  'client {"client":1}\nP: a>m1 b\nserver {"client":1, "server":1}\nQ: c<m1 d',
])('does not take %j for a sketch', (text) => {
  expect(read(text)).toBeNull();
});

it('reads UTF-16, a byte order mark, any line ending and gzip', () => {
  const windows = `\ufeff${STALE.replaceAll('\n', '\r\n')}`;
  const units = Uint16Array.from(windows, (character) => character.charCodeAt(0));
  const forms = [windows, new Uint8Array(units.buffer), STALE.replaceAll('\n', '\r')];
  forms.push(gzipSync(strToU8(STALE)));
  for (const form of forms) expect(read(form).value.text).toBe(STALE);
});

it('names rows in a verdict and in an order', () => {
  expect(judge(STALE, 'linearizable').failures).toMatchObject([{ line: 2 }]);
  const [{ steps }] = judge(STALE, 'sequential').orders;
  expect(steps).toMatchObject([{ process: 'C2', line: 2 }, { line: 4 }]);
});

it('converts a history with its rows as lanes and as lines', () => {
  const { trace, verdicts, title } = read(STALE).value.convert({}).value.recording;
  expect([title, ...trace.nodes.map(({ name }) => name)]).toEqual(['A stale read', 'C2', 'C1']);
  expect(readAnnotation(trace, verdicts[0].culprit).line).toBe(2);
});

it('gives the sketch’s own answer on causal consistency', () => {
  const outcomes = new Set();
  const generated = Array.from({ length: 20 }, (_, seed) => {
    const values = [0, 1, 2].map((place) => 1 + ((seed >> place) & 1));
    return `A: W(x)1\nB: W(x)2 R(x)${seed % 3}\nC: ${values.map((one) => `R(x)${one}`).join(' ')}`;
  });
  for (const text of [WAVERING, STALE, ...generated]) {
    const [{ answer }] = listCells(solveHistory(readSketch(`${text}\nask: causal`).value));
    const outcome = answer.value ? 'holds' : 'violated';
    expect(judge(text, 'causal').outcome, text).toBe(outcome);
    const { recording } = read(text).value.convert({ consistency: 'causal' }).value;
    expect(recording.verdicts, text).toMatchObject([{ outcome }]);
    outcomes.add(outcome);
  }
  expect(outcomes.size).toBe(2);
  expect(judge(WAVERING, 'weak-causal').verdict).toBe('weakly causally consistent');
});

it.each([
  ['A: W(x)1\nB: R(x)0', 'linearizable', 'unknown'],
  ['A: W(x)1\nB: R(x)?', 'linearizable', 'unknown'],
  ['A: W(x)1\nB: R(x)0', 'sequential', 'holds'],
  ['A: W(x)1\nB: R(x)2', 'linearizable', 'violated'],
  ['A: W(x)1\nB: R(x)0\nask: sequential', 'linearizable', 'unknown'],
  ['A: |-Wx1-|\nB:       |-Rx0-|\nask: causal', 'linearizable', 'unknown'],
  ['A: |-Wx1-|\nB:         |-Rx0-|\nask: causal', 'linearizable', 'violated'],
  ['A: Wx1 Wx2 Wx3 Wx4 Wx5\nB: Rx0\nask: causal', 'causal', 'holds'],
])('judges %j, whose rows may be only lists, as %s: %s', (text, consistency, outcome) => {
  expect(judge(text, consistency).outcome).toBe(outcome);
  const { verdicts } = read(text).value.convert({ consistency }).value.recording;
  expect(verdicts).toMatchObject(text.includes('?') ? [] : [{ outcome }]);
  const settled = read(text).value.prepareJudging({ consistency, assume: ['drawn-times'] });
  expect(settled.value.judge().outcome).not.toBe('unknown');
});

it('lists the values of a blank, and converts it without a verdict', () => {
  expect(judge(BLANK, 'linearizable').values).toEqual(['1']);
  expect(judge(BLANK, 'sequential').sentence).toBe('R(x)? can return 0 or 1.');
  expect(judge(`${BLANK} |--Rx7--|`, 'causal').verdict).toBe('not causally consistent');
  expect(read(BLANK).value.convert({}).value.recording.verdicts).toEqual([]);
});

it.each([
  ['P: a>m\nQ: b<m', {}, '“lightcone open”'],
  [STALE, { initial: 1 }, '“initial: x=1”'],
  [STALE, { model: 'queue' }, 'Omit the model'],
  [STALE, { consistency: 'serializable' }, 'applies to transactions'],
  [`${STALE}\nC3: cas(x,0,1)`, { consistency: 'causal' }, 'line 5 invokes cas'],
])('refuses to judge %j with %j', (text, options, message) => {
  expect(read(text).value.prepareJudging(options).error).toContain(message);
});

it('converts a diagram, and refuses logs', () => {
  const { trace } = read('P: a>m\nQ: b<m').value.convert({}).value.recording;
  expect(trace.nodes.map(({ name }) => name)).toEqual(['P', 'Q']);
  expect(read('S1: 1 2\nS2: 1').value.convert({}).error).toContain('“lightcone open”');
});

it.each([
  ['rows', 'P1: |--W(x)1--|\n'.repeat(9000)],
  ['one row of calls', `A: ${'|-W(x)1-| '.repeat(120_000)}`],
  ['one row of events', `P: a>m ${'b c '.repeat(20_000)}\nQ: d<m`],
  ['one log', `S1: ${'1 '.repeat(40_000)}\nS2: 1`],
  ['one bar', `A: |--W(x)1${'-'.repeat(70_000)}|`],
  ['its caption', `${'# 标题\n'.repeat(20_000)}A: |--W(x)1--|`],
])('names the limit of a sketch that is long in %s', (_, text) => {
  expect(read(text).error).toContain('A sketch can have 8,000 characters.');
});

it('has no verdict and no conversion if the width of a tab decides', () => {
  const text = 'A: |----Wx1----|\nB:\t\t|-Rx0-|';
  const advice = /^Row 2, column 5: .* tabs are 4 columns wide .* Replace the tabs with spaces/;
  expect(judge(text)).toMatchObject({
    verdict: 'unknown',
    sentence: expect.stringMatching(advice),
  });
  expect(judge(text.replace('Rx0', 'Rx?')).verdict).toBe('unknown');
  expect(read(text).value.convert({ consistency: 'sequential' }).error).toMatch(advice);
  expect(judge(`${text}\nask: causal`).verdict).toBe('unknown');
});

it('reads on if the width of a tab changes an overlap, but not the verdict', () => {
  const text = 'A: |----Wx1----|\nB:\t\t|-Rx1-|';
  expect(judge(text)).toMatchObject({ verdict: 'linearizable', warnings: [] });
  expect(read(text).value.convert({}).ok).toBe(true);
  expect(judge(text.replace('Rx1', 'Rx0'), 'sequential').verdict).toBe('sequentially consistent');
});

function read(content) {
  const bytes = typeof content === 'string' ? strToU8(content) : content;
  const candidate = findCandidate([toInputFile('sketch.txt', bytes)], {});
  return candidate && readSketchFile(candidate);
}

function judge(text, consistency) {
  return read(text).value.prepareJudging({ consistency }).value.judge();
}
