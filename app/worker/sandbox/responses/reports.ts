/** Validation of the reports on many runs, and of state machines. */
import type { Jump, ProbabilityCurve } from '../../../../sim-core/explore/probability.ts';
import type { DecisiveRace, RaceReport } from '../../../../sim-core/explore/races.ts';
import type { SeedSample, SeedSamples } from '../../../../sim-core/explore/seeds.ts';
import type { OutcomeCount, Outcomes, Tally } from '../../../../sim-core/explore/tally.ts';
import type { CheckRow } from '../../../../sim-core/lesson/check-row.ts';
import type { Coverage } from '../../../../sim-core/lesson/coverage.ts';
import type {
  DiagramAction,
  DiagramState,
  DiagramTransition,
  ExplainedStep,
} from '../../../../sim-core/run/inspect-machines.ts';
import type {
  Microstep,
  NodeMachine,
  StateDiagram,
} from '../../../../sim-core/run/inspect-machines.ts';
import { parseInterventions } from '../../../../sim-core/spec/schema.ts';
import { count, counts, flag, json, listOf, nullable, number, object, oneOf } from './readers.ts';
import { optional, parsedBy, recordOf, text, texts, union, word } from './readers.ts';
import { mark, outcome } from './run.ts';
import { budgets } from './search.ts';

const unexercised = optional(oneOf(false));
const extent = {
  states: count,
  budgets,
  besides: optional(texts),
  onRecord: mark,
  exercised: unexercised,
};

export const coverage = union<Coverage, 'on'>('on', {
  'all states': extent,
  depth: { ...extent, depth: count },
  seeds: { seeds: count, why: text },
});

/** The page's check runs only seeds, so it has none of the omitted fields. */
export const checkRow = object<
  Omit<CheckRow, 'choices' | 'observation' | 'search' | 'disagreement' | 'example' | 'warnings'>
>({
  scenario: text,
  variant: word,
  claim: word,
  expect: oneOf('holds', 'sometimes', 'breaks'),
  stated: number,
  runs: count,
  violated: count,
  unknown: count,
  tested: count,
  exercised: unexercised,
  rate: number,
  rateWarning: optional(oneOf('low', 'high')),
  ok: flag,
  sentence: text,
  footing: optional(coverage),
});

const times = object<OutcomeCount>({ times: count, first: nullable(count) });

export const tally = object<Tally>({
  runs: count,
  claims: recordOf(
    object<Outcomes>({ holds: times, violated: times, unknown: times, tested: count }),
  ),
  measured: object({}),
});

export const samples = object<SeedSamples>({
  by: oneOf(null),
  runs: listOf(
    object<SeedSample>({
      seed: count,
      ending: oneOf('holds', 'violated', 'unknown', 'untested'),
      measure: nullable(number),
    }),
  ),
});

const decisiveRace = object<DecisiveRace>({
  first: count,
  second: count,
  between: count,
  interventions: parsedBy(parseInterventions),
  changed: listOf(object({ claim: word, outcome, sentence: text, premises: count })),
});

export const races = object<RaceReport>({
  events: count,
  isOver: flag,
  races: count,
  inLine: count,
  tried: count,
  unturned: count,
  decisive: listOf(decisiveRace),
});

export const probability = object<ProbabilityCurve>({
  events: count,
  isOver: flag,
  runs: count,
  isFinest: flag,
  isExercised: flag,
  points: listOf(object({ event: number, until: nullable(number), chance: number })),
  jumps: listOf(object<Jump>({ event: count, drawn: texts, from: number, to: number })),
});

const actions = listOf(object<DiagramAction>({ rule: text, does: text, about: text }));

function state(value: unknown): DiagramState {
  return object<DiagramState>({
    path: text,
    name: text,
    kind: oneOf('atomic', 'compound', 'parallel', 'final', 'history'),
    initial: nullable(text),
    initialActions: actions,
    entry: actions,
    exit: actions,
    blocking: flag,
    states: listOf(state),
  })(value);
}

const transition = object<DiagramTransition>({
  from: text,
  to: texts,
  reenters: flag,
  on: object({ kind: oneOf('input', 'timer', 'always'), name: text }),
  guard: nullable(text),
  actions,
});

export const machine = object<NodeMachine>({
  node: text,
  diagram: object<StateDiagram>({ part: text, root: state, transitions: listOf(transition) }),
});

const microstep = object<Microstep>({
  input: text,
  transitions: counts,
  rejected: counts,
  left: texts,
  entered: texts,
  value: json,
});

export const explainedStep = object<ExplainedStep>({
  step: count,
  microsteps: listOf(microstep),
  input: json,
});
