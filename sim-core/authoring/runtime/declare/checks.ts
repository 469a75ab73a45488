/** Declarations of variants, parameters, claims and the model checker's budgets. */
import type { AnyModel } from '../../../checkers/models/all.ts';
import { escapeTimer, unescapeTimer } from '../../../conventions/timer-names.ts';
import { pack } from '../../program/data.ts';
import {
  ADDED_CLAIM_IDS,
  type BudgetDeclaration,
  type ClaimDeclaration,
  type Declaration,
  type LinearizableDeclaration,
  type Named,
  type ParameterDeclaration,
  type VariantDeclaration,
} from '../../program/declaration.ts';
import { findLine, suggestName, UsageError } from '../../program/errors.ts';
import { WAIT_TIMER, type Setup } from '../../program/program.ts';
import { toChance, toFunction, toInteger, toList, toOptions, toTitle } from '../arguments.ts';
import { show } from '../environment/show.ts';
import { resolveNodes, type ClaimDefinition, type Definition } from '../definition.ts';

/** Links allow no longer parameter name, and this leaves room for a suffix. */
const MAX_ID_LENGTH = 28;

/** Returns the id and the title of a declaration. The id differs from all earlier ones. */
export function toNamed(
  { file }: Definition,
  kind: 'variant' | 'parameter' | 'claim' | 'constraint',
  name: unknown,
  earlier: readonly Pick<Named, 'id' | 'title'>[],
): Named {
  const title = toTitle(name, `The name of a ${kind}`);
  if (earlier.some((one) => one.title === title)) {
    throw new UsageError(`There are two ${kind}s called “${title}”. Rename one.`);
  }
  const words: string[] =
    title
      .toLowerCase()
      .replace(/['’]/g, '')
      .match(/[a-z0-9]+/g) ?? [];
  if (words.length === 0 || (kind === 'parameter' && /^\d/.test(words.join(''))))
    words.unshift(kind);
  const maxLength = kind === 'parameter' ? MAX_ID_LENGTH : 2 * MAX_ID_LENGTH;
  const base = words.join('-').slice(0, maxLength).replace(/-$/, '');
  let id = base;
  for (let n = 2; id in Object.prototype || earlier.some((one) => one.id === id); n++)
    id = `${base}-${n}`;
  return { id, title, line: findLine(file) };
}

export function toBreaks(given: unknown): VariantDeclaration['breaks'] {
  const { breaks = [] } = toOptions(given, 'A variant', ['breaks']);
  if (typeof breaks !== 'object' || breaks === null || Array.isArray(breaks)) {
    return toList(breaks).map((claim) => ({ claim: String(claim), rate: null }));
  }
  return Object.entries(breaks).map(([claim, given]) => {
    const rate = toChance(given, `The rate of “${claim}”`);
    if (rate.num > 0) return { claim, rate };
    throw new UsageError(`The rate of “${claim}” is 0. Remove the claim from “breaks”.`);
  });
}

export function toParameter(
  named: Named,
  { parameters, fixed }: Setup,
  givenDefault: unknown,
  given: unknown,
): ParameterDeclaration {
  const options = toOptions(given, 'sim.parameter', ['min', 'max', 'explore', 'liveness', 'unit']);
  const min = toInteger(options['min'], '“min”', -Infinity);
  const max = toInteger(options['max'], '“max”', min);
  const defaultValue = toInteger(givenDefault, 'The default value', min, max);
  const explore = toInteger(options['explore'] ?? defaultValue, '“explore”', min, max);
  // A limit that only ends a run may be lifted beyond its maximum.
  const liveness = toInteger(options['liveness'] ?? explore, '“liveness”', min);
  const { unit = '' } = options;
  if (unit !== '' && unit !== 'ms')
    throw new UsageError(`“unit” should be 'ms', not ${show(unit)}.`);
  const chosen =
    fixed?.[named.id] ??
    (typeof parameters === 'string' ? { explore, liveness }[parameters] : parameters[named.id]);
  return {
    ...named,
    defaultValue,
    min,
    max,
    unit,
    value: typeof chosen === 'number' ? chosen : defaultValue,
  };
}

const ADDED_CLAIMS = ADDED_CLAIM_IDS.map((id) => ({ id, title: '' }));

/** @param args the arguments of the method that declares the claim */
export function toClaim(
  definition: Definition,
  kind: ClaimDeclaration['kind'],
  [name, ...args]: readonly unknown[],
): ClaimDefinition {
  const earlier = [...ADDED_CLAIMS, ...definition.claims];
  const titled = toNamed(definition, 'claim', name, earlier);
  const nodes = kind === 'everyStep' ? resolveNodes(definition, args.shift()) : [];
  const condition = toFunction(args[0], 'The condition of a claim');
  const names = kind === 'possible' ? ['timed', 'id'] : ['timed', 'id', 'explain'];
  const options = toOptions(args[1], `sim.${kind}`, names);
  const explain =
    options['explain'] === undefined ? null : toFunction(options['explain'], '“explain”');
  const named = { ...titled, id: toNamed(definition, 'claim', options['id'] ?? name, earlier).id };
  const isTimed = options['timed'] === true;
  const hasParameter = condition.length > 0 || (explain?.length ?? 0) > 0;
  const usesHistory = kind === 'forAllPairs' || (kind !== 'everyStep' && hasParameter);
  return { ...named, kind, nodes, condition, isTimed, usesHistory, ...(explain && { explain }) };
}

export function toConstraint(
  definition: Definition,
  name: unknown,
  given: unknown,
): ClaimDefinition {
  const named = toNamed(definition, 'constraint', name, definition.constraints);
  const condition = toFunction(given, 'The condition of a constraint');
  if (condition.length > 0) {
    throw new UsageError('A constraint takes no parameter. It reads states and sim.inFlight.');
  }
  return { ...named, kind: 'always', nodes: [], condition, isTimed: false, usesHistory: false };
}

/** @param method the method of `sim` that declares a claim about the history */
export function toHistoryModel(
  definition: Definition,
  method: string,
  models: readonly AnyModel[],
  [name, given]: readonly unknown[],
): LinearizableDeclaration {
  const model = models.find((one) => one.name === name);
  if (!model) {
    const names = models.map((one) => one.name);
    if (names.length === 1)
      throw new UsageError(`${method} supports only the model “${names[0]}”.`);
    throw new UsageError(`There is no model ${show(name)}. ${suggestName(String(name), names)}`);
  }
  definition.model = model;
  const declared = { model: model.name, line: findLine(definition.file) };
  const options = toOptions(given, method, ['initial']);
  if (options['initial'] === undefined) return declared;
  const initial = pack(options['initial'], 'initial');
  if (model.holds(initial)) return { ...declared, initial };
  throw new UsageError(`A ${model.name} cannot start as ${show(options['initial'])}.`);
}

const FAULT_BUDGETS = ['maxCrashes', 'maxLosses', 'maxDuplicates'] as const;

export function toBudgets(
  { file }: Definition,
  earlier: BudgetDeclaration,
  given: unknown,
): BudgetDeclaration {
  const options = toOptions(given, 'sim.explore', ['maxTimeouts', ...FAULT_BUDGETS, 'longTimers']);
  const { maxTimeouts = {}, longTimers } = options;
  const byName =
    typeof maxTimeouts === 'object' && maxTimeouts ? maxTimeouts : { '*': maxTimeouts };
  const timeouts = Object.entries(byName).map(([name, max]) => [
    name === '*' ? name : escapeTimer(name),
    max === Infinity ? null : toInteger(max, '“maxTimeouts”', 0),
  ]);
  const read = (name: (typeof FAULT_BUDGETS)[number]): number | null =>
    options[name] === undefined ? earlier[name] : toInteger(options[name], `“${name}”`, 0);
  return {
    line: findLine(file),
    maxTimeouts: { ...earlier.maxTimeouts, ...Object.fromEntries(timeouts) },
    maxCrashes: read('maxCrashes'),
    maxLosses: read('maxLosses'),
    maxDuplicates: read('maxDuplicates'),
    longTimers: longTimers ? toList(longTimers).map(String).map(escapeTimer) : earlier.longTimers,
  };
}

/** Rejects a budget that could have no effect. */
export function checkBudgets({ budgets, roles, link }: Declaration): void {
  const { line, maxTimeouts, longTimers, maxDuplicates } = budgets;
  const timers = roles.flatMap((role) => [
    ...role.timers.map(({ name }) => name),
    ...(role.script || role.serves ? [WAIT_TIMER] : []),
  ]);
  const owners = roles.flatMap(({ name, nodes }) => [name, ...nodes]);
  const check = (name: string, what: string, known: readonly string[]): void => {
    if (known.includes(name)) return;
    const hint = suggestName(unescapeTimer(name), [...new Set(known)].map(unescapeTimer));
    throw new UsageError(`There is no ${what} “${unescapeTimer(name)}”. ${hint}`, line);
  };
  for (const name of longTimers) check(name, 'timer', timers);
  for (const name of Object.keys(maxTimeouts).filter((one) => one !== '*')) {
    check(name, 'timer, role or node', [...timers, ...owners]);
  }
  if (link !== 'unordered' && (maxDuplicates ?? 0) > 0) {
    throw new UsageError(`A ${link} link never duplicates. Remove “maxDuplicates”.`, line);
  }
}
