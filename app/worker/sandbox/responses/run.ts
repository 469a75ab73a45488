/** Validation of a protocol's lesson and runs. They have none of a lesson's links or questions. */
import { canonical, type LooseJson } from '../../../../sim-core/base/json.ts';
import {
  VERDICT_CODES,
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
import { isReserved } from '../../../../sim-core/spec/link.ts';
import { PROTOCOL_ID } from '../../../../sim-core/spec/protocol-code.ts';
import { PARAMETER, parseSpec } from '../../../../sim-core/spec/schema.ts';
import type { RunSpec } from '../../../../sim-core/spec/spec.ts';
import type { LocatedBeat, RunPayload } from '../../messages.ts';
import { check, count, emptyList, integer, json, listOf, nullable, number } from './readers.ts';
import { object, oneOf, optional, parsedBy, recordOf, text, texts } from './readers.ts';
import { union, where, word, type Reader } from './readers.ts';
import { readTrace } from './trace.ts';

/** Limit on variants, parameters and claims. The authoring API allows fewer. */
export const MAX_ITEMS = 1000;

export const claimKind = oneOf('always', 'never', 'eventually');
export const outcome = oneOf('holds', 'violated', 'unknown');
export const mark = optional(oneOf(true));
const absent = oneOf(undefined);

const expectation = union<Expectation, 'is'>('is', {
  holds: {},
  sometimes: {
    share: optional(object({ num: count, of: count })),
    isObservation: mark,
    isOptional: mark,
  },
  breaks: { isObservation: mark },
});

const variant = object<Omit<Variant, 'kind' | 'rule' | 'otherwise'>>({
  id: word,
  title: text,
  ends: text,
  expect: recordOf(expectation),
  story: emptyList,
});

const parameter = object<Omit<NumberParameter, 'choices'>>({
  name: where((name) => PARAMETER.test(text(name)) && !isReserved(text(name)), 'a parameter name'),
  title: text,
  unit: oneOf('ms', ''),
  least: number,
  most: number,
  usual: number,
});

const historyModel = optional(object<HistoryModel>({ model: text, initial: recordOf(json) }));

const claim = object<ClaimInfo>({
  name: word,
  kind: claimKind,
  sentence: text,
  source: text,
  conflict: absent,
  historyModel,
});

const heldValue = object<Omit<HeldValue, 'fact' | 'nodes'>>({
  name: text,
  part: text,
  path: texts,
});

/** The fields that every lesson must have. */
type BareLesson = {
  [Key in keyof Lesson as undefined extends Lesson[Key] ? never : Key]: Lesson[Key];
};

export function lessonOf(code: string | undefined): Reader<Lesson> {
  return object<BareLesson & Pick<Lesson, 'code' | 'picture'>>({
    id: oneOf(PROTOCOL_ID),
    code: where((value) => value === code, 'the requested code'),
    title: text,
    theme: word,
    question: text,
    source: object<Source>({ document: text, where: text }),
    text: emptyList,
    advice: oneOf(''),
    challenge: oneOf(''),
    goal: oneOf(null),
    seed: oneOf(1),
    variants: listOf(variant, MAX_ITEMS),
    parameters: listOf(parameter, MAX_ITEMS),
    picture: object<Pick<DiagramOptions, 'holds'>>({ holds: listOf(heldValue, MAX_ITEMS) }),
    claims: listOf(claim, MAX_ITEMS),
  });
}

/** Reads a spec of the requested protocol, with any variant, seed, parameters and edits. */
export function specOf({ scenario, code }: RunSpec): Reader<RunSpec> {
  return (value) => {
    const spec = parsedBy(parseSpec)(value);
    check(spec.scenario === scenario && spec.code === code, 'the requested code');
    return { ...spec, variant: word(spec.variant), seed: count(spec.seed) };
  };
}

export function runOf(requested: RunSpec): Reader<RunPayload> {
  return (value) => {
    const { trace } = object({ trace: readTrace })(value);
    const event = integer(0, trace.length - 1);
    const run = object<RunPayload>({
      lesson: lessonOf(requested.code),
      spec: specOf(requested),
      fingerprint: where((one) => /^[0-9a-f]{16}$/.test(text(one)), 'a fingerprint'),
      verdicts: listOf(verdictOf(event), MAX_ITEMS),
      measured: emptyList,
      historyModel,
      trace: () => trace,
      lines: optional(listOf(count, trace.length)),
      protocols: emptyList,
      links: oneOf('ordered', 'fifo', 'unordered'),
      beats: listOf(
        object<Pick<LocatedBeat, 'text' | 'event' | 'isAboutClaim'>>({
          isAboutClaim: mark,
          text,
          event: integer(-1, trace.length - 1),
        }),
      ),
      solved: oneOf(false),
      notApplied: texts,
      skipped: absent,
      question: oneOf(null),
    })(value);
    check(
      run.lesson.variants.some(({ id }) => id === run.spec.variant),
      'a known variant',
    );
    return run;
  };
}

/** Like `runOf`, but the run must have exactly the requested spec. */
export function exactRunOf(requested: RunSpec): Reader<RunPayload> {
  return (value) => {
    const run = runOf(requested)(value);
    // The engine omits parameters that have their default value.
    const defaults = Object.fromEntries(run.lesson.parameters.map((one) => [one.name, one.usual]));
    const write = (spec: RunSpec): string =>
      canonical({
        ...spec,
        parameters: { ...defaults, ...spec.parameters },
      } as unknown as LooseJson);
    check(write(run.spec) === write(specOf(requested)(requested)), 'the requested run');
    return run;
  };
}

function verdictOf(event: Reader<number>): Reader<Verdict> {
  const operation = { begun: event, words: text };
  const order = object<EvidenceOrder>({
    steps: listOf(object<PlacedOperation>({ ...operation, leaves: text, point: optional(number) })),
    stuck: nullable(object<StuckOperation>({ ...operation, because: text })),
  });
  return object<Verdict>({
    claim: word,
    kind: claimKind,
    outcome,
    sentence: text,
    witness: listOf(event),
    premises: count,
    code: optional(oneOf(...VERDICT_CODES)),
    line: optional(count),
    lasso: optional(object<Lasso>({ from: event, title: text, label: text })),
    evidence: optional(
      object<Evidence>({ kind: oneOf('orders'), key: text, orders: listOf(order) }),
    ),
  });
}
