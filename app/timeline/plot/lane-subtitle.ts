/** The second line of a lane's name, on the page and in an exported image. */
import { getContent } from '../../../sim-core/trace/annotations.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import type { Row } from './row-layout.ts';

/** Height of a name with its group below it. */
const TWO_LINE_HEIGHT = 34;

/**
 * Returns the name of the row's thread or part, or else its node's role. Returns '' if
 * there is no room.
 */
export function getLaneSubtitle(
  trace: Trace,
  rows: readonly Row[],
  { strand, name, group, folded, isUnused, members, row: number }: Row,
): string {
  if (strand !== null) return strand === '' ? 'main' : strand;
  // A recording names a group once, at its first lane, and only if there are others.
  const isRepeated = rows[number - 1]?.group === group || rows.every((one) => one.group === group);
  if (trace.data.annotations && (isRepeated || members.length > 1)) return '';
  // The lanes of a service's instances already have the service in their names.
  if (group.endsWith(' instances') && getContent(trace.data) === 'spans') return '';
  const isTight = rows.some(({ y }, row) => y - (rows[row - 1]?.y ?? -Infinity) < TWO_LINE_HEIGHT);
  if (isTight || (folded && !isUnused)) return '';
  if (isUnused) return 'unused';
  if (trace.data.annotations && rows[number + 1]?.group === group) return group;
  return describeRole(trace, { name, group });
}

/** The built-in groups, in the singular. A recording's own group names are shown as they are. */
const ROLES: readonly string[] = [
  'acceptor',
  'broker',
  'client',
  'database',
  'evaluator',
  'leader',
  'member',
  'monitor',
  'peer',
  'process',
  'publisher',
  'queue',
  'resource manager',
  'server',
  'service',
  'subscriber',
  'worker',
];

/** Returns '' if the role only repeats the node's name. */
export function describeRole(
  { data }: Trace,
  { name, group }: Pick<Row, 'name' | 'group'>,
): string {
  const own = new Map(Object.entries(data.guide?.lanes ?? {}));
  const singular = ROLES.find((one) => group === `${one}s` || group === `${one}es`);
  const role = own.get(name) ?? own.get(group) ?? singular ?? group;
  return role === name.toLowerCase() ? '' : role;
}
