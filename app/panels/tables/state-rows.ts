/** Rows of the states table: every part at one event, with the changes since the previous step. */
import { canonical, type Json } from '../../../sim-core/base/json.ts';
import { formatKey } from '../../../sim-core/conventions/packed.ts';
import type { NodeMoment } from '../../../sim-core/trace/moment.ts';
import type { PartSnapshot } from '../../../sim-core/trace/states.ts';
import { describeScript } from '../../../sim-core/trace/words/user-script.ts';
import { formatState } from '../../model/trace-index/changes.ts';
import { getFields, getFormatter } from '../../model/text/format-data.ts';
import { isShown } from '../../model/axis/steps.ts';
import type { OpenRecording } from '../../model/run/open-run.ts';

export interface PartRow {
  /** Stable key of the row. */
  readonly key: string;
  readonly node: string;
  readonly part: string;
  readonly state: string;
  /** The previous state, or null if it is unchanged. */
  readonly stateWas: string | null;
  readonly fields: readonly FieldRow[];
  /** Index of the step event that produced this state. */
  readonly step: number;
}

export interface FieldRow {
  readonly name: string;
  readonly words: string;
  /** The previous value, or null if it is unchanged. */
  readonly was: string | null;
}

/** @param all true if stepping includes internal events */
export function getStateRows(run: OpenRecording, event: number, all: boolean): readonly PartRow[] {
  const { trace, momentAt } = run;
  const before = stepBefore(run, event, all);
  return momentAt(event).nodes.flatMap((node, lane) => {
    const old = before < 0 ? null : trace.stateAt(lane, before);
    return getNodeRows(node, old?.parts ?? null, event, getFormatter(trace));
  });
}

/** Returns the second-to-last visible event at or before `event`. */
function stepBefore({ trace }: OpenRecording, event: number, all: boolean): number {
  const lastShown = (from: number): number => {
    let last = from;
    while (last >= 0 && !isShown(trace.kind(last), all)) last--;
    return last;
  };
  return lastShown(lastShown(event) - 1);
}

/** Returns one row per part. For a crashed node, the rows show its durable state, if any. */
function getNodeRows(
  moment: NodeMoment,
  before: readonly PartSnapshot[] | null,
  event: number,
  format: (value: Json) => string,
): readonly PartRow[] {
  const { name: node, state, down } = moment;
  const step = state?.step ?? event;
  const parts = state?.parts ?? [];
  if (down && parts.length === 0) {
    const nothing = { part: '', stateWas: null, fields: [] };
    return [{ key: node, node, state: 'down', step, ...nothing }];
  }
  return parts.map((part) => {
    const old = before?.find(({ name }) => name === part.name) ?? null;
    const { name, value } = part;
    const isNew = old !== null && !down && canonical(old.value) !== canonical(value);
    return {
      key: `${node}/${name}`,
      node,
      part: name,
      step,
      state: describeState(moment, part),
      stateWas: isNew ? formatState(old.value) : null,
      fields: getFieldRows(
        down ? part.durable : part.context,
        old && !down ? old.context : null,
        format,
      ),
    };
  });
}

function describeState({ down, paused }: NodeMoment, { value, runtime }: PartSnapshot): string {
  if (down) return 'down (disk contents)';
  const parts = [paused ? 'paused' : '', formatState(value), describeScript(runtime)];
  return parts.filter((words) => words !== '').join(' · ') || 'up';
}

function getFieldRows(
  held: Json,
  before: PartSnapshot['context'] | null,
  format: (value: Json) => string,
): readonly FieldRow[] {
  return Object.entries(getFields(held)).map(([name, value]) => {
    const old = before?.[name] ?? null;
    const isNew = before !== null && canonical(old) !== canonical(value);
    return { name: formatKey(name), words: format(value), was: isNew ? format(old) : null };
  });
}
