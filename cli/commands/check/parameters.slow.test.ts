/** `--param` in `check`, `explore` and `shrink`, and the flags that keep a budget from growing. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import * as library from '../../../package/index.ts';
import { chooseShare } from '../../../sim-core/testing/depth.ts';
import {
  getVerdict,
  replayLink,
  toSource,
} from '../../../sim-core/testing/authoring/user-protocol.ts';
import { runLightcone } from '../../testing/command.ts';

const folder = mkdtempSync(join(tmpdir(), 'lightcone-parameters-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** The default has the bug, and the `explore` value does not. */
const CROWD = toSource(`
  const count = sim.parameter('clients', 3, { min: 1, max: 5, explore: 1 });
  const door = sim.role('door', { state: { n: 0 } });
  door.on('enter', (me) => { if (++me.state.n > 2) me.setTimer('alarm', 100); });
  door.onTimer('alarm', (me) => me.setTimer('alarm', 100));
  sim.role('client', { count }).onStart((me) => me.send(door, 'enter'));
  sim.duration(500);
  sim.always('few', () => door.state.n <= 2);
  sim.atEnd('calm', () => door.state.n <= 2);`);
writeFileSync(join(folder, 'crowd.ts'), CROWD);
writeFileSync(
  join(folder, 'twice.ts'),
  toSource(`
    const cache = sim.role('cache', { state: { n: 0 } });
    const db = sim.role('db');
    db.onStart((me) => { me.send(cache, 'm'); me.setTimer('again', 5); });
    db.onTimer('again', (me) => { me.send(cache, 'm'); me.setTimer('again', 5); });
    cache.on('m', (me) => void me.state.n++);
    sim.network({ duplicationRate: 0.01 });
    sim.always('few', () => cache.state.n < 4);`),
);

const run = (line) => runLightcone(line.split(' '), folder);
const json = async (line) => JSON.parse((await run(`${line} --json`)).out);
const few = (rows) => rows.find(({ claim }) => claim === 'few');
const isViolated = (link, claim = 'few') =>
  getVerdict(replayLink(link), claim).outcome === 'violated';
const CHECK = 'check crowd.ts --seeds 30 --cores 1';

test('check gives the value to the seeds and to the model', async () => {
  const fewer = few(await json(`${CHECK} --param clients=2`));
  expect(fewer).toMatchObject({ ok: true, violated: 0, search: { parameters: { clients: 2 } } });
  const seeded = few(await json(`${CHECK} --param clients=4 --states 0`));
  expect(replayLink(seeded.example.link).spec.parameters).toEqual({ clients: 4 });
});

test('the default value replaces the explore value, also in links and commands', async () => {
  const { out } = await run(`${CHECK} --param clients=3`);
  const [, command] = /Shortest run: \w+ lightcone (.*)/.exec(out);
  const { link, shorter } = await json(command);
  expect([isViolated(link), shorter.isProven]).toEqual([true, true]);
  expect(isViolated((await json(`shrink ${link}`)).link)).toBe(true);
});

test.each([
  ['', 'few'],
  [' --swarm --cores 2 --searches 4 --claim few', 'few'],
  [' --liveness', 'calm'],
])('explore%s searches the model with the value', async (flags, claim) => {
  const { parameters, claims } = await json(`explore crowd.ts --param clients=3${flags}`);
  expect(parameters).toEqual({ clients: 3 });
  expect(isViolated(claims.find((one) => one.claim === claim).run.link, claim)).toBe(true);
});

test.each(
  chooseShare('shards with a value', [
    CHECK,
    'explore crowd.ts --depth 5',
    'check store/counter --seeds 30 --cores 1',
  ]),
)('the shards of %s keep the value', async (plain) => {
  const line = `${plain} --param ${plain.includes('crowd') ? 'clients=4' : 'think=1'}`;
  for (const part of [1, 2]) await run(`${line} --shard ${part}/2 --out ${part}.json`);
  const merged = await json('merge 1.json 2.json');
  expect(merged).toEqual(await json(line));
  expect(merged).not.toEqual(await json(plain));
});

test.each(['clients', 'client=2', 'clients=9', 'clients=1 --param clients=2'])(
  '--param %s has the error of run',
  async (pair) => {
    const wanted = await run(`run crowd.ts --param ${pair}`);
    expect(wanted.exit).toBe(2);
    for (const command of ['check', 'explore'])
      expect(await run(`${command} crowd.ts --param ${pair}`)).toEqual(wanted);
  },
);

test('a classic takes the value, and a model without parameters refuses it', async () => {
  const { parameters } = await json('explore classics/two-phase-commit --param participants=3');
  expect(parameters).toMatchObject({ participants: 3 });
  const { error } = await run('explore store/counter --param think=1');
  expect(error).toContain('has no parameters');
  const own = await run('explore twice.ts --param users=3');
  expect(own.error).toMatch(/The protocol has no parameter .*Declare one with sim.parameter/s);
});

test('the library takes parameters', async () => {
  const protocol = await library.loadProtocol(CROWD);
  const options = { parameters: { clients: 3 } };
  expect(few(await library.check(protocol, options)).search.outcome).toBe('violated');
  expect(few(await library.explore(protocol, options)).outcome).toBe('violated');
  expect(few(await library.explore(protocol)).outcome).toBe('holds');
  const shortest = await library.shrink(protocol, { ...options, claim: 'few' });
  expect(few((await library.run(protocol, shortest)).verdicts).outcome).toBe('violated');
});

test('only a budget that no flag sets grows', async () => {
  const search = async (flags) => {
    const { budgets, claims } = await json(`explore twice.ts ${flags}`);
    return [budgets.duplicates, budgets.timeouts['db/again'], few(claims).outcome];
  };
  expect(await search('--duplicates 1')).toEqual([1, 2, 'violated']);
  expect(await search('--timeouts 1')).toEqual([2, 1, 'violated']);
  expect(await search('--timeouts again=1 --duplicates 1')).toEqual([1, 1, 'holds']);
});
