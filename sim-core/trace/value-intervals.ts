/** Intervals during which a node held each value, such as `car = roadster`. */
import { getFields } from '../base/text/fields.ts';
import type { Json } from '../base/json.ts';
import { formatData, formatShortData, shorten } from '../conventions/packed.ts';
import { matchesFields, type Pattern } from '../kernel/events/pattern.ts';
import { listMachineChanges, type MachineChange } from './states.ts';
import type { TraceData } from './columns.ts';
import type { TraceEvent } from './event.ts';
import { openTrace } from './trace.ts';

/** A value read from a part's state. */
export interface HeldValue {
  /** Label on the lane, or '' if the value needs none. */
  readonly name: string;
  /** The part that holds the value: `store`. */
  readonly part: string;
  /** Path in the part's context: `['entries', 'car', 'content']`. It is empty for the state. */
  readonly path: readonly string[];
  /**
   * Reads `path` in the part's latest such fact instead. For a value with no fixed place in the
   * context, such as a key in a hash tree.
   */
  readonly fact?: Pick<Pattern, 'type' | 'data'>;
  /** Nodes to show the value for. Defaults to every node with the part. */
  readonly nodes?: readonly string[];
}

export interface ValueInterval {
  readonly lane: number;
  /** The step that wrote the value. `until` is the step that replaced it, or -1 if none did. */
  readonly from: number;
  readonly until: number;
  /** `car = roadster` */
  readonly text: string;
  readonly value: Json;
}

/**
 * Lists the intervals in step order. An empty or missing value has no interval.
 * @param keepsEmpty true to give `null`, `[]` and `{}` intervals too, while their node is up
 */
export function findValueIntervals(
  data: TraceData,
  location: HeldValue,
  keepsEmpty = false,
): readonly ValueInterval[] {
  const { part, path, fact, nodes } = location;
  const [field = '', ...inside] = path;
  const isState = path.length === 0;
  const trace = isState ? openTrace(data) : null;
  const found: { -readonly [Field in keyof ValueInterval]: ValueInterval[Field] }[] = [];
  const open = new Map<number, (typeof found)[number]>();
  const changes = fact
    ? listFactChanges(data, { ...fact, kind: 'fact', part }, field)
    : listMachineChanges(data, new Set([isState ? '$runtime' : field]));
  const formatField = data.guide?.words?.isLiteral ? formatOwnValue : formatValue;
  for (const change of changes) {
    const name = data.nodes[change.lane]?.name ?? '';
    if (
      change.part !== part ||
      !(isState || change.field === field) ||
      !(nodes?.includes(name) ?? true)
    )
      continue;
    const machine = trace?.stateAt(change.lane, change.step)?.parts[0];
    const value = machine ? machine.value : valueAt(change.value, inside);
    const words = isState ? formatMachineState(value, machine?.runtime) : formatField(value);
    const isShown = keepsEmpty ? !change.isRemoved : !/^(?:null|undefined|\{\}|\[\])$/.test(words);
    const text = isShown ? formatLabel(location, words) : '';
    const before = open.get(change.lane);
    if (before?.text === text) continue;
    if (before) before.until = change.step;
    open.delete(change.lane);
    if (text === '') continue;
    const interval = { lane: change.lane, from: change.step, until: -1, text, value };
    open.set(change.lane, interval);
    found.push(interval);
  }
  return found;
}

/** True if the event is a fact from which the value is read. */
export function isFactOf({ part, fact }: HeldValue, event: TraceEvent): boolean {
  return fact !== undefined && matchesFields({ ...fact, kind: 'fact', part }, event);
}

/** Treats each matching fact as a change of `field`. A crash erases the value. */
function listFactChanges(data: TraceData, fact: Pattern, field: string): MachineChange[] {
  const trace = openTrace(data);
  const changes: MachineChange[] = [];
  const add = (step: number, value: Json): void => {
    changes.push({ step, lane: trace.lane(step), part: fact.part ?? '', field, value });
  };
  for (let index = 0; index < trace.length; index++) {
    if (trace.kind(index) === 'crash') add(index, null);
    if (trace.kind(index) !== 'fact') continue;
    const event = trace.event(index);
    if (matchesFields(fact, event)) add(index, valueAt(event.data, [field]));
  }
  return changes;
}

/** The index `-1` selects the last item of a list, and `*` selects every item. */
export function valueAt(value: Json, path: readonly string[]): Json {
  let here: Json | undefined = value;
  for (const [depth, step] of path.entries()) {
    if (step === '*' && Array.isArray(here))
      return here.map((item: Json) => valueAt(item, path.slice(depth + 1)));
    if (Array.isArray(here)) here = here.at(Number(step)) as Json | undefined;
    else if (typeof here === 'object' && here !== null) {
      here = (here as { readonly [field: string]: Json })[step];
    } else return null;
  }
  return here ?? null;
}

function formatLabel({ name }: HeldValue, words: string): string {
  return words === '' || name === '' ? words : `${name} = ${words}`;
}

/** Formats a value of a user's protocol briefly. Words have no quotes: `{node: K1, version: 2}`. */
export function formatOwnValue(value: Json, maxLength?: number): string {
  const unquote = (quoted: string, text: string): string =>
    formatShortData(text) === text ? text : quoted;
  return shorten(formatData(value).replace(/"((?:[^"\\]|\\.)*)"/g, unquote), maxLength);
}

/** Names a machine's state and those of its child machines: `checking (kyc: verifying)`. */
export function formatMachineState(value: Json = null, runtime: Json = null): string {
  const children = Object.values(getFields(getFields(runtime)['invoked'] ?? null))
    .map(getFields)
    .filter((one) => one['value'])
    .map((one) => ` (${String(one['actor'])}: ${formatLeaves(one['value']!)})`);
  return formatLeaves(value) + children.sort().join('');
}

/** Names a machine's innermost states, each with its parent: `payment.asking, stock.done`. */
function formatLeaves(value: Json, parent = ''): string {
  if (typeof value === 'string') return parent === '' ? value : `${parent}.${value}`;
  const leaves = Object.entries(value ?? {}).map(([name, inner]) => formatLeaves(inner, name));
  return leaves.join(', ') || parent;
}

/** Empty values yield '', so that lanes do not show them. */
function formatValue(value: Json): string {
  if (value === null) return '';
  if (typeof value === 'boolean') return value ? 'yes' : 'no';
  if (Array.isArray(value)) return value.map(formatValue).join(', ');
  if (typeof value === 'object') {
    return Object.entries(value)
      .map(([field, one]) => `${field} ${formatValue(one)}`)
      .join(', ');
  }
  return String(value);
}
