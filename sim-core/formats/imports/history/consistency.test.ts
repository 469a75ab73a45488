/** The choice of a consistency model for an imported history, in the diagram and in `judge`. */
import { strToU8 } from 'fflate';
import { expect, it } from 'vitest';
import { readRecording } from '../../exchange/recording/read.ts';
import { exportRecording } from '../../export.ts';
import { toInputFile } from '../given.ts';
import { judgeInput, readForJudging } from '../../open/judge-files.ts';
import { openFiles } from '../../open/open.ts';

const TEXTBOOK = { initial: 0, assume: ['stored-writes'] };
const STALE = '0:x:write:1 1:x:read:1 2:x:read:0';
const MISSED = '0:x:write:1 1:y:write:1 0:y:read:0 1:x:read:0';
const OVERTAKEN = '0:x:write:1 0:z:write:1 0:y:write:1 1:y:read:1 1:x:read:0';
const WAVERING = '0:x:write:1 1:x:write:2 2:x:read:1 2:x:read:2 2:x:read:1';

it.each([
  [STALE, 'linearizable', 'Key x is not linearizable'],
  [STALE, 'sequential', 'Sequentially consistent'],
  [MISSED, 'sequential', 'Not sequentially consistent'],
  [MISSED, 'causal', 'Causally consistent'],
  [OVERTAKEN, 'causal', 'Not causally consistent'],
  [WAVERING, 'causal', 'Not causally consistent'],
  [WAVERING, 'weak-causal', 'Weakly causally consistent (definitions differ)'],
])('shows %s under %s as “%s”, as judge does', (calls, consistency, title) => {
  const { recording, choices } = convert(calls, consistency).value;
  expect(recording.verdicts).toMatchObject([{ title, outcome: judge(calls, consistency).outcome }]);
  const offered = ['linearizable', 'sequential', 'causal', 'weak-causal'];
  expect(choices.model.consistency).toEqual({ chosen: consistency, offered });
});

it.each([
  ['0:x:write:1 1:y:write:2 0:y:read:2', 'linearizable', ['0 2 4']],
  [STALE, 'sequential', ['4 0 2']],
  [MISSED, 'causal', ['0 4 2', '2 6 0']],
  [WAVERING, 'weak-causal', ['0 4', '0 2 6', '2 0 8']],
])('draws and reports the same valid orders of %s under %s', (calls, consistency, orders) => {
  const drawn = convert(calls, consistency).value.recording.verdicts[0].evidence.orders;
  expect(drawn.map(({ steps }) => steps.map(({ begun }) => begun).join(' '))).toEqual(orders);
  const reported = judge(calls, consistency).orders;
  expect(reported.map(({ steps }) => steps.map(({ line }) => line - 1).join(' '))).toEqual(orders);
});

it('draws the causal path to a stale read', () => {
  const [{ evidence, culprit }] = convert(OVERTAKEN, 'causal').value.recording.verdicts;
  const [{ steps, stuck }] = evidence.orders;
  expect([...steps, stuck].map(({ begun }) => begun)).toEqual([0, 4, 6, 8]);
  expect(culprit).toBe(8);
});

it('keeps the titles of orders in a recording', () => {
  const { text } = exportRecording(convert(MISSED, 'causal').value, 'recording', {}).value;
  const { verdicts, notices } = readRecording(text).value;
  expect(verdicts[0].evidence.orders[1].title).toBe('An order that explains the reads of p1');
  expect(notices).toEqual([]);
});

it('reports orders up to 30 operations, and the definitions of causal up to 500', () => {
  const judgeWrites = (count) => judge(`${'0:x:write:1 '.repeat(count - 1)}0:x:read:1`, 'causal');
  const fields = [30, 31, 500, 501]
    .map(judgeWrites)
    .map((one) => [!!one.orders, !!one.definitions]);
  expect(fields.join(' ')).toBe('true,true false,true false,true false,false');
});

it('offers causal consistency only for reads and writes', () => {
  const calls = '0:x:write:1 0:x:cas:[1,2]';
  expect(convert(calls, 'sequential').value.choices.model.consistency.offered).not.toContain(
    'causal',
  );
  expect(convert(calls, 'causal').error).toContain('but line 3 invokes cas.');
  expect(convert(calls, 'causal', 'none').error).toContain('needs a model');
});

it('exports EDN only if the chosen verdict stays', () => {
  const toEdn = (calls) => exportRecording(convert(calls, 'sequential').value, 'edn', {});
  expect(toEdn(STALE).value.text).toContain('judge with --consistency sequential');
  expect(toEdn('0:x:write:1 0:x:read:0').error).toContain('another verdict');
});

/** @param calls one after another, each as process:key:operation:value */
function toFiles(calls) {
  const lines = calls.split(' ').flatMap((call) => {
    const [process, key, f, value] = call.split(':');
    const fields = `:process ${process} :f :${f} :key :${key} :value ${value}`;
    return [`{:type :invoke ${fields}}`, `{:type :ok ${fields}}`];
  });
  return [toInputFile('calls.edn', strToU8(lines.join('\n')))];
}

function convert(calls, consistency, model = 'cas-register') {
  return openFiles(toFiles(calls)).value.convert({ ...TEXTBOOK, consistency, model });
}

function judge(calls, consistency) {
  const options = { ...TEXTBOOK, consistency };
  return judgeInput(readForJudging(toFiles(calls), options).value, options);
}
