import { describe, expect, test } from 'vitest';
import { loadTrustedScenario } from '../../../../sim-core/authoring/source/load-trusted.ts';
import { assert } from '../../../../sim-core/base/assert.ts';
import { createWork } from '../../serve.ts';
import { readResponse } from './read-response.ts';

const SOURCE = `import { protocol } from 'lightcone';
export default protocol('Race', (sim) => {
  const clients = sim.role('client', { count: 2 });
  const server = sim.role('server', { state: { writes: 0, last: '' } });
  clients.onStart((me) => me.send(server, 'put', { name: me.name }));
  server.on('put', (me, { name }) => {
    me.state.writes++;
    me.state.last = name;
  });
  sim.network({ latency: [1, 20] });
  sim.lesson({ setting: 'Two clients write.', concept: 'Races', fix: { text: 'None.' }, seed: 3 });
  sim.question('Who writes last?', {
    first: { when: () => server.state.last === clients.names[0], often: 'How often the first?' },
    second: () => server.state.last === clients.names[1],
    nobody: () => server.state.writes === 0,
  });
  sim.step('The server takes a write.', { receive: 'put', label: 'First write' });
});
`;

async function ask(source: string) {
  const scenario = loadTrustedScenario(source);
  assert(scenario.ok, 'the lesson loads');
  const { id, code = '', seed } = scenario.value.lesson;
  const spec = { scenario: id, code, variant: 'main', seed, parameters: {}, interventions: [] };
  const request = { type: 'run', id: 1, spec, asks: true } as const;
  const work = await createWork(request, [scenario.value]);
  const response = Array.from({ [Symbol.iterator]: () => work }).at(-1) as object;
  return { request, response };
}

describe('a run with a question', async () => {
  const { request, response } = await ask(SOURCE);

  /** Reads the honest response with one value of its run replaced. */
  function forge(path: string, value: unknown) {
    const forged = structuredClone(response);
    const keys = ['run', ...path.split('.')];
    const parent = keys
      .slice(0, -1)
      .reduce((part, key) => Reflect.get(part, key) as object, forged);
    Reflect.set(parent, keys.at(-1) ?? '', value);
    return readResponse(forged, request);
  }

  test('passes, and loses no field', () => {
    expect(response).toHaveProperty('run.question.possibilities.2.isPossible', false);
    expect(response).toHaveProperty('run.beats.0.authored', 0);
    expect(readResponse(structuredClone(response), request)).toEqual({ ok: true, value: response });
  });

  test.each([
    ['lesson.setting', { html: '<b>' }, 'expected string'],
    ['lesson.explanation', 'x'.repeat(5000), 'a shorter text'],
    ['lesson.seed', -1, 'must not be negative'],
    ['lesson.fix.variant', 'a&embed', 'a word'],
    ['lesson.variants.0.kind', 'mine', 'expected buggy'],
    ['lesson.variants.0.story.0.text', 1, 'expected string'],
    ['beats.0.messages', [1e6], 'a whole number from 0'],
    ['question.stop', 0, 'a whole number from 1'],
    ['question.answer.shows', 1e6, 'a whole number from 0'],
    ['question.answer.right', 3, 'own choices'],
    ['question.order', [0, 1, 2, 2], 'own choices'],
    ['question.order', [0, 1, 2, 3], 'own choices'],
    ['question.often.counts', [3], 'own choices'],
    ['question.possibilities', [], 'own choices'],
    ['question.possibilities.0.interventions', [{ do: 'eval' }], 'interventions'],
    ['question.possibilities.2.coverage', { on: 'trust' }, 'coverage'],
    ['question.next', { ask: '', answer: '' }, 'expected null'],
  ])('is rejected for its %s (%#)', (path, value, reason) => {
    expect(forge(path, value)).toEqual({ ok: false, error: expect.stringContaining(reason) });
  });

  test('may follow a sign of life, which neither ends the request nor has a result', () => {
    const sign = { type: 'job', id: 1, isOver: false, milliseconds: 0 };
    expect(readResponse({ ...sign, result: {} }, request)).toEqual({ ok: true, value: sign });
    expect(readResponse({ ...sign, isOver: true }, request).ok).toBe(false);
    expect(readResponse(sign, { ...request, asks: false }).ok).toBe(false);
  });
});

test.each([
  ['no outcome', 'server.state.last ===', '"" ==='],
  ['Line 7', 'me.state.writes++;', 'throw new Error();'],
])('a question that cannot be asked is an error with “%s”', async (reason, before, after) => {
  const { response } = await ask(SOURCE.replaceAll(before, after));
  expect(response).toMatchObject({ type: 'inputError', error: expect.stringContaining(reason) });
});
