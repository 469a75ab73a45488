/** `me.choose` and `me.chance`. Each option gets a name, by which a link repeats the choice. */
import { hashText } from '../../base/hash.ts';
import { canonical } from '../../base/json.ts';
import { compareNames } from '../../base/names.ts';
import { formatShortData } from '../../conventions/packed.ts';
import { CONFLICTING_CHOICE } from '../../kernel/parts/effects.ts';
import { pack } from '../program/data.ts';
import { UsageError } from '../program/errors.ts';
import type { Activation } from './activation.ts';
import { MILLION, toChance, toOptions, toTitle } from './arguments.ts';
import { show } from './environment/show.ts';

export const MAX_OPTIONS = 1000;
const MAX_NAME_LENGTH = 120;
const SETTINGS = ['weights', 'label', 'shared'];

export function chooseOption(activation: Activation, given: unknown, settings: unknown): unknown {
  const options: readonly unknown[] =
    Array.isArray(given) || given instanceof Set ? [...given] : [];
  if (options.length === 0 || options.length > MAX_OPTIONS) {
    throw new UsageError(`me.choose takes an array of 1 to 1,000 options, not ${show(given)}.`);
  }
  const { weights, label, shared } = toOptions(settings, 'me.choose', SETTINGS);
  const tellsObjectsApart = shared === undefined && !activation.site.definition.hasOldRules;
  const names = tellsObjectsApart ? nameObjects(options) : options.map(nameOption);
  // Equal options are one option, and an option with weight 0 is none.
  const totals = new Map<string, number>();
  toWeights(weights, options.length).forEach((weight, index) => {
    const name = names[index] ?? '';
    if (weight > 0) totals.set(name, (totals.get(name) ?? 0) + weight);
  });
  const find = (name: string): unknown => options[names.indexOf(name)];
  const describe = (name: string): string => formatShortData(pack(find(name), 'An option'));
  if (shared === undefined) return find(pick(activation, totals, label, describe));
  const key = toTitle(shared, 'The key of a shared choice');
  return find(pickShared(activation, totals, { key, label }, describe));
}

/**
 * Chooses among equally likely values, with no note and no entry in a script's journal.
 * @param shared the key, if the whole run shares the choice
 */
export function chooseSilently<Value>(
  activation: Activation,
  values: readonly Value[],
  shared?: string,
): Value {
  const byName = new Map(values.map((value) => [nameOption(value), value]));
  const names = [...byName.keys()];
  const name =
    names.length === 1
      ? names[0]
      : activation.choose(
          names,
          names.map(() => 1),
          shared,
        );
  const value = byName.get(name ?? '');
  if (value !== undefined) return value;
  throw new UsageError(`The nodes disagree about the options for the ${shared}.`);
}

export function takeChance(activation: Activation, probability: unknown, label: unknown): boolean {
  const { num, of } = toChance(probability, 'The probability');
  const weights = [['yes', num] as const, ['no', of - num] as const];
  const possible = new Map(weights.filter(([, weight]) => weight > 0));
  return (
    pick(activation, possible, label ?? `a chance of ${String(probability)}`, String) === 'yes'
  );
}

function pick(
  activation: Activation,
  weights: Map<string, number>,
  label: unknown,
  describe: (name: string) => string,
): string {
  const names = [...weights.keys()];
  if (names.length === 1) return names[0] ?? '';
  return activation.remember(() => {
    const name = activation.choose(names, [...weights.values()]);
    const text = `chooses ${describe(name)}${label === undefined ? '' : ` (${String(label)})`}`;
    activation.emit({ type: 'note', params: { text, why: 'choice' } });
    return name;
  });
}

/** Without a label it adds no note, because every node would repeat that note. */
function pickShared(
  activation: Activation,
  weights: Map<string, number>,
  { key, label }: { readonly key: string; readonly label: unknown },
  describe: (name: string) => string,
): string {
  // The result must not depend on the order in which the first node lists the options.
  const names = [...weights.keys()].sort(compareNames);
  return activation.remember(() => {
    const name = activation.choose(
      names,
      names.map((one) => weights.get(one) ?? 0),
      `key ${key}`,
    );
    if (name === CONFLICTING_CHOICE) {
      throw new UsageError(
        `The shared choice “${key}” had other options or weights before. Use another key.`,
      );
    }
    if (label !== undefined) {
      activation.emit({
        type: 'note',
        params: { text: `chooses ${describe(name)} (${String(label)})`, why: 'choice' },
      });
    }
    return name;
  });
}

/** Scales the weights to integers with a sum of about a million. */
function toWeights(given: unknown, count: number): number[] {
  if (given === undefined) return Array.from({ length: count }, () => 1);
  const weights: readonly number[] = Array.isArray(given) ? given : [];
  const total = weights.reduce((sum, weight) => sum + weight, 0);
  const isValid = weights.every((weight) => typeof weight === 'number' && weight >= 0);
  if (weights.length !== count || !isValid || !(total > 0 && total < Infinity)) {
    throw new UsageError(
      '“weights” should have one number per option, none negative and not all 0.',
    );
  }
  return weights.map((weight) =>
    weight === 0 ? 0 : Math.max(1, Math.round((weight / total) * MILLION)),
  );
}

/** Two objects with equal contents are two options, because the code may change one of them. */
function nameObjects(options: readonly unknown[]): string[] {
  const objects = new Map<string, unknown[]>();
  return options.map((option) => {
    const name = nameOption(option);
    if (typeof option !== 'object') return name;
    const equals = objects.get(name) ?? [];
    if (!equals.includes(option)) objects.set(name, [...equals, option]);
    const index = objects.get(name)?.indexOf(option) ?? 0;
    return index === 0 ? name : `${name.slice(0, 100).replace(/\p{Cs}$/u, '')} (${index + 1})`;
  });
}

function nameOption(option: unknown): string {
  const isWord =
    typeof option === 'string' && /^(?!(?:true|false|null)$)[A-Za-z][\w -]*$/.test(option);
  const name = isWord ? option : canonical(pack(option, 'An option'));
  if (name.length <= MAX_NAME_LENGTH) return name;
  return `${name.slice(0, 40).replace(/\p{Cs}$/u, '')}… ${hashText(name) >>> 0}`;
}
