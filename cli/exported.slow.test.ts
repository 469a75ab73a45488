/** The history that `--history` prints gets the same verdict as the run itself. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { SCENARIOS } from '../scenarios/all.ts';
import { canonical } from '../sim-core/base/json.ts';
import { ms } from '../sim-core/base/time.ts';
import {
  createHistoryRecorder,
  type HistoryOperation,
} from '../sim-core/checkers/histories/history.ts';
import { judgeHistory } from '../sim-core/checkers/linearizability/linearizable.ts';
import { entryStore } from '../sim-core/checkers/models/entry-store.ts';
import { toAnyModel } from '../sim-core/checkers/models/all.ts';
import { parseHistory } from '../sim-core/formats/exchange/history-file.ts';
import { hasUnknownError } from '../sim-core/formats/exchange/history-warnings.ts';
import type { Variant } from '../sim-core/lesson/lesson.ts';
import type { Intervention, RunSpec } from '../sim-core/spec/spec.ts';
import type { NodeSpec } from '../sim-core/kernel/parts/part.ts';
import { buildCluster, run as runScenario } from '../sim-core/run/run.ts';
import type { Scenario } from '../sim-core/lesson/scenario.ts';
import { writeLink } from '../sim-core/spec/link.ts';
import { replayLink } from './commands/replay.ts';
import { run } from './commands/run.ts';
import type { Terminal } from './terminal/terminal.ts';

const STORES = SCENARIOS.filter(({ lesson }) => lesson.id.startsWith('store/'));

/** Generates a drop or a duplicate of a request or reply between a client and a server. */
function arbitraryEdit(nodes: readonly NodeSpec[]): fc.Arbitrary<Intervention> {
  const named = (clients: boolean) =>
    nodes.filter(({ group }) => (group === 'clients') === clients).map(({ name }) => name);
  return fc
    .record({
      does: fc.constantFrom('drop' as const, 'duplicate' as const),
      client: fc.constantFrom(...named(true)),
      server: fc.constantFrom(...named(false)),
      type: fc.constantFrom('put', 'get', 'update', 'compare_and_swap', 'reply'),
      n: fc.nat(2),
    })
    .map(({ does, client, server, type, n }): Intervention => {
      const [from, to] = type === 'reply' ? [server, client] : [client, server];
      return { do: does, from, to, type, n, copy: 0 };
    });
}

test("an exported store history gets the verdict of the run's own claim", async () => {
  for (const ofVariant of arbitrarySpecs(STORES))
    await fc.assert(
      fc.property(ofVariant, ({ scenario, spec }) => {
        const { verdicts } = runScenario(scenario, spec);
        const runVerdict = verdicts.find(({ claim }) => claim === 'store-is-linearizable');
        const parsed = parseHistory(exportHistory(spec));
        expect(parsed).toMatchObject({ ok: true });
        if (!parsed.ok) return;
        const { model, initial, operations } = parsed.value;
        const { outcome } = judgeHistory(model, operations, { initial });
        expect(outcome).toBe(runVerdict?.outcome);
        // Every error name is recognised.
        expect(operations.filter((one) => hasUnknownError(model, one))).toEqual([]);
      }),
      { numRuns: 2 },
    );
});

test('a run with a late duplicate is not linearizable after export either', () => {
  const copied = { from: 'A', to: 'server', type: 'update', n: 0 };
  const spec: RunSpec = {
    scenario: 'store/put-versus-update',
    variant: 'both-update',
    parameters: {},
    seed: 2,
    interventions: [
      { do: 'duplicate', ...copied, copy: 0 },
      { do: 'delay', by: ms(10), ...copied, copy: 1 },
    ],
  };
  const parsed = parseHistory(exportHistory(spec));
  expect(parsed.ok && judgeHistory(parsed.value.model, parsed.value.operations).sentence).toBe(
    'B got roadster after its own update of sedan had returned, but car holds sedan ' +
      'in every valid order up to that point.',
  );
});

test('exporting a history preserves every operation', async () => {
  // Each handle of a client is exported as a separate process with its own numbering.
  for (const ofVariant of arbitrarySpecs(STORES, hasOneHandle))
    await fc.assert(
      fc.property(ofVariant, ({ scenario, spec }) => {
        const history = createHistoryRecorder();
        runScenario(scenario, spec, { recorder: { event: (event) => void history.see(event) } });
        const parsed = parseHistory(exportHistory(spec), { model: toAnyModel(entryStore) });
        expect(parsed.ok && parsed.value.operations.map(serialise)).toEqual(
          history.operations.map(serialise),
        );
        expect(
          parsed.ok && parsed.value.operations.map(({ args }) => 'alias' in args),
        ).not.toContain(true);
      }),
      { numRuns: 2 },
    );
});

test('a history that no model supports is rejected, naming the operation', () => {
  const spec = { scenario: 'raft/duplicate-command', variant: 'session', parameters: {}, seed: 1 };
  const text = exportHistory({ ...spec, interventions: [] });
  expect(text).toContain('"operation":"acquire"');
  expect(parseHistory(text, { model: toAnyModel(entryStore) })).toEqual({
    ok: false,
    line: 5,
    error: expect.stringMatching(
      /^Event 0, on line 5: the model entry-store has no operation “acquire”\. Did you mean \S+, /,
    ),
  });
});

test('run and replay print the same history', () => {
  const printed = run(['store/counter', '--seed', '7', '--history'], SCENARIOS, terminal).out;
  const link = '#/store/counter?seed=7';
  expect(replayLink([link, '--history'], SCENARIOS, terminal).out).toBe(printed);
  expect(printed).toMatch(
    /^\{\n {2}"format": "lightcone-history",\n {2}"version": 1,\n {2}"model": "entry-store",\n/,
  );
  expect(printed).toContain(
    '{"process":"A","type":"invoke","operation":"get","key":"counter","args":{},"time":',
  );
});

const ink = { good: String, bad: String, unsure: String, soft: String };
const terminal: Terminal = { ink, width: 100, progress: () => undefined };

function exportHistory(spec: RunSpec): string {
  const link = writeLink({ spec, view: {} });
  return replayLink([link, '--history'], SCENARIOS, terminal).out;
}

/** Serialises an operation without its event indexes, which differ in a file. */
function serialise({
  node,
  process,
  name,
  key,
  args,
  outcome,
  value,
  error,
}: HistoryOperation): string {
  const { alias: _alias, ...others } = args;
  return canonical({ node, process, name, key, args: others, outcome, value, error });
}

/**
 * Returns a run spec generator for each variant that is checked against a model. Other variants
 * have calls that no model supports. The specs drop and duplicate messages, so that some calls
 * fail.
 */
function arbitrarySpecs(
  scenarios: readonly Scenario[],
  isSelected: (nodes: readonly NodeSpec[]) => boolean = () => true,
) {
  const configurations = scenarios.flatMap((scenario) =>
    scenario.lesson.variants.filter(checksLinearizability).map(({ id }) => {
      const spec = { ...BASE_SPEC, scenario: scenario.lesson.id, variant: id };
      const { nodes } = buildCluster(scenario, spec);
      return { scenario, spec, nodes };
    }),
  );
  return configurations
    .filter(({ nodes }) => isSelected(nodes))
    .map(({ scenario, spec, nodes }) =>
      fc
        .record({
          seed: fc.nat(100_000),
          interventions: fc.array(arbitraryEdit(nodes), { maxLength: 3 }),
        })
        .map((drawn) => ({ scenario, spec: { ...spec, ...drawn } })),
    );
}

function checksLinearizability({ expect: expectations }: Variant): boolean {
  return 'store-is-linearizable' in expectations;
}

function hasOneHandle(nodes: readonly NodeSpec[]): boolean {
  return nodes.every(({ parts }) => parts.every(({ instances }) => !instances));
}

const BASE_SPEC: RunSpec = {
  scenario: '',
  variant: '',
  parameters: {},
  seed: 1,
  interventions: [],
};
