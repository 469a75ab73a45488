/**
 * Misspelt types and fields in a query. They would match no message, and an empty list can pass a
 * test. A name is right if the run has sent it, the system declares it, or a sample run sends it.
 */
import type { MessageSite } from '../../../sim-core/authoring/source/message-sites.ts';
import { formatList } from '../../../sim-core/base/text/format.ts';
import { nearest, suggest } from '../../../sim-core/base/text/nearest.ts';
import { quoted } from '../../../sim-core/base/text/quoted.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import { isPlainObject, readBody } from './read-data.ts';
import { listSampleSends } from './sample-sends.ts';
import type { Data, MessageQuery } from './scenario-types.ts';
import type { TestRun } from './test-run.ts';

/** The types and fields that were found right, so that a poll does not search the run again. */
const rightNames = new WeakMap<TestRun, Set<string>>();

/** Describes the first name in a query that the system does not have, or returns null. */
export function findMisspelling(run: TestRun, { message, body = {} }: MessageQuery): string | null {
  const known = rightNames.get(run) ?? new Set();
  rightNames.set(run, known);
  if (message !== undefined && !known.has(message)) {
    const problem = findWrongType(run, message);
    if (problem) return problem;
    known.add(message);
  }
  const { sends } = run.readLog();
  // Without a message of the type, the list is empty whatever the fields are.
  if (message === undefined ? sends.size === 0 : !sends.has(message.toLowerCase())) return null;
  for (const [path, value] of listFields(body)) {
    const key = JSON.stringify([message, path, typeof value]);
    const problem = known.has(key) ? null : findWrongField(run, message, path, value);
    if (problem) return problem;
    known.add(key);
  }
  return null;
}

function findWrongType(run: TestRun, written: string): string | null {
  if (run.readLog().sends.has(written.toLowerCase())) return null;
  const { sites } = run.getDeclaredMessages();
  if (sites.some((site) => isOfType(site, written))) return null;
  const sends = [...run.readLog().listSends(), ...listSampleSends(run)];
  const sent = [...new Set(sends.map(({ type }) => type))];
  if (sent.some((type) => type.toLowerCase() === written.toLowerCase())) return null;
  const declared = sites.flatMap(({ parts }) => (parts.length === 1 ? parts : []));
  const close = nearest(written, [...sent, ...declared]);
  const hint = suggest(written, close === null ? [...sent, ...declared] : [close]);
  const usual = sent.length > 0 ? ` Its usual types are ${formatList(sent.sort())}.` : '';
  return `This system has no message type ${quoted(written)}. ${hint}`.trimEnd() + usual;
}

function findWrongField(
  run: TestRun,
  type: string | undefined,
  path: readonly string[],
  expected: unknown,
): string | null {
  const name = path.at(-1) ?? '';
  const listOwners = (sends: readonly TraceEvent[]): Data[] =>
    sends
      .filter((send) => send.type.toLowerCase() === (type ?? send.type).toLowerCase())
      .map((send) => path.slice(0, -1).reduce(getChild, readBody(send)));
  const own = listOwners(run.readLog().listSends(type));
  const values = own.filter((one) => Object.hasOwn(one, name)).map((one) => one[name]);
  const field = quoted(path.join('.'));
  if (values.length > 0) return findWrongKind(field, expected, values);
  if (isDeclaredField(run, type, path)) return null;
  const owners = [...own, ...listOwners(listSampleSends(run))];
  const names = owners.flatMap((one) => Object.keys(one));
  if (names.includes(name)) return null;
  const problem = `No ${type ?? 'message'} has had the field ${field}. ${suggest(name, names)}`;
  return `${problem.trimEnd()} For a field that is only rare, filter the result of messages().`;
}

/** Several systems send numbers as text, and `7` would never match `'7'`. */
function findWrongKind(field: string, expected: unknown, values: unknown[]): string | null {
  const isScalar = (value: unknown) => ['string', 'number', 'boolean'].includes(typeof value);
  if (!isScalar(expected) || values.some((one) => typeof one === typeof expected)) return null;
  const alike = values.find((one) => isScalar(one) && String(one) === String(expected));
  if (alike === undefined) return null;
  const write = `Write ${JSON.stringify(alike)}.`;
  return `The field ${field} is a ${typeof alike}, and not a ${typeof expected}. ${write}`;
}

function isDeclaredField(run: TestRun, type: string | undefined, path: readonly string[]): boolean {
  const { sites, properties } = run.getDeclaredMessages();
  const name = path.at(-1) ?? '';
  if (path.length > 1) return properties.has(name);
  return sites
    .filter((site) => type === undefined || isOfType(site, type))
    .some(({ fields }) => fields?.includes(name) ?? properties.has(name));
}

function isOfType({ parts }: MessageSite, written: string): boolean {
  if (parts.length === 1) return parts[0]?.toLowerCase() === written.toLowerCase();
  const escaped = parts.map((part) => part.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&'));
  return new RegExp(`^${escaped.join('.*')}$`, 'i').test(written);
}

/** Lists each field with its path, an object before its own fields. */
function listFields(data: Data, parent: readonly string[] = []): [string[], unknown][] {
  return Object.entries(data).flatMap(([name, value]): [string[], unknown][] => {
    const path = [...parent, name];
    return [[path, value], ...(isPlainObject(value) ? listFields(value, path) : [])];
  });
}

function getChild(data: Data, name: string): Data {
  const child = data[name];
  return isPlainObject(child) ? child : {};
}
