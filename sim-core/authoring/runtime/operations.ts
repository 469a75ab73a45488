/** The operations of the history. If a claim names a model, each is checked against it. */
import { getFields, type Fields } from '../../base/text/fields.ts';
import type { Json } from '../../base/json.ts';
import { dropSubclasses, listOwnFields } from '../../conventions/packed.ts';
import type { AnyModel } from '../../checkers/models/all.ts';
import { hasKind, type ValueKind } from '../../checkers/models/model.ts';
import { database } from '../../checkers/models/database.ts';
import type { End } from '../../kernel/parts/effects.ts';
import { formatData, pack } from '../program/data.ts';
import { suggestName, UsageError } from '../program/errors.ts';
import { EXACT_FIELD } from '../program/fidelity.ts';
import type { Activation } from './activation.ts';
import { isRecord, toName } from './arguments.ts';
import { show } from './environment/show.ts';
import { current } from './keeper.ts';

const KIND_NAMES: Readonly<Record<ValueKind, string>> = {
  anything: 'any value',
  text: 'a string',
  'text or nothing': 'a string or nothing',
  integer: 'an integer',
  'integer or nothing': 'an integer or nothing',
  boolean: 'true or false',
  list: 'an array',
};

/** A model compares collections by their items, whatever their class is. */
export function packOperand({ site }: Activation, value: unknown, name: string): Json {
  const packed = pack(value, name);
  return site.definition.model === null ? packed : dropSubclasses(packed);
}

/** Returns the exact value of an operation's or a mark's data, if a claim may read it. */
export function keepForHistory({ site }: Activation, value: unknown): { $exact?: Json } {
  const { claims, constraints, outcomes, foreignRoles } = site.definition;
  const isRead =
    foreignRoles.size > 0 || [claims, constraints, outcomes].flat().some((one) => one.usesHistory);
  const exact = isRead ? current.keeper?.keepBody(value) : undefined;
  return exact === undefined ? {} : { [EXACT_FIELD]: exact };
}

export function beginOperation(activation: Activation, name: unknown, given: unknown): void {
  const { model } = activation.site.definition;
  const operation = toName(name, 'The name of an operation');
  if (activation.operation !== null) {
    const advice = activation.server
      ? 'A node has one open operation, and served requests overlap. Call me.invoke in the client.'
      : 'End it with me.ok, me.fail or me.unknown first.';
    throw new UsageError(`The operation “${activation.operation}” is still open. ${advice}`);
  }
  if (!isRecord(given)) {
    throw new UsageError(
      `The arguments of “${operation}” should be an object, not ${show(given)}.`,
    );
  }
  const { key = '', ...args } = getFields(packOperand(activation, given, 'args'));
  if (typeof key !== 'string') throw new UsageError(`“key” should be a string, not ${show(key)}.`);
  if (key !== '' && model === database)
    throw new UsageError('A transaction names its keys in “steps”. Remove “key”.');
  checkArguments(model, operation, args);
  activation.operation = operation;
  const exact = keepForHistory(activation, given);
  activation.emit({ type: 'begin', params: { operation, key, args, ...exact } });
}

export function endOperation(activation: Activation, end: End): void {
  const { operation } = activation;
  if (operation === null) throw new UsageError('No operation is open. Start one with me.invoke.');
  checkResult(activation.site.definition.model, operation, end);
  activation.operation = null;
  activation.emit({ type: 'end', params: end });
}

export function checkResult(model: AnyModel | null, operation: string, end: End): void {
  const returns = model?.operations[operation]?.returns;
  const { outcome, value } = end;
  const isMissing = value === undefined && returns === 'anything';
  if (outcome === 'ok' && returns && (isMissing || !hasKind(returns, value ?? null))) {
    const actual = value === undefined ? 'nothing' : formatData(value);
    const expected = isMissing ? 'a value or null' : KIND_NAMES[returns];
    throw new UsageError(`“${operation}” should return ${expected}, not ${actual}.`);
  }
}

export function checkArguments(model: AnyModel | null, operation: string, args: Fields): void {
  if (model === null) return;
  const known = Object.keys(model.operations);
  if (!known.includes(operation)) {
    const hint = suggestName(operation, known);
    throw new UsageError(`A ${model.name} has no operation ${show(operation)}. ${hint}`);
  }
  const takes = model.operations[operation]?.takes ?? {};
  const names = Object.keys(takes).map((name) => name.replace('?', ''));
  const isMissing = Object.keys(takes).some((name) => !name.endsWith('?') && !(name in args));
  if (isMissing || listOwnFields(args).some(([name]) => !names.includes(name))) {
    throw new UsageError(`“${operation}” takes { ${[...Object.keys(takes), 'key?'].join(', ')} }.`);
  }
  for (const [name, kind] of Object.entries(takes)) {
    const value = args[name];
    if (value === undefined || hasKind(kind, value)) continue;
    throw new UsageError(`“${name}” should be ${KIND_NAMES[kind]}, not ${formatData(value)}.`);
  }
  const problem = model.operations[operation]?.validate?.(args);
  if (problem) throw new UsageError(problem);
}
