/** The text of a protocol's runs: steps, transcripts, verdicts and the story of a witness. */
import { expect, test } from 'vitest';
import { assert } from '../../base/assert.ts';
import { describeSteps } from '../../run/steps/describe-steps.ts';
import { run } from '../../run/run.ts';
import { describeWitnessSteps } from '../../run/steps/witness-steps.ts';
import { openTrace } from '../../trace/trace.ts';
import { transcript } from '../../trace/words/transcript.ts';
import { loadTrustedScenario } from '../source/load-trusted.ts';

const SOURCE = `import { protocol } from 'lightcone';
export default protocol('Copies', (sim) => {
  const misspelt = sim.variant('misspelt');
  const crashes = sim.variant('crashes');
  const server = sim.role('server', { state: { entries: new Map() }, durable: ['entries'] });
  const backup = sim.role('backup', { state: { keys: new Set() } });
  const client = sim.role('client', { state: { done: false } });
  server.on('put', (me, { key, from }) => {
    me.state.entries.set(key, from);
    me.reply('done');
    me.send(backup, 'copy', { key });
  });
  backup.on('copy', (me, { key }) => void me.state.keys.add(key));
  client.run((me) => {
    me.sleep(1);
    const key = me.choose(['x', 'y'], { weights: [1, 1e-9], label: 'a key' });
    me.mark('asks');
    me.send(server, 'put', { key, from: '' });
    me.receive(misspelt ? 'dnoe' : 'done');
    me.state.done = true;
  });
  if (crashes) sim.crash(server, { afterSending: 'done' });
  sim.atEnd('Client ends', () => client.state.done);
});`;

test('a step shows its message, choices, marks and changes', () => {
  expect(listSteps('main').toSorted()).toEqual([
    'backup receives copy (key: x) from server: backup sets keys = {"x"}',
    'client receives done from server: client sets done = true',
    'client wakes up: client chooses x (a key), marks “asks” and sends put (from: "", ' +
      'key: x) to server',
    'server receives put (from: "", key: x) from client: server sets entries = {"x" → ' +
      '""}, writes to disk, sends done to client and sends copy (key: x) to backup',
  ]);
});

test('a crash within a step says what was and was not written or sent', () => {
  expect(listSteps('crashes')[1]).toContain(
    'server writes entries = {"x" → ""} to disk and sends done to client, then crashes ' +
      'before it sends copy to backup',
  );
});

test('a false claim about the end names the waiting script and its mailbox', () => {
  expect(runVariant('misspelt').verdicts.at(-1)?.sentence).toBe(
    '“Client ends” is false when the run ends: client.done = false. client is still ' +
      'waiting for dnoe; mailbox: done from server.',
  );
});

test('a transcript shows no field of the runtime', () => {
  const text = transcript(runVariant('misspelt').trace, { all: true });
  expect(text).toContain('(script)=waiting for dnoe');
  expect(text).not.toContain('$');
});

test('the story of a run without a witness is its faults', () => {
  expect(describeWitnessSteps(runVariant('main').trace, [])).toEqual([]);
  expect(describeWitnessSteps(runVariant('crashes').trace, [])).toHaveLength(1);
});

function listSteps(variant: string): string[] {
  return describeSteps(runVariant(variant).trace).map(({ sentence }) => sentence);
}

function runVariant(variant: string) {
  const scenario = loadTrustedScenario(SOURCE);
  assert(scenario.ok, 'the protocol compiles');
  const spec = { scenario: '', variant, parameters: {}, seed: 1, interventions: [] };
  const { trace, verdicts } = run(scenario.value, spec, { record: true });
  assert(trace !== null, 'the run is recorded');
  return { trace: openTrace(trace), verdicts };
}
