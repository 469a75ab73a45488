/** The commands on a user's protocol, started as a user starts them. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, describe, expect, test } from 'vitest';
import { runLightcone } from '../testing/command.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));
const folder = mkdtempSync(join(tmpdir(), 'lightcone-protocol-'));
afterAll(() => rmSync(folder, { recursive: true }));

const STARTER = readFileSync(join(root, 'examples/starter.ts'), 'utf8');
const BUGGY = STARTER.replace('if (!forgets)', 'if (false)');
const FAST = ['--seeds', '50', '--cores', '1', '--effort', '0'];

/** A slow machine logs lines of progress, which are not errors. */
const PROGRESS = /^(?:Searching |Guided search|Looking for |Shrinking: |\d+ of \d+ runs$).*\n/gm;

async function lightcone(...args) {
  const output = await runLightcone(args, folder);
  return { ...output, error: output.error.replace(PROGRESS, '') };
}

function save(name, content) {
  writeFileSync(join(folder, name), content);
  return name;
}

test('check prints which answers of a lesson can happen, and warns of an unused step', async () => {
  const lesson = readFileSync(join(root, 'examples/lesson.ts'), 'utf8');
  const file = save('lesson.ts', lesson.replace("{ timer: 'retry' }", "{ mark: 'retries' }"));
  const { exit, out } = await lightcone('check', file, ...FAST);
  expect(exit).toBe(0);
  expect(out).toMatch(/answer +“0” counts as impossible\. None of \d+ states has it\./);
  expect(out).toMatch(/answer +“20” can happen, as with seed \d+\./);
  expect(out).toMatch(/warning +None of \d+ runs shows the step in line \d+\./);
});

const withClaim = (claim) => STARTER.replace("  sim.always('applied", `  ${claim};\n$&`);

describe('files', () => {
  test('init writes the starter once, and quotes its name in the next commands', async () => {
    const first = await lightcone('init', 'new one.ts');
    expect(first.out).toContain('lightcone check "new one.ts"');
    expect(readFileSync(join(folder, 'new one.ts'), 'utf8')).toBe(STARTER);
    save('new one.ts', 'mine');
    expect(await lightcone('init', 'new one.ts')).toMatchObject({ exit: 2, out: '' });
    expect(readFileSync(join(folder, 'new one.ts'), 'utf8')).toBe('mine');
  });

  test('UTF-16 with CRLF gives the same run and link', async () => {
    const windows = Buffer.from(`\uFEFF${STARTER.replaceAll('\n', '\r\n')}`, 'utf16le');
    const plain = await lightcone('run', save('plain.ts', STARTER));
    expect(plain.out).toMatch(/^Deposit with a retry, main, seed 1\n/);
    expect(await lightcone('run', join(folder, save('from windows.mts', windows)))).toEqual(plain);
  });

  test('a missing file, a folder and a mistake are invalid input', async () => {
    mkdirSync(join(folder, 'folder'));
    const typo = save('typo.ts', STARTER.replace("client.on('done'", "client.onn('done'"));
    for (const [name, message] of [
      ['./none.ts', /^\.\/none\.ts: The file does not exist/],
      ['typo.tz', /^typo\.tz: The file does not exist\. Did you mean typo\.ts\?/],
      ['./folder', /^\.\/folder: This is a folder/],
      [typo, /^typo\.ts: Line 24: .*\n {2}24 \| client\.onn/],
    ]) {
      const error = expect.stringMatching(message);
      expect(await lightcone('check', name)).toEqual({ exit: 2, out: '', error });
    }
  });

  test('with --json, the last line of an error has its code and its line', async () => {
    const unclosed = save('unclosed.ts', STARTER.replace("client.on('done'", "client.on(('done'"));
    const broken = save('broken.json', '{"format": "lightcone-history",\n"version" 1}');
    for (const [args, details] of [
      [['check', unclosed], { code: 'syntax-error', line: expect.any(Number) }],
      [['judge', broken], { code: 'syntax-error', line: 2 }],
      [['replay', broken], { code: 'syntax-error', line: 2 }],
      [['grade', broken, '--pack', 'semester'], { code: 'syntax-error', line: 2 }],
      [['check', '--seeds', 'many'], { code: 'invalid-input' }],
    ]) {
      const { exit, out, error } = await lightcone(...args, '--json');
      expect({ exit, out }).toEqual({ exit: 2, out: '' });
      expect(JSON.parse(error.trimEnd().split('\n').at(-1)), args[0]).toEqual(details);
    }
  });
});

describe('check', () => {
  test('fails for a violation that only the search finds, and says why', async () => {
    const file = save('fast.ts', BUGGY.replace('[1, 20]', '[1, 2]'));
    const { exit, out } = await lightcone('check', file, ...FAST, '--json');
    const [main, planted] = JSON.parse(out).filter(({ claim }) => claim.startsWith('applied'));
    expect(exit).toBe(1);
    expect(main).toMatchObject({ ok: false, violated: 0, search: { steps: 3 } });
    expect(main.disagreement).toContain('timed: true');
    expect(planted).toMatchObject({ ok: true, violated: 0, sentence: 'Not violated in 50 runs.' });
  });

  test('warns about a wrong rate, and still passes', async () => {
    const source = STARTER.replace('[1, 20]', '[10, 20]').replace(
      "breaks: 'applied at most once'",
      "breaks: { 'applied at most once': 0.03 }",
    );
    const { exit, out } = await lightcone('check', save('rate.ts', source), ...FAST);
    expect(exit).toBe(0);
    expect(out).toMatch(/! +applied-at-most-once +seeds +Violated in \d\d of 50/);
    expect(out).toContain('See 1 warning above.');
  });

  test('names the budgets when only the seeds find a violation', async () => {
    const file = save(
      'small.ts',
      BUGGY.replace('  sim.network', '  sim.explore({ maxTimeouts: 0 });\n$&'),
    );
    const { exit, out } = await lightcone('check', file, ...FAST, '--variant', 'main');
    expect(exit).toBe(1);
    expect(out.replace(/\s+/g, ' ')).toMatch(/Only the seeds .*client\/retry never fires/);
    expect(out).toMatch(
      /bank\.balance = 20.*\n.*shrink small\.ts --variant main --claim applied.*\n {2}#\//,
    );
  });

  test('passes with a claim that is not checked, and a search that stops early', async () => {
    const file = save('timed.ts', withClaim("sim.always('soon', () => sim.now < 1000)"));
    const { exit, out } = await lightcone('check', file, ...FAST, '--states', '2');
    expect(exit).toBe(0);
    expect(out).toContain('Not checked.');
    expect(out).toContain('the search stopped early');
  });

  test('shards merge into the result of one machine', async () => {
    const file = save('sharded.ts', STARTER);
    for (const part of [1, 2]) {
      await lightcone('check', file, ...FAST, '--shard', `${part}/2`, '--out', `${part}.json`);
    }
    const merged = await lightcone('merge', '1.json', '2.json', '--trust');
    expect(merged).toEqual(await lightcone('check', file, ...FAST));
  });
});

describe('explore', () => {
  test('warns if a claim in breaks holds within the budgets of its flags', async () => {
    const args = ['explore', save('breaks.ts', STARTER), '--variant', 'forgets requests'];
    const { exit, error } = await lightcone(...args, '--timeouts', 'retry=0');
    expect([exit, error]).toEqual([
      1,
      expect.stringContaining('should break applied-at-most-once'),
    ]);
  });

  test('a possibility passes if it is reached, and fails if not', async () => {
    const write = (n) =>
      save(`p${n}.ts`, withClaim(`sim.possible('paid', () => bank.state.balance === ${n})`));
    expect(await lightcone('explore', write(10))).toMatchObject({ exit: 0, error: '' });
    expect(await lightcone('run', write(10))).toMatchObject({ exit: 0 });
    expect((await lightcone('explore', write(7))).error).toContain('paid should be possible');
  });

  test('exits with 2 if the protocol claims nothing', async () => {
    const bare = STARTER.replace(/sim\.always.*/s, '});').replace(/, \{ breaks.*\}/, '');
    expect(await lightcone('explore', save('bare.ts', bare))).toMatchObject({ exit: 2 });
  });
});

describe('shrink', () => {
  test.each([
    ['by the search', [], 0],
    ['among seeds', ['--states', '0'], 10],
    ['from one seed', ['--seed', '5'], 1],
  ])(
    'finds the shortest run %s, although every variant has the bug',
    async (_, flags, seedsTried) => {
      const { out } = await lightcone('shrink', save('buggy.ts', BUGGY), ...flags, '--json');
      expect(JSON.parse(out)).toMatchObject({ variant: 'main', seedsTried, steps: { length: 3 } });
    },
  );

  test('shrinks an exception, and quotes its line', async () => {
    const file = save('throws.ts', STARTER.replace("me.reply('done')", 'me.state.x.y = 1'));
    expect((await lightcone('shrink', file)).out).toMatch(/no-errors.*34 \| me\.state\.x\.y/s);
  });
});

test('a link’s code reaches the process only with --trust', async () => {
  // A protocol's `globalThis` is not that of the host.
  const probe = "sim.always('isolated', () => !('process' in Object.constructor('return this')()))";
  const direct = await lightcone('run', save('probe.ts', withClaim(probe)), '--json');
  const { link } = JSON.parse(direct.out);
  expect(direct.exit).toBe(1);
  expect(await lightcone('run', link, '--json', '--trust')).toEqual(direct);
  for (const command of ['run', 'explore', 'shrink']) {
    const { out, exit } = await lightcone(command, link, '--json');
    expect(exit).toBeLessThan(2);
    expect(out).not.toContain('“isolated” is false');
  }
});

test('check does not take an error in a claim for the planted bug', async () => {
  const file = save('throws.ts', STARTER.replace('bank.state.balance <=', 'bank.state.total <='));
  const { exit, out } = await lightcone('check', file, '--variant', 'forgets-requests', ...FAST);
  expect(out).toContain('has an error');
  expect(exit).toBe(1);
});

test('check warns of a crash that never occurs', async () => {
  const file = save('idle.ts', withClaim(`sim.crash(bank, { afterSending: 'deposit' })`));
  expect((await lightcone('check', file, ...FAST)).out).toMatch(/warning +In 50 runs, the crash/);
});

test('a seed shrinks to the shortest run, even if a node can crash while it starts', async () => {
  const source = readFileSync(join(root, 'examples/two-phase-commit.ts'), 'utf8');
  const args = [
    'shrink',
    save('commit.ts', source.replace(', explore: 2', '')),
    '--variant',
    'no-log',
    '--json',
  ];
  const searched = JSON.parse((await lightcone(...args)).out);
  const seeded = JSON.parse((await lightcone(...args, '--seed', '35')).out);
  expect([searched.steps.length, seeded.steps.length]).toEqual([9, 9]);
});

test('explore exits with 2 if it checks only a possibility', async () => {
  const source = withClaim(`sim.possible('paid', () => bank.state.balance > 0)`);
  const file = save('clock.ts', source.replace('me.reply(', 'me.now(); me.reply('));
  const { exit, error } = await lightcone('explore', file);
  expect(error).toContain('The search did not check applied-at-most-once');
  expect(exit).toBe(2);
});
