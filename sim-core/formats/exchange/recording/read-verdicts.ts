/** Parsing of a recording's verdicts. Witness ids are resolved to event indices. */
import type { Json } from '../../../base/json.ts';
import { quoted } from '../../../base/quoted.ts';
import { ok, err, type Result } from '../../../base/result.ts';
import type { Evidence, EvidenceOrder } from '../../../checkers/evidence.ts';
import type { Fields } from '../../../base/fields.ts';
import { checkShape, pickValid } from './check.ts';
import { normalize } from './normalize.ts';
import type { Notices } from './notices.ts';
import type { RecordedVerdict } from './recording.ts';
import { EVIDENCE, ORDER, ORDER_STEP, STUCK, VERDICT, type Shape } from './shapes.ts';

/** Returns the index of the event with this id, or undefined. */
export type FindEvent = (id: string) => number | undefined;

export function readVerdicts(
  verdicts: readonly Json[],
  findEvent: FindEvent,
  notices: Notices,
): Result<readonly RecordedVerdict[]> {
  const read: RecordedVerdict[] = [];
  for (const [index, verdict] of verdicts.entries()) {
    const reader = new Reader(`Verdict ${index}`, findEvent, notices);
    const parsed = reader.verdict(verdict);
    if (reader.problem !== null) return err(`Verdict ${index}: ${reader.problem}`);
    read.push(parsed);
  }
  return ok(read);
}

/**
 * Continues after an error, but keeps only the first problem. The caller then discards the result.
 */
class Reader {
  problem: string | null = null;

  constructor(
    private readonly where: string,
    private readonly findEvent: FindEvent,
    private readonly notices: Notices,
  ) {}

  verdict(value: Json): RecordedVerdict {
    const { culprit: id, ...fields } = pickValid(VERDICT, this.fields(VERDICT, value));
    const { kind = 'always', premises = 1, witness = [], evidence, hoped, ...others } = fields;
    const culprit = id === undefined ? undefined : this.findEvent(String(id));
    if (id !== undefined && culprit === undefined) {
      this.notices.ignore(this.where, `no event has the “id” of the “culprit”, ${quoted(id)}`);
    }
    return {
      // The fields have been validated.
      ...(others as unknown as Omit<RecordedVerdict, 'kind' | 'premises'>),
      kind: kind as RecordedVerdict['kind'],
      premises: Number(premises),
      witness: [...new Set(this.list(witness).map((id) => this.event(id)))].sort((a, b) => a - b),
      ...(culprit === undefined ? {} : { culprit }),
      ...(hoped === true ? { hoped } : {}),
      ...(evidence === undefined ? {} : { evidence: this.evidence(evidence) }),
    };
  }

  private evidence(value: Json): Evidence {
    const { key = '', orders = [] } = this.fields(EVIDENCE, value);
    return {
      kind: 'orders',
      key: String(key),
      orders: this.list(orders).map((order) => this.order(order)),
    };
  }

  private order(value: Json): EvidenceOrder {
    const { steps = [], stuck = null } = this.fields(ORDER, value);
    return {
      steps: this.list(steps).map((step) => {
        const { begun = '', words, leaves, point } = this.fields(ORDER_STEP, step);
        const parsed = { begun: this.event(begun), words: String(words), leaves: String(leaves) };
        return point === undefined ? parsed : { ...parsed, point: this.event(point) };
      }),
      stuck: stuck === null ? null : this.stuck(stuck),
    };
  }

  private stuck(value: Json): EvidenceOrder['stuck'] {
    const { begun = '', words, because } = this.fields(STUCK, value);
    return { begun: this.event(begun), words: String(words), because: String(because) };
  }

  /** Returns the fields of a valid object, and no fields for an invalid one. */
  private fields(shape: Shape, written: Json): Fields {
    const value = normalize(shape, written);
    const problem = checkShape(shape, value, (field) => this.notices.ignore(this.where, field));
    this.problem ??= problem;
    return problem === null ? (value as Fields) : {};
  }

  private list(value: Json): readonly Json[] {
    return value as readonly Json[];
  }

  private event(id: Json): number {
    const event = this.findEvent(String(id));
    if (event === undefined) this.problem ??= `no event has the “id” ${quoted(id)}.`;
    return event ?? 0;
  }
}
