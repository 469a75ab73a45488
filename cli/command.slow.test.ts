/** End-to-end tests of every command and every kind of invalid input, in a real process. */
import { execFile, spawn } from 'node:child_process';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { CATALOGUE } from '../scenarios/catalogue.ts';
import { SCENARIOS as MODELS } from '../scenarios/models/scenarios.ts';
import { toParameterCard } from '../sim-core/lesson/lesson.ts';
import { writeLink } from '../sim-core/spec/link.ts';
import type { Intervention } from '../sim-core/spec/spec.ts';
import { CURRENT_STAMP, packStamp } from '../sim-core/spec/stamp.ts';
import { runLightcone, type ProcessOutput } from './testing/command.ts';

const STAMP = packStamp(CURRENT_STAMP);

const root = fileURLToPath(new URL('..', import.meta.url));
const launcher = join(root, 'lightcone.js');

/** Runs the command from a directory outside the project. */
function lightcone(...args: string[]): Promise<ProcessOutput> {
  return runLightcone(args, tmpdir());
}

/** Runs the command with `input` on standard input. */
function pipeInto(input: string, ...args: string[]): Promise<ProcessOutput> {
  return runLightcone(args, tmpdir(), input);
}

async function expectRejection(...args: string[]): Promise<string> {
  const { exit, out, error } = await lightcone(...args);
  expect({ exit, out }).toEqual({ exit: 2, out: '' });
  expect(error).toMatch(/^[^\n]*[.?]\n$/);
  return error;
}

const id = 'store/counter';
const drop: Intervention = { do: 'drop', from: 'A', to: 'server', type: 'get', n: 0, copy: 0 };

function linkWith(intervention: Intervention): string {
  const spec = { scenario: id, parameters: {}, seed: 7, interventions: [intervention] };
  return writeLink({ spec, view: {} });
}

describe.concurrent('lightcone', () => {
  test('list --json works through npm', async () => {
    const args = ['run', '-s', 'lightcone', '--', 'list', '--json'];
    const out = await new Promise<string>((resolve, reject) => {
      execFile('npm', args, { cwd: root }, (failure, out) =>
        failure ? reject(failure) : resolve(out),
      );
    });
    const entries = [...CATALOGUE, ...MODELS.map(({ lesson }) => lesson)].map(
      ({ id, title, concept, setting, seed, variants, source, parameters }) => ({
        id,
        title,
        concept: concept ?? null,
        setting: [setting, variants[0]?.rule].join(' ').trim(),
        source: source.where ? `${source.document}, ${source.where}` : source.document,
        variants: variants.map((variant) => variant.id),
        seed,
        parameters: parameters.map(toParameterCard),
        tolerates: expect.any(Object),
      }),
    );
    expect(JSON.parse(out)).toEqual(entries);
  });

  test('replaying the link that run prints gives the same run', async () => {
    const ran = await lightcone('run', id, '--seed', '9', '--think', '10', '--json');
    const run = JSON.parse(ran.out);
    expect({ ...ran, out: '' }).toEqual({ exit: 0, out: '', error: '' });
    expect(Object.keys(run)).toEqual([
      'scenario',
      'variant',
      'seed',
      'events',
      'fingerprint',
      'verdicts',
      'measured',
      'link',
    ]);
    expect(run).toMatchObject({ scenario: id, variant: 'get-and-update', seed: 9 });
    expect(Object.keys(run.verdicts[0])).toEqual(['claim', 'outcome', 'sentence', 'witness']);
    expect(run.link).toBe(
      `#/${id}?variant=get-and-update&seed=9&think=10&fp=${run.fingerprint}&v=${STAMP}`,
    );

    const again = await lightcone('replay', `https://example.org/lab/${run.link}`, '--json');
    expect(again.exit).toBe(0);
    expect(JSON.parse(again.out)).toEqual({
      ...run,
      same: true,
      replay: `The run is identical (fingerprint ${run.fingerprint}).`,
    });
  });

  test('run prints a summary, or a transcript with --transcript', async () => {
    const [text, lines] = await Promise.all([
      lightcone('run', id, '--variant', 'compare-and-swap'),
      lightcone('run', id, '--variant', 'compare-and-swap', '--transcript'),
    ]);
    expect(text.out).toMatch(
      /^store\/counter, compare-and-swap, seed \d+\n\n {2}✓ never +update-lost {2}/,
    );
    expect(text.out).toMatch(/\n {2}fingerprint +[0-9a-f]{16}\n {2}link +#\/store\/counter\?/);
    expect(lines.out).toMatch(/^ +\d+\.\d{3} {2}\S/);
    expect(lines.out.trimEnd().split('\n').length).toBeGreaterThan(20);
    expect([text.exit, lines.exit]).toEqual([0, 0]);
  });

  test('replay reports whether the lesson or the engine has changed', async () => {
    const link = `#/${id}?seed=7&fp=0123456789abcdef`;
    const [scenario, engine] = await Promise.all([
      lightcone('replay', `${link}&v=${STAMP}`),
      lightcone('replay', `${link}&v=999`, '--json'),
    ]);
    expect([scenario.exit, engine.exit]).toEqual([1, 1]);
    expect(scenario.out.replace(/\s+/g, ' ')).toContain('the lesson has changed since.');
    expect(JSON.parse(engine.out)).toMatchObject({ same: false });
    expect(engine.error).toMatch(/the engine has changed since \(from format 999 to \d+\)\.\n$/);
  });

  test('replay reports an intervention that does not apply', async () => {
    const [found, lost] = await Promise.all([
      lightcone('replay', linkWith(drop)),
      lightcone('replay', linkWith({ ...drop, n: 99 })),
    ]);
    expect({ ...found, out: '' }).toEqual({ exit: 0, out: '', error: '' });
    expect(found.out).toMatch(/\?\s+The link has no\s+fingerprint/);
    expect(lost.exit).toBe(2);
    expect(lost.out).toMatch(/fingerprint +[0-9a-f]{16}/);
    expect(lost.error).toBe(
      'The intervention “drop get 100 from A to server” matched nothing in this run.\n',
    );
  });

  test('diff names the first event in which two runs differ', async () => {
    const link = `#/${id}?seed=7`;
    const [same, dropped, json] = await Promise.all([
      lightcone('diff', link, `https://example.org/lab/${link}&tab=state`),
      lightcone('diff', link, linkWith(drop)),
      lightcone('diff', link, `#/${id}?seed=8`, '--json'),
    ]);
    expect({ ...same, out: '' }).toEqual({ exit: 0, out: '', error: '' });
    expect(same.out).toMatch(/^The runs are identical: [0-9a-f]{16}\.\n$/);
    expect(dropped).toMatchObject({ exit: 1, error: '' });
    expect(dropped.out).toMatch(
      /^First difference\. In the first run, .*server receives get 1 from A .*In the second, at /,
    );
    const { same: equal, sentence, first, second } = JSON.parse(json.out);
    expect(sentence).toMatch(/A sets its think timer to \S+ ms in the first run and \S+ ms in/);
    expect([json.exit, equal]).toEqual([1, false]);
    expect(first.event).not.toEqual(second.event);
    expect(first.link).toContain(`seed=7&fp=${first.fingerprint}`);
    expect(second.link).toContain(`seed=8&fp=${second.fingerprint}`);
  });

  test('diff reports different verdicts for the same messages', async () => {
    const links = ['own-clocks', 'a-new-session'].map((variant) => {
      return `#/raft/expired-session?seed=2&variant=${variant}`;
    });
    const { out } = await lightcone('diff', ...links);
    expect(out).toMatch(/ same messages and timers: \w+\. .*: same-log-other-state\.\n$/);
  });

  test('diff warns about an outdated link', async () => {
    const lost = await lightcone('diff', `#/${id}?seed=7`, linkWith({ ...drop, n: 99 }));
    expect(lost.exit).toBe(0);
    expect(lost.error).toBe(
      'In the second link: The intervention “drop get 100 from A to server” ' +
        'matched nothing in this run.\n',
    );
    const old = await lightcone('diff', `#/${id}?seed=7&fp=0123456789abcdef&v=1`, `#/${id}?seed=7`);
    expect(old.error).toMatch(/^In the first link: The run differs from the one in the link/);
  });

  test('check gives the same rows on one core and on two', async () => {
    const args = ['check', id, 'store/shared-value', '--seeds', '30', '--json'];
    const [one, two] = await Promise.all([
      lightcone(...args, '--cores', '1'),
      lightcone(...args, '--cores', '2'),
    ]);
    expect(one).toEqual(two);
    expect({ ...one, out: '' }).toEqual({ exit: 0, out: '', error: '' });
    const rows = JSON.parse(one.out);
    expect(Object.keys(rows[0])).toEqual([
      'scenario',
      'variant',
      'claim',
      'expect',
      'stated',
      'runs',
      'violated',
      'unknown',
      'tested',
      'rate',
      'ok',
      'sentence',
    ]);
    const scenarios = new Set(rows.map(({ scenario }: { scenario: string }) => scenario));
    expect([...scenarios]).toEqual(['store/shared-value', id]);
  });

  test('check reports claims that were not exercised', async () => {
    const args = ['check', 'kvs/commit-merge', '--variant', 'no-merge', '--seeds', '2'];
    const { exit, out } = await lightcone(...args);
    expect(exit).toBe(0);
    expect(out).toMatch(/\n {2}– {2}not exercised .* read-your-writes/);
    expect(out).toMatch(/\n\d+ of \d+ expectations are met; the others were not exercised\.\n$/);
  });

  test('check prints a row per claim and a summary', async () => {
    const { exit, out, error } = await lightcone('check', id, '--seeds', '5');
    expect({ exit, error }).toEqual({ exit: 0, error: '' });
    expect(out).toMatch(
      /^store\/counter, get-and-update\n {2}✓ {2}update-lost {12}Violated in \d of 5 runs/,
    );
    expect(out).toMatch(
      / update-lost {12}never happens \(model-checked, \d\d states, stored\)\. No violation in 5/,
    );
    expect(out).toMatch(/ Model checking used the minimal model\. Budgets: no crash,/);
    expect(out).toMatch(/\nAll \d+ expectations are met\.\n$/);
  });

  test('check --variant gives the same rows as a check of all variants', async () => {
    const args = ['check', id, '--seeds', '5', '--json'];
    const [all, one] = await Promise.all([
      lightcone(...args),
      lightcone(...args, '--variant', 'compare-and-swap'),
    ]);
    const wanted = JSON.parse(all.out).filter(
      ({ variant }: { variant: string }) => variant === 'compare-and-swap',
    );
    expect(wanted.length).toBeGreaterThan(0);
    expect(JSON.parse(one.out)).toEqual(wanted);
  });

  test('judge accepts the output of run --history', async () => {
    const swap = ['run', 'store/put-versus-update', '--variant', 'compare-and-swap', '--history'];
    const { out: history } = await lightcone(...swap);
    const judge = ['judge', '--json', '-'];
    const [free, none] = await Promise.all([
      pipeInto(history, ...judge),
      pipeInto(history, ...judge, '--initial', '{"car": null}'),
    ]);
    expect([free.exit, none.exit]).toEqual([0, 1]);
    expect(JSON.parse(free.out)).toMatchObject([{ file: '-', verdict: 'linearizable' }]);
    expect(JSON.parse(none.out)).toMatchObject([{ file: '-', verdict: 'not linearizable' }]);
  });

  test('exits cleanly if the reader closes the pipe', async () => {
    const exit = await new Promise((resolve) => {
      const child = spawn(process.execPath, [launcher, 'list', '--json'], { cwd: tmpdir() });
      let error = '';
      child.stderr.on('data', (data) => (error += String(data)));
      child.stdout.destroy();
      child.on('close', (code) => resolve({ code, error }));
    });
    expect(exit).toEqual({ code: 0, error: '' });
  });

  test.each([
    ['command', ['chek'], 'Unknown command “chek”. Did you mean check?'],
    ['help topic', ['help', 'chekc'], 'Unknown command “chekc”. Did you mean check?'],
    ['command with --help', ['chekc', '--help'], 'Unknown command “chekc”. Did you mean check?'],
    ['option', ['list', '--jsn'], 'Did you mean --json or --family? Run “lightcone help list”'],
    ['scenario', ['run', 'store/countr'], 'Did you mean store/counter,'],
    ['variant', ['run', id, '--variant', 'x'], 'store/counter has no variant “x”. Did you mean'],
    ['seed', ['run', id, '--seed', '4294967296'], 'from 0 to 4294967295, not 4294967296.'],
    ['count', ['check', '--seeds', '0'], 'a whole number from 1 to 1000000, not 0.'],
    ['malformed link', ['replay', '#/store/counter?x=1.zzzz'], 'damaged or cut off'],
    [
      'newer link',
      ['replay', '#/store/counter?x=7.zzzz'],
      'created by a newer version of Lightcone',
    ],
    ['oversized link', ['replay', `#/a?${'b=1&'.repeat(3000)}`], 'characters long'],
    ['history', ['judge', 'nowhere.json'], 'In nowhere.json: The file does not exist.'],
    ['model', ['judge', '--model', 'regster', '-'], 'Did you mean register,'],
    ['node', ['replay', linkWith({ ...drop, to: 'S9' })], 'unknown node “S9”. Did you mean A,'],
  ])('an invalid %s is rejected with an error message', async (_, args, sentence) => {
    expect(await expectRejection(...args)).toContain(sentence);
  });
});
