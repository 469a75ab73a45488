/** Validation of a protocol's lesson and runs. They have none of a lesson's links or questions. */
import * as z from 'zod/mini';
import { FEATURES, type Assignment } from '../../../../sim-core/base/assignment.ts';
import { canonical, type LooseJson } from '../../../../sim-core/base/json.ts';
import {
  type ClaimInfo,
  type HistoryModel,
  type Lasso,
  type Verdict,
} from '../../../../sim-core/checkers/claim.ts';
import type { Evidence, EvidenceOrder } from '../../../../sim-core/checkers/evidence.ts';
import type { PlacedOperation, StuckOperation } from '../../../../sim-core/checkers/evidence.ts';
import type {
  DiagramOptions,
  Expectation,
  HeldValue,
  Lesson,
} from '../../../../sim-core/lesson/lesson.ts';
import type { NumberParameter, Source, Variant } from '../../../../sim-core/lesson/lesson.ts';
import {
  claimKind,
  listOf,
  mark,
  MAX_ITEMS,
  number,
  objectOf,
  outcomeSchema,
  recordOf,
  runSpecSchema,
  text,
  texts,
  verdictDetails,
  whole,
  word,
} from '../../../../sim-core/reports/fields.ts';
import type { LocatedBeat, RunPayload } from '../../../../sim-core/run/display-run.ts';
import { integer } from '../../../../sim-core/spec/field-schemas.ts';
import { isReserved } from '../../../../sim-core/spec/link.ts';
import { PROTOCOL_ID } from '../../../../sim-core/spec/protocol-code.ts';
import { PARAMETER } from '../../../../sim-core/spec/schema.ts';
import type { RunSpec } from '../../../../sim-core/spec/spec.ts';
import { json, parse } from './parse.ts';
import { check } from './size.ts';
import { readTrace } from './trace.ts';

const absent = z.optional(z.never());
export const emptyList = listOf(z.never());
export const fingerprint = text.check(z.regex(/^[0-9a-f]{16}$/, 'expected a fingerprint'));
export const links = z.enum(['ordered', 'fifo', 'unordered']);

const expectation: z.ZodMiniType<Expectation> = z.discriminatedUnion('is', [
  z.object({ is: z.literal('holds') }),
  z.object({
    is: z.literal('sometimes'),
    share: z.exactOptional(z.object({ num: whole, of: whole })),
    isObservation: mark,
    isOptional: mark,
  }),
  z.object({ is: z.literal('breaks'), isObservation: mark }),
]);

const variant = objectOf<Omit<Variant, 'kind' | 'rule' | 'otherwise'>>({
  id: word,
  title: text,
  ends: text,
  expect: recordOf(expectation),
  story: emptyList,
});

const parameter = objectOf<Omit<NumberParameter, 'choices'>>({
  name: text.check(
    z.refine((name) => PARAMETER.test(name) && !isReserved(name), 'expected a parameter name'),
  ),
  title: text,
  unit: z.enum(['ms', '']),
  least: number,
  most: number,
  usual: number,
});

const historyModel = z.optional(objectOf<HistoryModel>({ model: text, initial: recordOf(json) }));

const claim = objectOf<ClaimInfo>({
  name: word,
  kind: claimKind,
  sentence: text,
  source: text,
  conflict: absent,
  refines: absent,
  historyModel,
});

const heldValue = objectOf<Omit<HeldValue, 'fact' | 'nodes'>>({
  name: text,
  part: text,
  path: texts,
});

const assignment = objectOf<Assignment>({
  roles: texts,
  task: text,
  source: text,
  sends: z.nullable(texts),
  forbids: listOf(z.enum(FEATURES), FEATURES.length),
});

/** The fields that every lesson must have. */
type BareLesson = {
  [Key in keyof Lesson as undefined extends Lesson[Key] ? never : Key]: Lesson[Key];
};

export function createLessonSchema(code: string | undefined): z.ZodMiniType<Lesson> {
  return objectOf<BareLesson & Pick<Lesson, 'code' | 'picture' | 'assignment'>>({
    assignment: z.exactOptional(assignment),
    id: z.literal(PROTOCOL_ID),
    code: z.literal(code, 'expected the requested code'),
    title: text,
    theme: word,
    question: text,
    source: objectOf<Source>({ document: text, where: text }),
    text: emptyList,
    advice: z.literal(''),
    challenge: z.literal(''),
    goal: z.literal(null),
    seed: z.literal(1),
    variants: listOf(variant, MAX_ITEMS),
    parameters: listOf(parameter, MAX_ITEMS),
    picture: objectOf<Pick<DiagramOptions, 'holds'>>({ holds: listOf(heldValue, MAX_ITEMS) }),
    claims: listOf(claim, MAX_ITEMS),
  });
}

/** Accepts a spec of the requested protocol, with any variant, seed, parameters and edits. */
export function checkCode(spec: RunSpec, { scenario, code }: Partial<RunSpec>): void {
  check(spec.scenario === scenario && spec.code === code, 'the requested code');
}

export function readRun(value: unknown, requested: Partial<RunSpec>): RunPayload {
  const trace = readTrace(parse(z.object({ trace: z.unknown() }), value).trace);
  const event = integer('it', 0, trace.length - 1);
  const schema = objectOf<Omit<RunPayload, 'trace'>>({
    lesson: createLessonSchema(requested.code),
    spec: runSpecSchema,
    fingerprint,
    verdicts: listOf(createVerdictSchema(event), MAX_ITEMS),
    measured: emptyList,
    historyModel,
    lines: z.optional(listOf(whole, trace.length)),
    protocols: emptyList,
    links,
    beats: listOf(
      objectOf<Pick<LocatedBeat, 'text' | 'event' | 'label' | 'isAboutClaim' | 'claim'>>({
        claim: z.exactOptional(text),
        isAboutClaim: mark,
        label: z.exactOptional(text),
        text,
        event: integer('it', -1, trace.length - 1),
      }),
    ),
    solved: z.literal(false),
    notApplied: texts,
    skipped: absent,
    tolerates: absent,
    diagnoses: absent,
    question: z.literal(null),
  });
  const run = { ...parse(schema, value), trace };
  checkCode(run.spec, requested);
  check(
    run.lesson.variants.some(({ id }) => id === run.spec.variant),
    'a known variant',
  );
  return run;
}

/** Like `readRun`, but the run must have exactly the requested spec, or a later end on request. */
export function readExactRun(
  value: unknown,
  { spec: asked, mayGoOn }: { readonly spec: RunSpec; readonly mayGoOn?: boolean },
): RunPayload {
  const run = readRun(value, asked);
  const { ends = 0 } = run.spec;
  const requested = mayGoOn && ends > (asked.ends ?? 0) ? { ...asked, ends } : asked;
  // The engine omits parameters that have their default value.
  const defaults = Object.fromEntries(run.lesson.parameters.map((one) => [one.name, one.usual]));
  const write = (spec: RunSpec): string =>
    canonical({
      ...spec,
      parameters: { ...defaults, ...spec.parameters },
    } as unknown as LooseJson);
  check(write(run.spec) === write(parse(runSpecSchema, requested)), 'the requested run');
  return run;
}

export function createVerdictSchema(event: z.ZodMiniType<number>): z.ZodMiniType<Verdict> {
  const operation = { begun: event, words: text };
  const order = objectOf<EvidenceOrder>({
    steps: listOf(
      objectOf<PlacedOperation>({ ...operation, leaves: text, point: z.optional(number) }),
    ),
    stuck: z.nullable(objectOf<StuckOperation>({ ...operation, because: text })),
  });
  return objectOf<Verdict>({
    claim: word,
    kind: claimKind,
    outcome: outcomeSchema,
    sentence: text,
    witness: listOf(event),
    premises: whole,
    ...verdictDetails,
    lasso: z.optional(objectOf<Lasso>({ from: event, title: text, label: text })),
    evidence: z.optional(
      objectOf<Evidence>({ kind: z.literal('orders'), key: text, orders: listOf(order) }),
    ),
  });
}
