/**
 * Excerpts: the part of a recording that the diagram draws under a filter. An excerpt has the same
 * events as the recording, but fewer operations and messages, and an Elastic axis of its own.
 */
import { getTraceIndex, indexExcerpt } from '../../trace-index/trace-index.ts';
import { attachLabelAxis, findOwners, type AxisSource } from './label-axis.ts';

/** The operations on one key, or the witness of one claim. */
export interface Filter {
  readonly by: 'key' | 'witness';
  readonly name: string;
}

/** Its trace is a copy of the recording's, because time scales are cached per trace. */
export interface Excerpt extends AxisSource {
  readonly filter: Filter;
  /** False for the events of the operations, messages and steps that the filter removes. */
  has(event: number): boolean;
}

/** An operation keeps its messages. A key also keeps the messages that belong to no operation. */
export function createExcerpt(run: AxisSource, filter: Filter): Excerpt {
  const isKey = filter.by === 'key';
  const verdict = isKey ? undefined : run.verdicts.find(({ claim }) => claim === filter.name);
  const witness = new Set([...(verdict?.witness ?? []), verdict?.culprit]);
  const operations = run.spans.operations.filter(({ key, begun, ended }) => {
    return isKey ? key === filter.name : witness.has(begun) || witness.has(ended);
  });
  const shown = new Set([...operations.map(({ begun }) => begun), ...(isKey ? [-1] : [])]);
  const owners = findOwners(run.trace);
  const messages = run.spans.messages.filter(({ sent, until }) => {
    return shown.has(owners[sent]!) || witness.has(sent) || witness.has(until);
  });
  const verdicts = run.verdicts.filter(({ culprit }) => {
    return culprit === undefined || witness.has(culprit) || shown.has(owners[culprit]!);
  });
  const trace = { ...run.trace };
  const spans = { ...run.spans, operations, messages };
  const omitted = isKey ? new Set<number>() : findUnrelated(run, messages, witness);
  const { spanByEvent } = indexExcerpt(trace, spans, omitted);
  const whole = getTraceIndex(run.trace, run.spans);
  const events = new Set(operations.flatMap(({ begun, ended }) => [begun, ended]));
  const has = (event: number): boolean => {
    if (omitted.has(event)) return false;
    if (whole.spanByEvent[event] !== -1) return spanByEvent[event] !== -1;
    return events.has(event) || !['begin', 'end'].includes(trace.kind(event));
  };
  attachLabelAxis({ trace, spans, verdicts });
  return { filter, trace, spans, verdicts, has };
}

/** Returns the timers and notes of the steps that neither receive nor send a shown message. */
function findUnrelated(
  { trace, spans }: AxisSource,
  shown: AxisSource['spans']['messages'],
  witness: ReadonlySet<number | undefined>,
): Set<number> {
  const inputs = new Set(shown.flatMap(({ sent, until }) => [trace.cause(sent), until]));
  for (const event of witness) if (event !== undefined) inputs.add(event).add(trace.cause(event));
  inputs.delete(-1);
  // The notes on any other lane, such as a nemesis's, are about the whole run.
  const senders = new Set(spans.messages.map(({ sent }) => trace.lane(sent)));
  const unrelated = new Set<number>();
  for (let event = 0; event < trace.length; event++) {
    const kind = trace.kind(event);
    if ((kind !== 'note' && kind !== 'timerFired') || !senders.has(trace.lane(event))) continue;
    const isRelated = inputs.has(event) || (kind === 'note' && inputs.has(trace.cause(event)));
    if (!isRelated) unrelated.add(event);
  }
  return unrelated;
}
