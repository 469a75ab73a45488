/** The names in a lesson's declarations. A name is known if any variant has it. */
import type { Pattern } from '../../../kernel/events/pattern.ts';
import type { Declaration } from '../../program/declaration.ts';
import { suggestName, UsageError } from '../../program/errors.ts';
import type { EventDeclaration } from '../../program/lesson.ts';
import type { BuiltVariant } from '../cluster/lesson.ts';
import { listTimers } from '../../program/part.ts';

/** Takes a claim's name or id. Only the claims that Lightcone adds are not declared. */
export function toClaimId({ claims }: Declaration, name: string): string {
  return claims.find(({ title }) => title === name)?.id ?? name;
}

/** Takes a variant's name or id. */
export function findVariant(built: readonly BuiltVariant[], name: string, line: number): string {
  const variants = built.map(({ variant }) => variant);
  const found =
    variants.find(({ title }) => title === name) ?? variants.find(({ id }) => id === name);
  if (found) return found.id;
  const titles = variants.map(({ title }) => title);
  throw new UsageError(`There is no variant “${name}”. ${suggestName(name, titles)}`, line);
}

/** Throws if a step or the question names a node, message, timer or claim that does not exist. */
export function checkNames(built: readonly BuiltVariant[]): void {
  const check = createEventCheck(built);
  for (const { declaration } of built) {
    for (const { when, unless, earlier = {}, line } of declaration.steps ?? []) {
      for (const event of [when, unless, ...Object.values(earlier)]) check(event, line);
    }
    if (!declaration.question) continue;
    const { stop, outcomes, line } = declaration.question;
    check(stop, line);
    for (const { event, unless, violates } of outcomes) {
      const violation = violates === undefined ? undefined : { violated: violates };
      for (const one of [event, unless, violation]) check(one, line);
    }
  }
}

type EventCheck = (event: EventDeclaration | undefined, line: number) => void;

function createEventCheck(built: readonly BuiltVariant[]): EventCheck {
  const roles = built.flatMap(({ declaration }) => declaration.roles);
  const nodes = roles.flatMap((role) => role.nodes);
  const ids = built.flatMap(({ claims }) => claims.map(({ name }) => name));
  const declared = built.flatMap(({ declaration }) => declaration.claims);
  const claims = ids.map((id) => declared.find((one) => one.id === id)?.title ?? id);
  // A script takes any message, and the students' copy of an assignment may lack a handler.
  const hasGap = built.some(({ declaration }) => declaration.assignment);
  const types = roles.flatMap(({ messages }) => messages.map(({ name }) => name));
  const takesAny =
    roles.some((one) => one.script || one.commands || one.serves) || types.join().includes('*');
  const checkType = ({ kind, type }: Pattern, line: number): void => {
    if (hasGap) return;
    if (kind === 'timerFired') requireName('timer', type, roles.flatMap(listTimers), line);
    if (!takesAny && ['send', 'deliver', 'lose'].includes(kind))
      requireName('message', type, types, line);
  };
  const check: EventCheck = (event, line) => {
    if (event === undefined) return;
    if ('violated' in event) {
      if (!ids.includes(event.violated)) requireName('claim', event.violated, claims, line);
      return;
    }
    for (const node of [event.node, event.peer]) requireName('node', node, nodes, line);
    checkType(event, line);
    check(event.after, line);
  };
  return check;
}

function requireName(what: string, name: string | undefined, known: string[], line: number): void {
  if (name === undefined || known.includes(name)) return;
  const hint = suggestName(name, [...new Set(known)]);
  throw new UsageError(`There is no ${what} “${name}”. ${hint}`, line);
}
