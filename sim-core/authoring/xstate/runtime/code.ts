/** What is written inside a machine's action or guard: its functions, and its fixed values. */
import { isStandIn } from '../../runtime/memory/stand-ins.ts';
import { getName } from './actions.ts';
import type { Chart, MachineFunction, MachineSource } from './definition.ts';
import { guards } from '../../runtime/environment/guards.ts';
import { escapeName } from './field-reads.ts';

/** The fields in which XState's actions and guards keep their arguments. */
const ARGUMENTS = ['collect', 'to', 'event', 'delay', 'sendId', 'value', 'params'];

/** Returns the text of the functions that a function of the machine calls directly. */
export function readCode(called: MachineFunction): string {
  return listCode(called).map(String).join(';');
}

export function listCode(called: MachineFunction): object[] {
  return listParts(called).filter((one) => typeof one === 'function');
}

/** XState's arguments, which hide any variable of the same name. */
const PARAMETERS = ['', 'context', 'event', 'input', 'self', 'system', 'params'];

/** True if an action, a guard or another function that runs in a step has this variable. */
export function namesVariable({ functions }: MachineSource, name: string): boolean {
  if (PARAMETERS.includes(name)) return false;
  const use = new RegExp(String.raw`(?<![\w$]|[^.]\.)${escapeName(name)}(?![\w$]|\s*:)`);
  return functions.some((one) => one.kind !== 'context' && use.test(readCode(one)));
}

const SHARED_VALUE =
  'XState uses that one object each time, so the change would last. Create the object in a ' +
  'function, as in assign({ items: () => [] }) or context: () => ({ items: [] }).';

/** An object in the configuration, as in `assign({ items: [] })`, is a constant of the file. */
export function watchFixedValues({ functions }: MachineSource, line: number): void {
  const values = functions.flatMap(listParts).filter((one) => typeof one === 'object' && one);
  if (values.length === 0) return;
  const variable = { name: 'An object in the machine', line, isConstant: true, read: () => values };
  guards.outer?.declared.push({ ...variable, advice: SHARED_VALUE });
}

function listParts(called: MachineFunction): unknown[] {
  if (called.kind === 'actor') return [];
  const { kind, chart, code } = called;
  if (kind === 'action' || kind === 'guard') return listArguments(chart, `${kind}s`, code, []);
  if (kind === 'delay') return [typeof code === 'string' ? chart.delays[code] : code].flat();
  if (kind !== 'context') return [code];
  return typeof code === 'function' ? [code] : Object.values(code ?? {});
}

function listArguments(
  chart: Chart,
  table: 'actions' | 'guards',
  reference: unknown,
  outer: readonly unknown[],
): unknown[] {
  if (isStandIn(reference) || outer.includes(reference)) return [];
  const list = (one: unknown): unknown[] => listArguments(chart, table, one, [...outer, reference]);
  const fields: Record<string, unknown> = Object(reference);
  const name = getName(reference);
  if (name !== '') return [fields['params'], ...list(chart.machine.implementations[table][name])];
  if (Array.isArray(fields['guards'])) return fields['guards'].flatMap(list);
  if (!('resolve' in fields)) return [reference];
  // XState copies the object of an `assign`, and an event without objects needs no identity.
  const open = (one: unknown): unknown[] =>
    typeof one === 'object' ? Object.values(one ?? {}) : [one];
  return ['assignment', ...ARGUMENTS].flatMap((field) => open(fields[field]));
}
