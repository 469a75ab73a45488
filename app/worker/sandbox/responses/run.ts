/** Validation of a protocol's runs. */
import * as z from 'zod/mini';
import { canonical, type LooseJson } from '../../../../sim-core/base/json.ts';
import type { Lasso, Verdict } from '../../../../sim-core/checkers/claims/claim.ts';
import type { Evidence, EvidenceOrder } from '../../../../sim-core/checkers/claims/evidence.ts';
import type {
  PlacedOperation,
  StuckOperation,
} from '../../../../sim-core/checkers/claims/evidence.ts';
import {
  claimKind,
  listOf,
  mark,
  MAX_ITEMS,
  number,
  objectOf,
  outcomeSchema,
  runSpecSchema,
  text,
  texts,
  verdictDetails,
  whole,
  word,
} from '../../../../sim-core/reports/fields.ts';
import type { LocatedBeat, RunPayload } from '../../../../sim-core/run/display/display-run.ts';
import { integer } from '../../../../sim-core/spec/field-schemas.ts';
import type { NotApplied } from '../../../../sim-core/spec/intervention-key.ts';
import type { RunSpec } from '../../../../sim-core/spec/spec.ts';
import { createLessonSchema, historyModel } from './lesson.ts';
import { absent, emptyList, parse } from './parse.ts';
import { createQuestionSchema } from './question.ts';
import { check } from './size.ts';
import { readTrace } from './trace.ts';

export const fingerprint = text.check(z.regex(/^[0-9a-f]{16}$/, 'expected a fingerprint'));
export const links = z.enum(['ordered', 'fifo', 'unordered']);

export const notAppliedSchema = listOf(objectOf<NotApplied>({ key: text, sentence: text }));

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
      objectOf<LocatedBeat>({
        authored: z.exactOptional(whole),
        showsRace: mark,
        messages: z.exactOptional(listOf(event, trace.length)),
        claim: z.exactOptional(text),
        isAboutClaim: mark,
        isEdit: mark,
        isLabelWeak: mark,
        label: z.exactOptional(text),
        text,
        event: integer('it', -1, trace.length - 1),
      }),
    ),
    solved: z.literal(false),
    notApplied: notAppliedSchema,
    skipped: absent,
    tolerates: absent,
    diagnoses: absent,
    alternative: absent,
    question: z.nullable(createQuestionSchema(trace.length)),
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
    title: z.exactOptional(text),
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
    headline: z.exactOptional(text),
    witness: listOf(event),
    subjects: z.exactOptional(texts),
    premises: whole,
    blindSpot: z.exactOptional(text),
    vacuity: z.exactOptional(text),
    ...verdictDetails,
    lasso: z.optional(objectOf<Lasso>({ from: event, title: text, label: text })),
    evidence: z.optional(
      objectOf<Evidence>({ kind: z.literal('orders'), key: text, orders: listOf(order) }),
    ),
  });
}
