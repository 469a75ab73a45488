/** Help and version output, and the command table's agreement with the code. */
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { DEFAULT_WORKLOAD } from '../programs/prepare.ts';
import { NEMESES, readSettings, SETTING_NAMES, toFlagName } from '../programs/run/settings.ts';
import { WORKLOADS } from '../programs/workloads/all.ts';
import { TOPOLOGIES } from '../programs/workloads/workload.ts';
import { COURSES } from '../scenarios/courses/all.ts';
import { DEFAULT_BUDGET } from '../sim-core/checkers/search/problem.ts';
import { FAULT_BUDGETS } from '../sim-core/lesson/budgets.ts';
import { DEFAULT_CHECK_SEEDS, DEFAULT_CHECK_STATES } from '../sim-core/lesson/coverage.ts';
import { DEFAULT_EFFORT } from '../sim-core/reports/guided.ts';
import { DEFAULT_MAX_STATES } from '../sim-core/reports/liveness.ts';
import { DEFAULT_SEEDS, DEFAULT_STATES, SEEDS_TO_TRY } from '../sim-core/reports/search.ts';
import { MAX_BYTES } from '../sim-core/reports/search.ts';
import { SWARM_DEFAULTS } from '../sim-core/reports/swarm.ts';
import { DEFAULT_PORT } from './commands/serve.ts';
import { findHelpTopic, getHelpText } from './help.js';
import { COMMANDS } from './help/table.js';
import { loadProtocolArguments } from './protocol/arguments.ts';
import { OUTPUT_FORMATS } from './terminal/report.ts';

const root = fileURLToPath(new URL('..', import.meta.url));
const entries = Object.entries(COMMANDS);

test('every form of help lists every command, on one screen', async () => {
  const whole = await getHelpText([]);
  for (const [command] of entries) expect(whole).toContain(`\n  ${command} `);
  expect(whole.split('\n').length).toBeLessThanOrEqual(24);
  expect(listLongLines(whole)).toEqual([]);
  for (const line of ['help', '--help', '-h', 'help help', 'help --json']) {
    expect(await getHelpText(line.split(' '))).toBe(whole);
  }
});

test.each(entries)('help on %s has an example, its options and a guide', async (command, entry) => {
  const text = await getHelpText(['help', command]);
  expect(text).toMatch(new RegExp(`^Examples?:\n(?:  lightcone .*\n)*  lightcone ${command}\\b`));
  for (const { name } of entry.options) expect(text).toMatch(new RegExp(` --${name}[ ,\n]`));
  expect(text).toContain('\n\nExit codes:\n  0 ');
  expect(text).toContain(`#/${entry.guide.replace('.md', '')}.`);
  expect(existsSync(join(root, entry.guide))).toBe(true);
  expect(listLongLines(text)).toEqual([]);
  expect(await getHelpText([command, '--help'])).toBe(text);
  expect(await getHelpText([command, 'store/counter', '-h'])).toBe(text);
});

test.each(['run store/counter', 'chek', 'test --bin echo.js -- --help'])(
  '“%s” asks for no help',
  (line) => expect(findHelpTopic(line.split(' '))).toBe(null),
);

test.each(['help chekc', 'chekc --help', 'help constructor'])(
  '“%s” is left to the command, which suggests a name',
  async (line) => expect(await getHelpText(line.split(' '))).toBe(null),
);

describe('the command table', () => {
  const settings = readSettings({}, String).value;
  const find = (command, name) => COMMANDS[command].options.find((one) => one.name === name);

  test('states the numeric defaults of the code', () => {
    const stated = entries.flatMap(([command, { options }]) =>
      options
        .filter(({ usual }) => typeof usual === 'number')
        .map(({ name, usual }) => [`${command} --${name}`, usual]),
    );
    const ofTest = SETTING_NAMES.filter(
      (name) =>
        typeof settings[name] === 'number' && !['concurrency', 'recovery', 'seed'].includes(name),
    ).map((name) => [`test --${toFlagName(name)}`, settings[name]]);
    expect(Object.fromEntries(stated)).toEqual({
      'serve --port': DEFAULT_PORT,
      'open --port': DEFAULT_PORT,
      'check --seeds': DEFAULT_CHECK_SEEDS,
      'check --states': DEFAULT_CHECK_STATES,
      'check --effort': DEFAULT_EFFORT,
      'explore --memory': MAX_BYTES / 2 ** 20,
      'explore --states': DEFAULT_MAX_STATES,
      'explore --searches': SWARM_DEFAULTS.searches,
      'explore --steps': SWARM_DEFAULTS.steps,
      'explore --seed': SWARM_DEFAULTS.swarmSeed,
      'shrink --seeds': DEFAULT_SEEDS,
      'shrink --states': DEFAULT_STATES,
      'shrink --effort': DEFAULT_EFFORT,
      'judge --budget': DEFAULT_BUDGET,
      'convert --budget': DEFAULT_BUDGET,
      'open --budget': DEFAULT_BUDGET,
      ...Object.fromEntries(ofTest),
    });
    expect(COMMANDS.shrink.description).toContain(`${SEEDS_TO_TRY.toLocaleString('en')} seeds`);
  });

  test('states the other defaults of test', () => {
    expect(find('test', 'workload').usual).toBe(DEFAULT_WORKLOAD);
    // The other settings have no default, or one that depends on the run.
    const stated = SETTING_NAMES.filter((name) => settings[name] !== null).map((name) => {
      const { usual } = find('test', toFlagName(name));
      // These also state their default with a nemesis.
      return [name, ['recovery', 'seed'].includes(name) ? /^\d+\+?/.exec(usual)[0] : usual];
    });
    expect(readSettings(Object.fromEntries(stated), String).value).toEqual(settings);
  });

  test.each([
    ['run', OUTPUT_FORMATS],
    ['replay', OUTPUT_FORMATS],
    ['explore', FAULT_BUDGETS],
    ['test', SETTING_NAMES.map(toFlagName)],
  ])('has the options that %s reads from a list', (command, names) => {
    expect(names.filter((name) => !find(command, name))).toEqual([]);
  });

  test.each([
    ['test', 'workload', [...WORKLOADS.keys()]],
    ['test', 'nemesis', NEMESES],
    ['test', 'topology', TOPOLOGIES],
    ['grade', 'pack', COURSES.map(({ id }) => id)],
  ])('names every value of %s --%s', (command, name, values) => {
    expect(find(command, name).meaning.split(/[\s,]+/)).toEqual(
      expect.arrayContaining([...values]),
    );
  });

  test.each([
    ['run', '--mermaid'],
    ['explore', '--liveness'],
  ])('tells %s that the file after %s is not its value', async (command, flag) => {
    const loaded = await loadProtocolArguments(command, [flag, join(root, 'examples/starter.ts')]);
    expect(loaded.value.protocols).toHaveLength(1);
  });
});

test('--version prints the package version', () => {
  const { version } = JSON.parse(readFileSync(`${root}/package.json`, 'utf8'));
  const { status, stdout } = node('lightcone', '--version');
  expect([status, stdout]).toEqual([0, `${version}\n`]);
});

test('help needs neither packages nor any other source file', async ({ onTestFinished }) => {
  const folder = mkdtempSync(join(tmpdir(), 'lightcone-help-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const path of ['package.json', 'lightcone.js', 'cli/help.js', 'cli/help']) {
    cpSync(join(root, path), join(folder, path), { recursive: true });
  }
  const { status, stdout } = node(join(folder, 'lightcone.js'), 'help');
  expect([status, stdout]).toEqual([0, `${await getHelpText([])}\n`]);
});

function listLongLines(text: string): string[] {
  return text.split('\n').filter((line) => line.length > 80);
}

function node(...args: readonly string[]) {
  return spawnSync(process.execPath, args, { cwd: root, encoding: 'utf8' });
}
