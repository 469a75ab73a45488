/** Validation of the results of shrinking and model checking. */
import type { LivenessFinding, LivenessReport } from '../../../../sim-core/reports/liveness.ts';
import type { MinimizeReport } from '../../../../sim-core/explore/minimize.ts';
import type { CoverageReport, Finding, SearchReport } from '../../../../sim-core/reports/search.ts';
import type { Budgets } from '../../../../sim-core/lesson/budgets.ts';
import { OMISSION_CODES } from '../../../../sim-core/lesson/coverage.ts';
import { parseInterventions } from '../../../../sim-core/spec/schema.ts';
import type { RunSpec, Steps } from '../../../../sim-core/spec/spec.ts';
import type { CounterexampleRun, ModelSummary } from '../../search-messages.ts';
import type { LassoRun, SearchRequest, SearchUpdate } from '../../search-messages.ts';
import {
  count,
  counts,
  flag,
  integer,
  listOf,
  nullable,
  number,
  object,
  oneOf,
} from './readers.ts';
import { optional, parsedBy, recordOf, text, texts, union, word, type Reader } from './readers.ts';
import { claimKind, mark, MAX_ITEMS, runOf, specOf } from './run.ts';
import { swarmClaim, swarmTallyOf } from './swarm.ts';

export const budgets = object<Budgets>({
  timeouts: recordOf(number),
  crashes: number,
  mortal: nullable(texts),
  losses: number,
  duplicates: number,
  partitions: optional(number),
});

function steps(value: unknown): Steps['steps'] {
  const [parsed] = parsedBy(parseInterventions)([{ do: 'steps', steps: value }]);
  return (parsed as Steps).steps;
}

const finding = union<Finding, 'outcome'>('outcome', {
  holds: {
    claim: word,
    atRest: mark,
    vacuity: optional(oneOf('no event', 'no premise', 'hidden events')),
    hint: optional(text),
    limit: optional(text),
  },
  violated: { claim: word, steps, atRest: mark, missedBySearch: mark },
  'not judged': { claim: word, why: text },
});

const searchReport = object<SearchReport>({
  reach: oneOf('under way', 'all', 'depth', 'violation', 'memory'),
  budgets,
  seed: count,
  isSymmetric: flag,
  asymmetry: optional(text),
  states: count,
  steps: count,
  depth: number,
  widths: counts,
  expected: nullable(number),
  bytes: number,
  mostBytes: number,
  varying: nullable(object({ field: text, values: count })),
  hasReadings: flag,
  hasPrompt: flag,
  findings: listOf(finding, MAX_ITEMS),
});

const livelock = {
  claim: word,
  isExact: flag,
  counters: texts,
  rounds: count,
  escapes: optional(object({ met: count, of: count })),
  steps,
  loop: count,
};

const livenessReport = object<LivenessReport>({
  reach: oneOf('under way', 'all', 'livelock', 'states', 'memory'),
  budgets,
  seed: count,
  states: count,
  maxStates: count,
  depth: count,
  bytes: number,
  hasReadings: flag,
  findings: listOf(
    union<LivenessFinding, 'outcome'>('outcome', {
      livelock,
      improbable: livelock,
      'no fair cycle': { claim: word, endsUnmet: flag },
      'not judged': { claim: word, why: text },
    }),
    MAX_ITEMS,
  ),
});

const coverageReport = object<CoverageReport>({
  seeds: count,
  states: count,
  fresh: counts,
  known: nullable(object({ states: count, seen: counts })),
  isFull: flag,
});

const model = object<ModelSummary>({
  variant: word,
  isMinimalModel: flag,
  nodes: texts,
  budgets,
  parameters: optional(recordOf(number)),
  disabled: texts,
  whenIdle: texts,
  hasSymmetry: flag,
  // A user's protocol has no published count.
  published: () => undefined,
  hasScript: flag,
  observations: texts,
  doubts: recordOf(text),
  leftOut: recordOf(object({ code: oneOf(...OMISSION_CODES), sentence: text })),
  claims: listOf(object({ name: word, kind: claimKind }), MAX_ITEMS),
  whyNoLiveness: optional(text),
});

function minimizeReportOf(spec: RunSpec): Reader<MinimizeReport> {
  return object<MinimizeReport>({
    claim: word,
    spec: specOf(spec),
    steps,
    events: count,
    before: object({ events: count, steps: count }),
    seed: count,
    seedsTried: count,
    keptEvents: counts,
    limit: nullable(text),
    progress: number,
    stage: oneOf('shrinking', 'searching', 'done'),
    search: nullable(searchReport),
    isProven: flag,
    isGivenUp: flag,
    shorter: text,
  });
}

function counterexampleOf(spec: RunSpec): Reader<CounterexampleRun> {
  return (value) => {
    const { run } = object({ run: runOf(spec) })(value);
    const { length } = run.trace;
    return object<CounterexampleRun>({
      claim: word,
      run: () => run,
      steps: listOf(object({ event: integer(-1, length - 1), sentence: text })),
      until: integer(-1, length),
      test: text,
    })(value);
  };
}

export function updateOf({ for: kind, spec }: SearchRequest): Reader<SearchUpdate> {
  const counterexample = counterexampleOf(spec);
  const readers: { readonly [Kind in SearchRequest['for']]: Reader<SearchUpdate<Kind>> } = {
    shortest: object<SearchUpdate<'shortest'>>({
      report: optional(minimizeReportOf(spec)),
      short: optional(counterexample),
    }),
    failure: object<SearchUpdate<'failure'>>({ tried: optional(count), seed: optional(count) }),
    configurations: object<SearchUpdate<'configurations'>>({
      configurations: optional(listOf(model, MAX_ITEMS)),
    }),
    states: object<SearchUpdate<'states'>>({
      report: optional(searchReport),
      expanded: optional(count),
      milliseconds: optional(number),
      violations: optional(listOf(counterexample, MAX_ITEMS)),
    }),
    liveness: object<SearchUpdate<'liveness'>>({
      report: optional(livenessReport),
      lassos: optional(listOf(object<LassoRun>({ claim: word, run: runOf(spec) }), MAX_ITEMS)),
    }),
    swarm: object<SearchUpdate<'swarm'>>({
      claims: optional(listOf(swarmClaim, MAX_ITEMS)),
      budgets: optional(budgets),
      tallies: optional(listOf(swarmTallyOf(budgets, steps), MAX_ITEMS)),
      violations: optional(listOf(counterexample, MAX_ITEMS)),
    }),
    coverage: object<SearchUpdate<'coverage'>>({ report: optional(coverageReport) }),
  };
  return readers[kind];
}
