/**
 * The trace recorder of a simulated run. It stores a user's states and messages in plain
 * TypeScript's order (`base/plain-order.ts`), so that no reader of a trace sees `$exact`.
 */
import { dropExact, EXACT_FIELD } from '../base/exact.ts';
import { getFields, getOwn, isObject, type Fields } from '../base/fields.ts';
import { toPlainOrder, tryPlainOrder } from '../base/plain-order.ts';
import type { PartReading } from '../kernel/recorder.ts';
import type { NodeInfo } from './columns.ts';
import { recordTrace, type TraceRecorder } from './record.ts';

/** A disk as the kernel has it, and as it is shown. */
interface Disk {
  readonly packed: Fields;
  readonly shown: Fields;
}

/** A history keeps the sorted values, which its checker compares. */
const HISTORY: readonly string[] = ['begin', 'end', 'fact'];

export function recordRun(nodes: readonly NodeInfo[]): TraceRecorder {
  const recorder = recordTrace(nodes);
  /** Only for the nodes that have had an exact value. A user's node has one part. */
  const disks = new Map<string, Disk>();
  const orderPart = (node: string, part: PartReading): PartReading => {
    const context = getFields(toPlainOrder(part.context));
    if (!isObject(part.durable)) return { ...part, context };
    const disk = orderDisk(part.durable, part.context, disks.get(node));
    disks.set(node, disk);
    return { ...part, context, durable: disk.shown };
  };
  return {
    ...recorder,
    event(event) {
      if (!event.text.includes(EXACT_FIELD)) return recorder.event(event);
      const data = HISTORY.includes(event.kind) ? dropExact(event.data) : toPlainOrder(event.data);
      recorder.event(data === event.data ? event : { ...event, data, text: JSON.stringify(data) });
    },
    settled(step, node) {
      const { name, parts } = node;
      const isPlain = !disks.has(name) && !parts.some(mayHaveExact);
      const ordered = isPlain ? node : { ...node, parts: parts.map((one) => orderPart(name, one)) };
      recorder.settled?.(step, ordered);
    },
  };
}

function mayHaveExact({ context }: PartReading): boolean {
  return EXACT_FIELD in context || '$runtime' in context || '$ghost' in context;
}

/**
 * A step that only reorders a field writes nothing, so the ghost has the latest order. A node that
 * is down has no ghost in its reading, and keeps the order that it had.
 */
function orderDisk(packed: Fields, context: Fields, before: Disk | undefined): Disk {
  if (Object.keys(context).length === 0 && before?.packed === packed) return before;
  const exact = getFields(getFields(context['$ghost'] ?? null)[EXACT_FIELD] ?? null);
  const fields = Object.entries(getFields(toPlainOrder(packed))).map(([field, written]) => {
    const latest = getOwn(exact, field);
    return [field, latest === undefined ? written : (tryPlainOrder(written, latest) ?? written)];
  });
  return { packed, shown: Object.fromEntries(fields) };
}
