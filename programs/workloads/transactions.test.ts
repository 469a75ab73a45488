/** `test` and `judge` give one verdict on one history of transactions. */
import { describe, expect, it } from 'vitest';
import { findConsistency } from '../../sim-core/checkers/consistency.ts';
import { listAllModels } from '../../sim-core/checkers/transactions/levels.ts';
import { formatForm, toForm } from '../../sim-core/formats/exports/edn/forms.ts';
import { toInputFile } from '../../sim-core/formats/imports/given.ts';
import { judgeInput, readForJudging } from '../../sim-core/formats/open/judge-files.ts';
import { openFiles } from '../../sim-core/formats/open/open.ts';
import { createDatabase, separate } from './testing/clusters.ts';
import { createWorkload, drawRequests, drive } from './testing/drive.ts';

const RESULTS = '{:net {:send-count 1}, :workload {:valid? true}, :valid? true}';

/** One transaction per text: `x=1` writes, and `x?1` reads 1. Each goes to the next node. */
function replay(...texts) {
  const requests = texts.map((text) => ({
    txn: [...text.matchAll(/(\w)([=?])(\d?)/g)].map(([, key, sign, value]) => {
      return [sign === '=' ? 'w' : 'r', key, value ? Number(value) : null];
    }),
  }));
  return drive(createWorkload('txn-rw-register'), (body) => body, requests);
}

/** Each is allowed up to another level. */
const HISTORIES = [
  replay('x=8 x?9', 'x=9'),
  replay('x=1 x=2', 'x?1'),
  replay('x? x=1', 'x? x=2'),
  replay('x? y=1', 'y? x=1', 'x?1'),
  replay('x=1', 'x?', 'x?1'),
  replay('x=1', 'x?1'),
];

it.each(listAllModels())('both commands agree on %s, also in a Maelstrom run', (model) => {
  expect(findConsistency(model).ok).toBe(true);
  const logs = [`--consistency-models ${model} `, `:consistency-models [:${model}]`];
  HISTORIES.forEach((history, index) => {
    const tested = test('txn-rw-register', [model], history).outcome;
    expect(judge(history, { consistency: model })).toEqual(tested);
    expect(judge(history, {}, `--node-count 2 ${logs[index % 2]}`)).toEqual(tested);
  });
});

it.each([
  ['repeatable-read', 'violated violated violated violated holds holds'],
  ['strong-session-serializable', 'violated violated violated violated holds holds'],
  ['PL-2+', 'violated violated unknown holds holds holds'],
  ['causal', 'violated unknown unknown unknown holds holds'],
  ['causal,PL-SS', 'violated violated violated violated violated holds'],
])('%s is unknown if only a weaker level is known to hold', (consistency, outcomes) => {
  expect(HISTORIES.map((history) => judge(history, { consistency })).join(' ')).toBe(outcomes);
  expect(openFiles(toFiles(HISTORIES[0])).value.convert({ consistency }).ok).toBe(true);
});

it.each([
  ['read-uncommitted', true],
  ['snapshot-isolation', false],
])('a dirty write violates %s, with a remark if Maelstrom misses it', (model, isMissed) => {
  const history = replay('x=8 x?9', 'x=9');
  const { sentence } = createWorkload('txn-rw-register', { consistencyModels: [model] }).check(
    history,
  );
  const options = { consistency: model };
  const { failures } = judgeInput(readForJudging(toFiles(history), options).value, options);
  for (const text of [sentence, failures[0].sentence]) {
    expect(text).toContain('read x = 9 after its own write of 8');
    expect(text.includes('Maelstrom and Elle miss this')).toBe(isMissed);
  }
});

describe.each(['txn-rw-register', 'txn-list-append'])('%s', (name) => {
  it.each([
    ['stores nothing', () => (body) => createDatabase()(body), ['another transaction’s']],
    ['does not replicate', () => separate(createDatabase), ['another node’s']],
    ['is correct', createDatabase, []],
  ])('has the same doubt in both commands if it %s', (_, create, parts) => {
    const workload = createWorkload(name);
    const history = drive(workload, create(), drawRequests(workload, 40));
    const tested = test(name, ['read-uncommitted'], history);
    const warnings = parts.map((part) => expect.stringContaining(part));
    expect(tested).toEqual({ outcome: 'holds', warnings });
    const log = ':nodes ["n0" "n1"]\n :concurrency 4\n :consistency-models [:read-uncommitted]';
    const { verdicts } = openFiles(toFiles(history, log)).value.convert({}).value.recording;
    const doubts = verdicts.filter(({ outcome }) => outcome === 'unknown');
    expect(doubts.map(({ sentence }) => sentence)).toEqual(warnings);
  });
});

function test(name, consistencyModels, history) {
  const { verdicts, warnings } = createWorkload(name, { consistencyModels }).check(history);
  return { outcome: verdicts[0].outcome, warnings: warnings.map((one) => one.sentence).sort() };
}

/** `test` decides over all runs whether anything was tested, so that is assumed here. */
function judge(history, given, log?: string) {
  const options = { ...given, assume: ['stored-writes'] };
  return judgeInput(readForJudging(toFiles(history, log), options).value, options).outcome;
}

/** With a log, the files are a Maelstrom run, whose entries do not name their nodes. */
function toFiles(history, log?: string) {
  const entries = history.flatMap(({ server, input, value }) => {
    const common = { process: Number(server.slice(1)), f: 'txn', ...(!log && { node: server }) };
    return [
      { ...common, type: 'invoke', value: input },
      { ...common, type: 'ok', value },
    ];
  });
  const texts = {
    'history.edn': formatForm(toForm(entries)),
    ...(log && { 'jepsen.log': log, 'results.edn': RESULTS }),
  };
  return Object.entries(texts).map(([name, text]) => toInputFile(`run/${name}`, Buffer.from(text)));
}
