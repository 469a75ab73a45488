/** The results of workloads: one example of each kind of violation, and the shared wording. */
import { canonical, type Json } from '../../base/json.ts';
import { shorten } from '../../conventions/packed.ts';
import { escapeInvisible } from '../models/format-value.ts';
import { advise } from '../claims/remedies.ts';
import type { Finding, Warning, WorkloadOperation, WorkloadResult } from './workload.ts';

/** A finding whose witness is the culprit and `others`. */
export interface Example extends Omit<Finding, 'type' | 'witness'> {
  readonly others?: readonly (WorkloadOperation | null | undefined)[];
}

/** Counts the violations of each type, and describes only the first. */
export class Violations<Type extends string> {
  private readonly found = new Map<Type, { readonly finding: Finding; times: number }>();
  private readonly types: readonly Type[];

  /** @param types in the order of the findings, the clearest first */
  constructor(types: readonly Type[]) {
    this.types = types;
  }

  add(type: Type, describe: () => Example): void {
    const known = this.found.get(type);
    if (known !== undefined) {
      known.times++;
      return;
    }
    const { others = [], ...example } = describe();
    const witness = [...new Set([example.culprit, ...others])]
      .filter((operation) => operation !== null && operation !== undefined)
      .sort((a, b) => a.begun - b.begun);
    this.found.set(type, { finding: { type, ...example, witness }, times: 1 });
  }

  count(type: Type): number {
    return this.found.get(type)?.times ?? 0;
  }

  countEach(): Record<string, number> {
    return Object.fromEntries([...this.found].map(([type, { times }]) => [type, times]));
  }

  list(): Finding[] {
    return this.types.flatMap((type) => this.found.get(type)?.finding ?? []);
  }
}

export interface Summary extends Omit<WorkloadResult, 'outcome' | 'findings'> {
  /** The sentence if nothing is violated. */
  readonly sentence: string;
}

export function conclude(findings: readonly Finding[], summary: Summary): WorkloadResult {
  const { extent = '', ...result } = summary;
  const [first] = findings;
  if (first === undefined) return { ...result, outcome: 'holds', findings };
  const sentence = extent ? `${extent} ${first.sentence}` : first.sentence;
  return { ...result, outcome: 'violated', findings, sentence, extent, witness: [] };
}

/** True if the outcome lacks evidence because of the warning. */
export function isUndermined(
  outcome: WorkloadResult['outcome'],
  { undermines }: Pick<Warning, 'undermines'>,
): boolean {
  return undermines === outcome || (undermines === 'both' && outcome !== 'unknown');
}

/** The fields of a warning about a part of the test that the check could not cover. */
export const UNCOVERED = { undermines: 'holds', settledBy: ['harmless-gaps'] } as const;

/**
 * Without marks, only the last read of the whole history is certainly final, provided that no
 * update follows it. Any other read may be stale, so the verdict rests on a guess.
 */
export function warnOfUnmarkedRead({ lane }: WorkloadOperation): Warning {
  return {
    kind: 'no-final-mark',
    sentence:
      `${lane}'s last read misses an update, but no read is marked as final, so that read may ` +
      'only be stale. Mark the final reads with :final? true.',
    undermines: 'both',
    settledBy: ['final-reads'],
  };
}

/** Formats a value as short JSON, so that 5 and "5" differ. */
export function formatJson(value: Json): string {
  return shorten(escapeInvisible(canonical(value)));
}

export function isOk(operation: WorkloadOperation): boolean {
  return operation.outcome === 'ok';
}

/** True if the test marks the operation as made after the system had time to recover. */
export function isMarkedFinal(operation: WorkloadOperation): boolean {
  return operation.details['final?'] === true;
}

/** Returns each client's last read, if it succeeded and began after every update. */
export function inferFinalReads(
  reads: readonly WorkloadOperation[],
  updates: readonly WorkloadOperation[],
): WorkloadOperation[] {
  const settled = findLastEvent(updates);
  const lastReads = new Map(reads.map((read) => [read.lane, read]));
  return reads.filter(
    (read) => lastReads.get(read.lane) === read && isOk(read) && read.begun > settled,
  );
}

/** Warns of clients that tried a final read, but have none among those that were checked. */
export function warnOfFinalReads(
  operations: readonly WorkloadOperation[],
  checked: readonly WorkloadOperation[],
): Warning[] {
  const lanes = new Set(checked.map(({ lane }) => lane));
  const isChecked = new Set(checked);
  const missed = operations.find((one) => {
    return (
      one.name === 'read' &&
      isMarkedFinal(one) &&
      (isOk(one) ? !isChecked.has(one) : !lanes.has(one.lane))
    );
  });
  if (missed === undefined || checked.length === 0) return [];
  const reason = isOk(missed) ? 'overlaps an update' : 'did not succeed';
  const cause = `${missed.lane}'s final read ${reason}`;
  const sentence = `${cause}, so it does not show whether that node converged.`;
  const kind = isOk(missed) ? 'early-final-read' : 'failed-final-read';
  return [{ kind, sentence, ...UNCOVERED }];
}

/** Returns the last invocation or completion of the operations, or -1. */
export function findLastEvent(operations: readonly WorkloadOperation[]): number {
  return operations.reduce((last, { begun, ended }) => Math.max(last, begun, ended), -1);
}

export function warnOfInitial(initial: Json, expected: string): Warning {
  const state = `The initial state ${formatJson(initial)}`;
  return {
    kind: 'ignored-initial',
    sentence: `${state} is ignored, because it is not ${expected}. ${advise('correctInitial')}`,
    undermines: 'both',
  };
}
