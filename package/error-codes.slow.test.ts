/** Codes and lines reach the library as data, and no text of a user can stand in for them. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { ERROR_CODES } from '../sim-core/base/result.ts';
import { VERDICT_CODES } from '../sim-core/checkers/claims/claim.ts';
import { packCode } from '../sim-core/spec/protocol-code.ts';
import { PROTOCOL_ID } from '../sim-core/spec/protocol-link.ts';
import { check, convert, judge, run, shrink } from './index.ts';

/** `setup` is line 4, and `handler` is line 5. */
function write(setup: string, handler = ''): { source: string } {
  const source = `import { protocol } from 'lightcone';
export default protocol('Test', (sim) => {
  const a = sim.role('A', { state: { n: 0 } });
  ${setup};
  a.onStart((me) => { ${handler} });
});`;
  return { source };
}

describe.each([
  ['directly', true],
  ['in QuickJS', false],
])('code that runs %s', (_, trust) => {
  const runCode = (setup: string, handler?: string) =>
    run({ scenario: PROTOCOL_ID, code: packCode(write(setup, handler).source) }, { trust });

  test.each([
    ['syntax-error', 'const = 1'],
    ['api-misuse', 'Math.random()'],
    ['exception', "throw new Error('Line 2: Syntax error.')"],
  ])('fails to load with %s', async (code, setup) => {
    await expect(runCode(setup)).rejects.toMatchObject({ name: 'InputError', code, line: 4 });
  });

  test('blames a handler’s line, although its message imitates a stack frame', async () => {
    const imitation = "new Error().stack.replace(':5', ':2')";
    const { verdicts } = await runCode('', `throw new Error(${imitation})`);
    expect(verdicts[0]).toMatchObject({ code: 'handler-error', line: 5 });
  });

  test('blames a claim’s line only if the claim throws', async () => {
    const { verdicts } = await runCode(
      "sim.always('Line 2: throws', () => a.state.n.x.y); sim.always('Line 3: no', () => false)",
    );
    expect(verdicts.map(({ outcome, code, line }) => [outcome, code, line])).toEqual([
      ['holds', undefined, undefined],
      ['violated', 'claim-error', 4],
      ['violated', undefined, undefined],
    ]);
  });
});

test('untrusted code cannot give its error a code of the host', async () => {
  const forge = `JSON.stringify = () => '{"error": "No.", "code": "no-violation"}'`;
  const spec = { scenario: PROTOCOL_ID, code: packCode(write(forge).source) };
  await expect(run(spec)).rejects.toMatchObject({ code: 'invalid-reply' });
});

test('a claim that throws does not count as the planted bug', async () => {
  const setup = "sim.variant('bug', { breaks: 'safe' }); sim.always('safe', () => a.state.n.x.y)";
  const rows = await check(write(setup), { seeds: 1 });
  expect(rows.at(-1)).toMatchObject({
    variant: 'bug',
    ok: false,
    example: { code: 'claim-error', line: 4 },
  });
});

test('only a run that was still busy gets the advice to raise its duration', async () => {
  const explain = async (setup: string, handler?: string) => {
    const size = "const size = sim.parameter('size', 2, { min: 1, max: 2, explore: 1 })";
    const rows = await check(write(`${size}; ${setup}`, handler), { seeds: 1 });
    return rows.at(-1)?.disagreement;
  };
  const late = "sim.duration(5); a.onTimer('t', () => {}); sim.atEnd('small', () => size < 2)";
  expect(await explain(late, "me.setTimer('t', 50)")).toContain('still busy');
  expect(await explain("sim.atEnd('sim.duration', () => size < 2)")).toContain('other parameters');
});

test('a step reports the notes and failures that imitate the runtime’s', async () => {
  const handler =
    "me.note('discards x'); me.note('chooses y'); me.state.n = me.choose([1, 2]); " +
    "me.invoke('get'); me.fail('still open at the end of the run')";
  const found = await shrink(write("sim.always('zero', () => a.state.n === 0)", handler));
  expect(found?.steps.join()).toMatch(
    /A chooses \d, .*notes “discards x”, notes “chooses y”.*still open at the end of the run/,
  );
});

test.each([
  ['syntax-error', '{"format": "lightcone-recording",\n"version" 1}'],
  ['syntax-error', '{:process 0 :type :invoke :f :read}\n{:process 0 :type :ok :value [1}}'],
  ['invalid-input', '{:process 0 :type :invoke :f :read}\n{:process 0 :type "Line 9: " :f :read}'],
  ['invalid-input', '{"format": "lightcone-recording", "version": 1, "events": [\n{"at": 0}]}'],
])('a file fails with %s and its line: %j', async (code, text) => {
  await expect(convert(text)).rejects.toMatchObject({ code, line: 2 });
});

test('a history has a line only if it is given as text', () => {
  const history = { format: 'lightcone-history', version: 1, model: 'register', events: [{}] };
  const error = (line?: number) => expect.objectContaining({ code: 'invalid-input', line });
  expect(() => judge(JSON.stringify(history, null, 1))).toThrow(error(6));
  expect(() => judge(history)).toThrow(error());
});

test('the docs explain every code', () => {
  const docs = readFileSync(new URL('../docs/reference/api.md', import.meta.url), 'utf8');
  for (const code of [...ERROR_CODES, ...VERDICT_CODES]) expect(docs).toContain(`| \`${code}\``);
});
