/** The values of any node: those that its lesson or guide declares, its beliefs and its fields. */
import { getFields, getOwn } from '../../../../../sim-core/base/text/fields.ts';
import type { Json } from '../../../../../sim-core/base/json.ts';
import { isOwnKey, formatKey } from '../../../../../sim-core/conventions/packed.ts';
import { readFact } from '../../../../../sim-core/checkers/claims/stated.ts';
import { displayValues } from '../../../../../sim-core/trace/display-message.ts';
import { readDrawing } from '../../../../../sim-core/trace/drawings.ts';
import {
  formatMachineState,
  formatOwnValue,
  isFactOf,
  valueAt,
  type HeldValue,
} from '../../../../../sim-core/trace/value-intervals.ts';
import { getWindow } from '../../../../model/axis/window.ts';
import type { StateCell } from '../sheet.ts';
import {
  MINOR,
  readFields,
  toValueCell,
  toValueCells,
  WAITING,
  type NodeSource,
} from './source.ts';

/** Lists the values that the lab draws on the node's lane. */
export function listDeclaredValues(
  source: NodeSource,
  isWanted: (held: HeldValue) => boolean = () => true,
): StateCell[] {
  const { words } = source.run.trace.data.guide ?? {};
  return listDeclared(source)
    .filter(isWanted)
    .flatMap((held) => {
      const value = readHeld(source, held);
      const isAbsent = words?.isLiteral ? value === undefined : String(value ?? '') === '';
      return isAbsent ? [] : toValueCells(held.name, displayValues(value ?? null, words));
    });
}

function listDeclared({ run: { trace }, node, lane }: NodeSource): HeldValue[] {
  return (getWindow(trace)?.picture?.holds ?? []).filter(
    ({ part, nodes }) =>
      trace.nodes[lane]?.parts.includes(part) && (nodes?.includes(node.name) ?? true),
  );
}

function readHeld(source: NodeSource, held: HeldValue): Json | undefined {
  const { part, path, fact } = held;
  if (path.length === 0) {
    const machine = source.node.state?.parts[0];
    return formatMachineState(machine?.value, machine?.runtime) || undefined;
  }
  const fields = fact
    ? getFields(source.facts.findLast((one) => isFactOf(held, one))?.data ?? null)
    : readFields(source, part);
  return (path[0] ?? '') in fields ? valueAt(fields, path) : undefined;
}

/** Lists the latest belief first, but no declared value, and none that a later call may outdate. */
export function listBeliefs(source: NodeSource): StateCell[] {
  const declared = listDeclared(source);
  const call = source.run.spans.operations.findLast(({ lane }) => lane === source.lane);
  return source.facts.toReversed().flatMap((event) => {
    const belief = readFact(event, 'believes');
    const isDeclared = declared.some((held) => isFactOf(held, event));
    if (!belief || isDeclared || event.index < (call?.begun ?? 0)) return [];
    const value = displayValues(belief.value, source.run.trace.data.guide?.words);
    return toValueCell(`believes ${belief.about}`, value);
  });
}

/** Lists the open spans. The last drawn value stands in for a role's `show` fields. */
export function listDrawings(source: NodeSource): StateCell[] {
  return source.facts.map(readDrawing).flatMap((drawing): StateCell | StateCell[] => {
    if (drawing?.shape === 'traitor') return { text: 'traitor', color: 'bad' };
    if (drawing?.shape === 'span start') return { text: drawing.name, ...WAITING };
    if (drawing?.shape !== 'value' || listDeclared(source).length > 0) return [];
    const field = listFields(source).find(([, value]) => formatOwnValue(value) === drawing.text);
    return toValueCell(...(field ?? ['', drawing.text]));
  });
}

export function listAllFields(source: NodeSource): StateCell[] {
  const style = listDeclared(source).length > 0 ? MINOR : {};
  // An author who draws a value has summarised the node's structures.
  const isDrawn = source.facts.some((fact) => readDrawing(fact)?.shape === 'value');
  return listFields(source)
    .map(([name, value]) => toValueCells(name, value, style))
    .flatMap((cells) => (isDrawn && cells.length > 1 ? [] : cells));
}

function listFields(source: NodeSource): [name: string, value: Json][] {
  const { bookkeeping } = source.run.trace.data.guide ?? {};
  return (source.node.state?.parts ?? []).flatMap(({ name }) =>
    Object.entries(readFields(source, name))
      .filter(([key]) => isOwnKey(key) && !getOwn(bookkeeping ?? {}, name)?.includes(key))
      .map(([key, value]): [string, Json] => [formatKey(key), value]),
  );
}
