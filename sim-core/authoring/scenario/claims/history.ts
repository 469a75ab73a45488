/** Collects the operations and marks of a run for claims that read the history. */
import { getOwn, getFields } from '../../../base/text/fields.ts';
import { canonical } from '../../../base/json.ts';
import { readFact } from '../../../checkers/claims/stated.ts';
import { isLeftOpen, type TraceEvent } from '../../../trace/event.ts';
import { UNORDERED } from '../../program/program.ts';
import type { HistoryData, MarkData, OperationData, VectorClock } from '../../program/program.ts';

export const HISTORY_EVENTS = ['begin', 'end', 'marked'] as const;

/**
 * What is kept besides the partial orders. A run keeps `times` and the order of occurrence. The
 * model checker has no times, and has fewer states if the claim cannot see the `order` either.
 */
export type HistoryDetail = 'times' | 'order' | 'none';

export class HistoryRecorder {
  /** A new object after each change. */
  data: HistoryData = { operations: {}, marks: {} };
  /** The events of each node's marks. */
  readonly markEvents = new Map<string, number[]>();
  /** The last event that changed the history. */
  lastEvent = -1;
  private readonly keepsTimes: boolean;
  private readonly keepsOrder: boolean;
  private readonly records = new Set<string>();
  private returned: VectorClock = {};
  private operationCount = 0;
  private markCount = 0;

  constructor(detail: HistoryDetail) {
    this.keepsTimes = detail === 'times';
    this.keepsOrder = detail !== 'none';
  }

  see(event: TraceEvent): void {
    const before = this.data;
    if (event.kind === 'begin') this.begin(event);
    else if (event.kind === 'end' && !isLeftOpen(event)) this.end(event);
    else if (event.kind === 'fact') this.mark(event);
    if (this.data !== before) this.lastEvent = event.index;
  }

  private begin({ node, type, data, at }: TraceEvent): void {
    const { key = '', args = {}, $exact } = getFields(data);
    const operation: OperationData = {
      name: type,
      args: { ...getFields(args), ...(key !== '' && { key }) },
      ...($exact !== undefined && { exactArgs: $exact }),
      outcome: 'pending',
      value: null,
      error: '',
      past: this.returned,
      order: this.keepsOrder ? this.operationCount++ : 0,
      ...(this.keepsTimes && { startedAt: at }),
    };
    this.setOperations(node, [...this.getOperations(node), operation]);
  }

  private end({ node, why, data, at }: TraceEvent): void {
    const all = this.getOperations(node);
    const open = all.at(-1);
    if (!open) return;
    const { value = null, error = '', $exact } = getFields(data);
    const outcome = why === 'ok' || why === 'fail' ? why : 'unknown';
    const ended = {
      ...open,
      value,
      error: outcome === 'fail' ? String(error) : '',
      ...($exact !== undefined && { exactValue: $exact }),
    };
    this.setOperations(
      node,
      all.with(-1, { ...ended, outcome, ...(this.keepsTimes && { endedAt: at }) }),
    );
    if (outcome !== 'unknown') this.returned = { ...this.returned, [node]: all.length };
  }

  private mark(event: TraceEvent): void {
    const fact = readFact(event, 'marked');
    if (!fact) return;
    const { node, at, index } = event;
    const past = Object.fromEntries(
      Object.entries(getFields(fact.past)).map(([name, n]) => [name, Number(n)]),
    );
    const isRecord = Object.keys(past).length === 0;
    const mark: MarkData = {
      label: fact.label,
      data: fact.data,
      ...(fact.$exact !== undefined && { exactData: fact.$exact }),
      past,
      order: isRecord ? UNORDERED : this.keepsOrder ? this.markCount++ : 0,
      ...(this.keepsTimes && { time: at }),
    };
    const { marks } = this.data;
    const earlier = getOwn(marks, node) ?? [];
    if (isRecord) {
      const key = canonical([node, mark.label, mark.exactData ?? mark.data]);
      if (this.records.has(key)) return;
      this.records.add(key);
    }
    this.data = { ...this.data, marks: { ...marks, [node]: [...earlier, mark] } };
    this.markEvents.set(node, [...(this.markEvents.get(node) ?? []), index]);
  }

  private getOperations(node: string): readonly OperationData[] {
    const { operations } = this.data;
    return getOwn(operations, node) ?? [];
  }

  private setOperations(node: string, list: readonly OperationData[]): void {
    this.data = { ...this.data, operations: { ...this.data.operations, [node]: list } };
  }
}
