/**
 * Conversion of a sketched diagram to a recording. An event becomes a log entry, because an entry
 * can be local, and can both receive and send. A cut becomes a drawing on each lane.
 */
import { assert } from '../../base/assert.ts';
import { getInt, getItem } from '../../base/checked.ts';
import type { Fields } from '../../base/text/fields.ts';
import { annotateTrace, buildTrace } from '../../formats/exchange/recording/build-trace.ts';
import type { Recording } from '../../formats/exchange/recording/recording.ts';
import { STEP, type Annotation } from '../../trace/annotations.ts';
import type { TraceData } from '../../trace/columns.ts';
import { assignColumns, listStops, type Stop } from './columns.ts';
import type { Diagram, Message } from '../notation/diagram.ts';

export interface DiagramTrace {
  readonly trace: TraceData;
  /** The index in the trace of each event of the diagram. */
  readonly entries: readonly number[];
}

export function recordDiagram(diagram: Diagram, title: string): Recording {
  const columns = assignColumns(diagram);
  const { trace } = traceDiagram(diagram, columns, Math.max(0, ...columns) + 1);
  const hasUnreceived = diagram.messages.some(({ receive }) => receive === null);
  const omitted = 'A recording has no arrow for a message without a receiver.';
  const notices = [...diagram.warnings, ...(hasUnreceived ? [omitted] : [])];
  return { title, links: 'unordered', begins: 0, trace, verdicts: [], measured: [], notices };
}

/**
 * @param columns by the id of a stop. A column is a step of logical time.
 * @param end the column at which the lanes end
 */
export function traceDiagram(
  diagram: Diagram,
  columns: readonly number[],
  end: number,
): DiagramTrace {
  const log = new DiagramLog(diagram);
  const getColumn = ({ id }: Stop): number => getItem(columns, id);
  const stops = listStops(diagram).flat();
  for (const stop of stops.sort((a, b) => getColumn(a) - getColumn(b))) {
    log.addStop(stop, getColumn(stop) * STEP);
  }
  const nodes = diagram.processes.map((name) => ({ name, group: '', parts: [], threads: [] }));
  const built = buildTrace({ nodes, log, order: [...log.events.keys()], ends: end * STEP });
  assert(!('problem' in built), 'a diagram has no operations that could lack a begin');
  return {
    trace: annotateTrace(built, { content: 'log', isLogical: true }, log.annotations),
    entries: diagram.events.map((_, event) => getInt(built.positions, log.entries.get(event)!)),
  };
}

class DiagramLog {
  readonly events: Fields[] = [];
  readonly causes: number[] = [];
  readonly times: number[] = [];
  readonly annotations: Annotation[] = [];
  readonly entries = new Map<number, number>();
  private readonly sends = new Map<Message, number>();

  constructor(private readonly diagram: Diagram) {}

  addStop({ id, process, cut }: Stop, at: number): void {
    const { processes, cuts } = this.diagram;
    if (cut === null) return this.addEvent(id, at);
    const data = { shape: 'cut', name: getItem(cuts, cut).name || 'cut' };
    this.add({ kind: 'fact', node: getItem(processes, process), type: 'drawn', data }, at, -1);
  }

  private addEvent(event: number, at: number): void {
    const { events, messages } = this.diagram;
    const { name, lamport, vector } = getItem(events, event);
    const node = this.getNode(event);
    let cause = -1;
    for (const message of messages.filter(({ receive }) => receive === event)) {
      cause = this.add({ kind: 'deliver', node }, at, this.sends.get(message)!);
    }
    const entry = this.add({ kind: 'note', node, data: name }, at, cause);
    this.annotations[entry] = { details: { lamport, vector } };
    this.entries.set(event, entry);
    for (const message of messages) {
      if (message.send !== event || message.receive === null) continue;
      const peer = this.getNode(message.receive);
      const send = { kind: 'send', node, peer, type: message.name || 'message' };
      this.sends.set(message, this.add(send, at, entry));
    }
  }

  private add(fields: Fields, at: number, cause: number): number {
    this.times.push(at);
    this.causes.push(cause);
    this.annotations.push({});
    return this.events.push(fields) - 1;
  }

  private getNode(event: number): string {
    return getItem(this.diagram.processes, getItem(this.diagram.events, event).process);
  }
}
