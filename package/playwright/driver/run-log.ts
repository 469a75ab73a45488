/**
 * The operations and sends of a whole run. The live screen's window forgets old events, so the
 * fixture reads the whole trace instead. It reads each event once, which keeps polling cheap.
 */
import { getFields } from '../../../sim-core/base/text/fields.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import type { Operation } from './scenario-types.ts';

export class RunLog {
  /** In the order in which they began. */
  readonly operations: Operation[] = [];
  /** The indexes of the sends, by their type in lower case. */
  readonly sends = new Map<string, number[]>();
  /** The position of each pending operation, by its node and number. */
  private readonly pending = new Map<string, number>();
  private length = 0;

  constructor(public trace: Trace) {}

  /** @param trace starts with the events that have been read */
  readOn(trace: Trace): this {
    this.trace = trace;
    for (; this.length < trace.length; this.length++) this.see(this.length);
    return this;
  }

  /** Lists the sends of one type, or of all, in their order. */
  listSends(type?: string): TraceEvent[] {
    const indexes =
      type === undefined
        ? [...this.sends.values()].flat().sort((a, b) => a - b)
        : (this.sends.get(type.toLowerCase()) ?? []);
    return indexes.map((index) => this.trace.event(index));
  }

  private see(index: number): void {
    const { trace } = this;
    const kind = trace.kind(index);
    if (kind === 'begin') this.begin(trace.event(index));
    if (kind === 'end') this.end(trace.event(index));
    if (kind !== 'send') return;
    const type = trace.type(index).toLowerCase();
    const indexes = this.sends.get(type) ?? [];
    indexes.push(index);
    this.sends.set(type, indexes);
  }

  private begin({ node, n, type: name, at: begun, data }: TraceEvent): void {
    const { key, args = null } = getFields(data);
    const call = { node, name, key: String(key), args: getFields(args), begun };
    this.pending.set(`${node} ${n}`, this.operations.length);
    this.operations.push({ ...call, outcome: 'pending', value: null, error: '', ended: null });
  }

  /** Replaces the operation, so that a list that the test already has does not change. */
  private end({ node, n, why, at: ended, data }: TraceEvent): void {
    const position = this.pending.get(`${node} ${n}`) ?? -1;
    const call = this.operations[position];
    if (!call) return;
    const { value = null, error = '' } = getFields(data);
    const outcome = why === 'ok' || why === 'fail' ? why : 'info';
    this.pending.delete(`${node} ${n}`);
    this.operations[position] = { ...call, outcome, value, error: String(error), ended };
  }
}
