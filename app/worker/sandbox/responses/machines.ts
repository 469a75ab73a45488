/** Validation of state machines and their steps. */
import * as z from 'zod/mini';
import type {
  DiagramAction,
  DiagramState,
  DiagramTransition,
  Microstep,
  StateDiagram,
} from '../../../../sim-core/run/display/inspect-machines.ts';
import { flag, listOf, objectOf, text, texts, whole } from '../../../../sim-core/reports/fields.ts';
import type {
  ExplainedStep,
  NodeMachine,
} from '../../../../sim-core/run/display/inspect-machines.ts';
import { json } from './parse.ts';

const actions = listOf(objectOf<DiagramAction>({ rule: text, does: text, about: text }));

const state: z.ZodMiniType<DiagramState> = objectOf<DiagramState>({
  path: text,
  name: text,
  kind: z.enum(['atomic', 'compound', 'parallel', 'final', 'history']),
  initial: z.nullable(text),
  initialActions: actions,
  entry: actions,
  exit: actions,
  blocking: flag,
  states: listOf(z.lazy(() => state)),
});

const transition = objectOf<DiagramTransition>({
  from: text,
  to: texts,
  reenters: flag,
  on: z.object({ kind: z.enum(['input', 'timer', 'always']), name: text }),
  guard: z.nullable(text),
  actions,
});

export const machine = objectOf<NodeMachine>({
  node: text,
  diagram: objectOf<StateDiagram>({ part: text, root: state, transitions: listOf(transition) }),
});

const microstep = objectOf<Microstep>({
  input: text,
  transitions: listOf(whole),
  rejected: listOf(whole),
  left: texts,
  entered: texts,
  value: json,
});

export const explainedStep = objectOf<ExplainedStep>({
  step: whole,
  microsteps: listOf(microstep),
  input: json,
});
