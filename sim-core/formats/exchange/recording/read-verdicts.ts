/** Parsing of a recording's verdicts. Witness ids are resolved to event indices. */
import type { Json } from '../../../base/json.ts';
import { quoted } from '../../../base/text/quoted.ts';
import { ok, err, type Result } from '../../../base/result.ts';
import type { CycleEdge, Evidence, EvidenceOrder } from '../../../checkers/claims/evidence.ts';
import type { Fields } from '../../../base/text/fields.ts';
import { checkShape, pickValid, type Problem } from './check.ts';
import { normalize } from './normalize.ts';
import type { Notices } from '../notices.ts';
import type { RecordedVerdict } from './recording.ts';
import { CYCLE_EDGE, EVIDENCE, ORDER, ORDER_STEP, STUCK, VERDICT, type Shape } from './shapes.ts';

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
    const { culprit: id, cycle, ...fields } = pickValid(VERDICT, this.fields(VERDICT, value));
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
      ...(cycle === undefined ? {} : this.cycle(cycle)),
    };
  }

  /** The field is lenient, so an invalid cycle is reported and ignored. */
  private cycle(value: Json): Pick<RecordedVerdict, 'cycle'> {
    const reader = new Reader(this.where, this.findEvent, this.notices);
    const cycle = this.list(value).map((edge) => reader.edge(edge));
    const problem = reader.problem ?? checkCycle(cycle);
    if (problem === null) return { cycle };
    this.notices.ignore(this.where, `the “cycle” is not valid, because ${problem}`);
    return {};
  }

  private edge(value: Json): CycleEdge {
    const { from = '', name, to = '', label, sentence } = this.fields(CYCLE_EDGE, value);
    const texts = { name: String(name), label: String(label), sentence: String(sentence) };
    return { from: this.event(from), to: this.event(to), ...texts };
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
    const { title, steps = [], stuck = null } = this.fields(ORDER, value);
    return {
      ...(title === undefined ? {} : { title: String(title) }),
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

function checkCycle(cycle: readonly CycleEdge[]): Problem {
  if (cycle.length < 2) return 'it has fewer than two edges.';
  const gap = cycle.findIndex(({ to }, index) => to !== cycle[(index + 1) % cycle.length]!.from);
  if (gap >= 0) return `edge ${gap} does not end where the next edge starts.`;
  const isSimple = new Set(cycle.map(({ from }) => from)).size === cycle.length;
  return isSimple ? null : 'it passes a transaction twice.';
}
