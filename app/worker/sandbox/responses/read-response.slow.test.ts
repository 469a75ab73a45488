import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import * as z from 'zod/mini';
import { loadTrustedScenario } from '../../../../sim-core/authoring/source/load-trusted.ts';
import { assert } from '../../../../sim-core/base/assert.ts';
import type { Scenario } from '../../../../sim-core/lesson/scenario.ts';
import type { RunSpec } from '../../../../sim-core/spec/spec.ts';
import { byDepth, chooseShare } from '../../../../sim-core/testing/depth.ts';
import { openTrace } from '../../../../sim-core/trace/trace.ts';
import type { JobRequest } from '../../../panels/tables/search.ts';
import type { WorkerResponse } from '../../messages.ts';
import { createWork, type ScenarioRequest } from '../../serve.ts';
import { parse } from './parse.ts';
import { readResponse } from './read-response.ts';

/** A search is cut off after this many responses. */
const MAX_RESPONSES = 8;

const isBuggy = ({ ends }: { readonly ends: string }): boolean => ends === 'violated';

function loadExample(file: string): { scenario: Scenario; spec: RunSpec } {
  const scenario = loadTrustedScenario(readFileSync(`examples/${file}`, 'utf8'));
  assert(scenario.ok, 'the example loads');
  const { id, code = '', variants } = scenario.value.lesson;
  const variant = variants.findLast(isBuggy)?.id ?? '';
  const spec = { scenario: id, code, variant, seed: 1, parameters: {}, interventions: [] };
  return { scenario: scenario.value, spec };
}

/** Returns the engine's responses, after checking that each passes unchanged. */
async function ask(scenario: Scenario, request: ScenarioRequest): Promise<WorkerResponse[]> {
  const work = await createWork(request, [scenario]);
  const responses: WorkerResponse[] = [];
  // Chunks depend on the computer's speed, and the test needs the failing seed.
  const isFailure = request.job === 'failure';
  const most = isFailure ? Infinity : MAX_RESPONSES;
  for (let next = work.next(); !next.done && responses.length < most; next = work.next()) {
    const response = structuredClone(next.value);
    expect(response, request.type).not.toHaveProperty('error');
    expect(readResponse(response, request), request.type).toEqual({ ok: true, value: response });
    responses.push(response);
  }
  return responses;
}

const CHECK_LIMITS = { seeds: 2, states: 100, effort: 0.002, strict: true };
const EXAMPLES = readdirSync('examples').filter((file) => /^[\w-]+\.ts$/.test(file));
const CHOSEN = new Set(['two-phase-commit.ts', ...chooseShare('responses', EXAMPLES)]);

test.each([...CHOSEN])('every response about %s passes, and loses no field', async (file) => {
  const { scenario, spec: first } = loadExample(file);
  const { id: name, code = '', variants } = scenario.lesson;
  const expectations = Object.entries(variants.findLast(isBuggy)?.expect ?? {});
  const [claim = ''] =
    expectations.find(([, one]) => one.is !== 'holds' && !one.isObservation) ?? [];
  const search = (request: JobRequest) => ask(scenario, { type: 'job', id: 1, ...request });
  const failure = await search({ job: 'failure', spec: first, claim, seeds: 1000 });
  const [seed = 1] = failure.flatMap((one) => one.result?.seed ?? []);
  const spec = { ...first, seed };
  const [run] = await ask(scenario, { type: 'run', id: 1, spec });
  assert(run?.type === 'run', 'the run succeeds');
  const trace = openTrace(run.run.trace);
  const events = [...run.run.trace.kind.keys()].filter((event) => trace.kind(event) === 'step');
  const seeds = { first: 1, last: 3 };
  const requests: readonly ScenarioRequest[] = [
    { type: 'lesson', id: 1, scenario: name, code },
    { type: 'job', job: 'check', id: 1, spec: { scenario: name, code }, ...CHECK_LIMITS },
    { type: 'job', job: 'guided', id: 1, spec, effort: CHECK_LIMITS.effort },
    { type: 'job', job: 'sample', id: 1, spec, seeds },
    { type: 'job', job: 'endings', id: 1, spec, seeds, claim },
    { type: 'job', job: 'races', id: 1, spec, most: 5000 },
    { type: 'job', job: 'probability', id: 1, spec, claim, most: 5000 },
    { type: 'live', id: 1, spec, needsSetup: true, actions: [`crash ${trace.nodes[0].name}`] },
    { type: 'live', id: 1, spec: { ...spec, ends: 3000, open: true }, span: 1000 },
    { type: 'live', id: 1, spec: { ...spec, ends: 500_000 }, at: 40_000 },
    { type: 'machines', id: 1, spec },
    { type: 'coverage', id: 1, spec },
    { type: 'accidents', id: 1, spec },
    { type: 'steps', id: 1, spec, events },
  ];
  for (const request of requests) await ask(scenario, request);
  await search({ job: 'shrink', spec, claim, from: 'run' });
  await search({ job: 'models', spec });
  await search({ job: 'explore', spec, options: byDepth({ depth: 8 }, {}) });
  const options = { swarmSeed: 1, claims: [claim], steps: 400, mostBytes: 10_000_000 };
  await search({ job: 'swarm', spec, options, searches: 4 });
  await search({ job: 'coverage', spec, seeds: 3 });
});

describe('a forged run', async () => {
  const { scenario, spec } = loadExample('two-phase-commit.ts');
  const request = { type: 'run', id: 1, spec } as const;
  const honest = (await createWork(request, [scenario])).next().value as object;

  /** Reads the honest response with one value replaced. */
  function forge(path: string, value: unknown) {
    const forged = structuredClone(honest);
    const keys = path.split('.');
    const parent = keys
      .slice(0, -1)
      .reduce((part, key) => Reflect.get(part, key) as object, forged);
    Reflect.set(parent, keys.at(-1) ?? '', value);
    return readResponse(forged, request);
  }

  const cyclic: unknown[] = [];
  cyclic.push(cyclic);
  const shared = Array.from({ length: 40 }).reduce((half) => [half, half], 0);

  test.each([
    ['type', 'correction', 'expected run'],
    ['type', 'job', 'expected run'],
    ['run', null, 'expected object'],
    ['extra', cyclic, 'levels of nesting'],
    ['extra', shared, 'at most 50 MB'],
    ['extra', Object.assign([], { length: 2 ** 32 - 1 }), 'at most 50 MB'],
    ['run.trace.marks', new Uint32Array(13_000_000), 'at most 50 MB'],
    ['run.spec.code', '1.AAAA', 'the requested code'],
    ['run.spec.scenario', 'raft/election', 'the requested code'],
    ['run.spec.seed', 2, 'the requested run'],
    ['run.lesson.code', '1.AAAA', 'the requested code'],
    ['run.lesson.variants', [], 'a known variant'],
    ['run.lesson.variants.0.id', 'a&embed', 'a word'],
    ['run.lesson.title', { toString: 1 }, 'expected string'],
    ['run.fingerprint', '0&code=1.AAAA', 'a fingerprint'],
    ['run.protocols', ['raft'], 'protocols: 0: expected never'],
    ['run.solved', true, 'expected false'],
    ['run.verdicts.0.witness', [1e6], 'a whole number from 0'],
    ['run.trace.length', 3, 'one row for each event'],
    ['run.trace.at', [0], 'a typed array'],
    ['run.trace.at.0', 1e9, 'in order of time'],
    ['run.trace.cause.3', 3, 'causes before their effects'],
    ['run.trace.kind.0', 255, 'known kinds'],
    ['run.trace.place.0', 255, 'known places'],
    ['run.trace.type.0', 255, 'known types'],
    ['run.trace.detail.0', 1e6, 'known details'],
    ['run.trace.details.7', 1e6, 'known texts'],
    ['run.trace.texts.starts.1', 1e6, 'rows within their table'],
    ['run.trace.values.refs.0', 1e6 + 1, 'known values'],
    ['run.trace.states.step.0', 1e6, 'known fields and steps'],
    ['run.trace.states.node.0', 99, 'a node for each field'],
  ])('is rejected for its %s (%#)', (path, value, reason) => {
    expect(forge(path, value)).toEqual({ ok: false, error: expect.stringContaining(reason) });
  });

  test('loses a link that the page would offer', () => {
    const reading = { title: 'Read this', url: 'http://127.0.0.1/' };
    expect(forge('run.lesson.reading', reading)).toEqual({ ok: true, value: honest });
  });

  test('keeps an error’s code and line only if they are valid', () => {
    const value = { type: 'inputError', id: 1, error: 'Oops.', code: 'exception', line: 3 };
    expect(readResponse(value, request)).toEqual({ ok: true, value });
    expect(readResponse({ ...value, code: 'mine' }, request).ok).toBe(false);
    expect(readResponse({ ...value, line: -1 }, request).ok).toBe(false);
  });

  test('cannot blame Lightcone for an error', () => {
    expect(readResponse({ type: 'internalError', id: 1, error: 'Oops.' }, request)).toEqual({
      ok: true,
      value: { type: 'inputError', id: 1, error: 'The protocol could not be run: Oops.' },
    });
  });
});

describe('a forged result of a job', () => {
  const { spec } = loadExample('starter.ts');
  const read = (job: string, fields: object) =>
    readResponse(
      { type: 'job', id: 1, isOver: true, milliseconds: 0, ...fields },
      { type: 'job', id: 1, job, spec },
    );
  const foreign = { claim: 'safe', spec: { ...spec, code: '1.AAAA' } };

  test.each([
    ['check', {}, 'expected object'],
    ['check', { type: 'part' }, 'expected job'],
    ['failure', { result: { tried: -1 } }, 'tried'],
    ['shrink', { result: { report: null, examples: [foreign] } }, 'the requested code'],
    ['endings', { result: { by: { title: '', unit: 'ms' }, runs: [] } }, 'no question'],
    ['failure', { result: { tried: 1 }, counterexamples: [{ run: null }] }, 'expected object'],
  ])('is rejected (%s, %#)', (job, fields, reason) => {
    expect(read(job, fields)).toEqual({ ok: false, error: expect.stringContaining(reason) });
  });

  test('is read only up to its first mistake', () => {
    let reads = 0;
    const item = z.custom(() => ++reads < 0);
    expect(() => parse(z.array(item), [1, 2, 3])).toThrow('invalid value');
    expect(reads).toBe(1);
  });
});
