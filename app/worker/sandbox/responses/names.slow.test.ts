/** Unusual names and long delays, from the sandbox to links, files and the live screen. */
import { describe, expect, test } from 'vitest';
import { loadAssets } from '../../../../quickjs/assets.ts';
import { loadIsolatedScenario } from '../../../../quickjs/load.ts';
import { DAY } from '../../../../sim-core/base/time.ts';
import { toRecording } from '../../../../sim-core/formats/exchange/recording/from-run.ts';
import { readRecording } from '../../../../sim-core/formats/exchange/recording/read.ts';
import { writeRecording } from '../../../../sim-core/formats/exchange/recording/write.ts';
import { readRunFile } from '../../../../sim-core/spec/run-file.ts';
import { writeRunFile } from '../../../../sim-core/spec/write-run-file.ts';
import * as harness from '../../../../sim-core/testing/authoring/user-protocol.ts';
import { formatWord } from '../../../../sim-core/trace/faults/phrases.ts';
import { createWork, type ScenarioRequest } from '../../serve.ts';
import { readResponse } from './read-response.ts';

const { getRunTrace, getVerdict, listEvents, loadBody, loadSource, replayLink, toLink, unwrap } =
  harness;

/** The name is a state, a delay, an event, a raised event and a message in each direction. */
function write(name: string, delay: string, rest = ''): string {
  return `import { protocol } from 'lightcone'; import * as x from 'xstate';
    const NAME = ${JSON.stringify(name)};
    const STATE = ['$set', '__proto__'].includes(NAME) ? 'idle' : NAME;
    const machine = x.setup({ delays: { [NAME]: 5 } }).createMachine({
      initial: STATE,
      states: {
        [STATE]: { after: { [NAME]: 'asking' } },
        asking: { entry: x.sendTo('user', { type: NAME }), on: { [NAME]: 'raising' } },
        raising: { entry: x.raise({ type: NAME }), on: { [NAME]: 'waiting' } },
        waiting: { after: { ${delay}: 'done' } },
        done: { entry: x.sendTo('user', { type: 'done' }) },
      },
    });
    export default protocol('Test', (sim) => {
      const m = sim.machine('m', machine);
      const user = sim.role('user', { state: { isDone: false } });
      const shop = sim.role('shop');
      user.run((me) => {
        me.receive(NAME);
        me.call(shop, NAME, {}, { reply: NAME });
        me.send(m, NAME);
      });
      user.on('done', (me) => { me.state.isDone = true; });
      shop.on(NAME, (me) => me.reply(NAME));
      sim.network({ link: 'tcp' });
      sim.crash(shop, { afterSending: NAME, for: 5, probability: 0.000001 });
      sim.explore({ maxTimeouts: { [NAME]: 1 }, maxCrashes: 0 });
      sim.always('early', () => !user.state.isDone);
      ${rest}
    });`;
}

async function ask(protocol: harness.TestProtocol, request: object) {
  // The worker validates the request.
  const whole = { id: 1, spec: protocol.spec, ...request } as ScenarioRequest;
  const response = (await createWork(whole, [protocol.scenario])).next().value;
  expect(response).not.toHaveProperty('error');
  return unwrap(readResponse(structuredClone(response), whole));
}

async function checkEverywhere(source: string): Promise<harness.TestProtocol> {
  const protocol = loadSource(source);
  const isolated = new harness.TestProtocol(
    unwrap(await loadIsolatedScenario(await loadAssets(), source)),
  );
  const result = protocol.run();
  expect(getVerdict(result, 'no-errors')).toMatchObject({ outcome: 'holds' });
  expect(getVerdict(result, 'early').outcome).toBe('violated');
  expect(isolated.run().fingerprint).toBe(result.fingerprint);
  expect(getVerdict(protocol.replayCounterexample('early'), 'early').outcome).toBe('violated');
  const { data } = getRunTrace(result);
  const run = { ...result, ...protocol, lesson: protocol.scenario.lesson, trace: data };
  const text = unwrap(writeRecording(toRecording({ ...run, links: 'ordered', measured: [] })));
  expect(unwrap(readRecording(text)).trace.at).toEqual(data.at);
  await ask(isolated, { type: 'run' });
  await ask(isolated, { type: 'machines' });
  return protocol;
}

test.each([
  ...['order:paid', 'order/paid', '[Cart] Add item', '$start', '@@init', 'a,b', 'user#1'],
  ...['$set', '__proto__'],
  ...['constructor', 'command', 'link.up', 'a.b>c@d%2e*', `🛒 "${'abcdé/'.repeat(19)}"`],
])('“%s” can be any name', async (name) => {
  const protocol = await checkEverywhere(write(name, '5'));
  const drop = { do: 'drop', from: 'm', to: 'user', type: name, n: 0, copy: 0 } as const;
  const spec = { ...protocol.spec, interventions: [drop] };
  expect(listEvents(replayLink(toLink(spec)), 'lose')).toMatchObject([{ type: name }]);
  expect(readRunFile(writeRunFile({ spec, view: {} }, 'Test'))).toMatchObject({ ok: true });
  const command = `m ${formatWord(name.replace(/\s/g, '-'))}`;
  const actions = [`timeout m ${formatWord(name)}`, `drop m user ${formatWord(name)}`, command];
  expect(await ask(protocol, { type: 'live', actions })).toMatchObject({
    live: { added: [{ do: 'hurry' }, { do: 'dropAt', type: name }, { do: 'command' }] },
  });
});

test.each(['', '*', 'xstate.init', 'a\nb'])('“%s” is refused as a message type', (name) => {
  const body = `sim.role('a').on(${JSON.stringify(name)}, () => {});`;
  expect(() => loadBody(body)).toThrow('A message type');
});

test('a machine’s dates and random numbers are the same in the sandbox', async () => {
  const stamp = `x.enqueueActions(({ enqueue }) => {
    const stamp = { at: new Date(), id: crypto.randomUUID(), draw: Math.random() };
    enqueue.sendTo('log', { type: 'stamp', ...stamp });
  })`;
  const log = `sim.role('log').on('stamp', (me, { at, id }) => me.note(at.toISOString() + id));`;
  const source = write('go', '5', log).replace('waiting: {', `$& entry: ${stamp},`);
  const notes = (await checkEverywhere(source)).listNotes();
  expect(notes).toContainEqual(expect.stringMatching(/^1970-01-01T00:00:00\.0\d\dZ[\w-]{36}$/));
});

describe('a delay of a year', () => {
  const source = write('go', String(365 * 86_400_000), 'sim.duration(400 * 86_400_000);');

  test('fires in seeds, in a counterexample and live', async () => {
    const protocol = await checkEverywhere(source);
    const fired = getRunTrace(protocol.run()).event(
      listEvents(protocol.run(), 'timerFired').at(-1)?.index ?? 0,
    );
    expect(fired.said?.type).toBe('365 days');
    expect(Math.floor(fired.at / DAY)).toBe(365);
    expect(protocol.check(2)[1].example?.timing).toMatchObject({ isPossible: true });
    const spec = { ...protocol.spec, ends: 1_000_000, open: true };
    expect(await ask(protocol, { type: 'live', spec, toNextCaption: true })).toMatchObject({
      live: { ends: fired.at },
    });
  });

  test('is drawn uniformly from a range', () => {
    const protocol = loadBody(`
      sim.role('a').run((me) => me.sleep([0, 400 * 86_400_000]));
      sim.duration(400 * 86_400_000);`);
    const quarters = [0, 0, 0, 0];
    for (const result of protocol.runSeeds(200, { record: true }))
      quarters[Math.floor(listEvents(result, 'timerFired')[0].at / (100 * DAY))]++;
    expect(quarters.filter((count) => count > 35)).toHaveLength(4);
  });
});
