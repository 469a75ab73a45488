/** Lookup of the names that a test writes. An error lists the choices. */
import { suggest } from '../../../sim-core/base/text/nearest.ts';
import { quoted } from '../../../sim-core/base/text/quoted.ts';
import { formatListOrNone } from '../../../sim-core/lesson/resolve.ts';
import { findNode } from '../../../sim-core/run/live/actions.ts';
import type { LiveNode, LiveStatus } from '../../../sim-core/run/live/view.ts';
import { InputError } from '../../input-error.ts';
import { checkName } from './arguments.ts';

/** An alias such as `leader` names no node now. Unlike a misspelt name, it may do so later. */
export class VacantAliasError extends InputError {}

export function getNode(written: string, status: LiveStatus): LiveNode {
  checkNode(written, status);
  const found = findNode(written, status);
  if (found.ok) return found.value;
  throw new VacantAliasError(found.error);
}

/** Throws unless the name is that of a node or an alias. */
export function checkNode(written: string, status: LiveStatus): void {
  const found = findNode(checkName(written), status);
  if (found.ok || Object.hasOwn(status.aliases, written.toLowerCase())) return;
  const names = [...status.nodes.map(({ name }) => name), ...Object.keys(status.aliases)];
  throw new InputError(found.error + listChoices(names));
}

export function describeUnknown(what: string, written: string, names: readonly string[]): string {
  const hint = suggest(written, names) + listChoices(names);
  return `This run has no ${what} ${quoted(written)}. ${hint}`;
}

/** A suggestion already has the three nearest names. */
export function listChoices(names: readonly string[]): string {
  return names.length > 3 ? ` The choices are ${formatListOrNone(names)}.` : '';
}
