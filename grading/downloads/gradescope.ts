/**
 * Gradescope's `submission_metadata.yml`, which Ruby writes:
 *
 *     submission_1234:
 *       :submitters:
 *       - :name: Ada Lovelace
 *         :sid: '701'
 *         :email: ada@example.org
 *       :created_at: 2027-03-01 10:15:00.000000000 Z
 *       :history:
 *       - :id: 1200
 *         :created_at: 2027-02-28 09:00:00.000000000 Z
 */
import { strFromU8 } from 'fflate';
import { decodeBase64url } from '../../sim-core/base/base64url.ts';
import { findOwner } from './columns.ts';
import type { Owner } from './owner.ts';
import { readTime } from './times.ts';

export const GRADESCOPE_LIST = 'submission_metadata.yml';

interface Listed {
  readonly owners: readonly Owner[];
  readonly time: number | undefined;
  /** True for a submission from the history, which an export usually omits. */
  readonly isEarlier: boolean;
}

/** Returns the submissions, including earlier ones, by their numbers. */
export function readGradescope(text: string): ReadonlyMap<string, Listed> {
  const listed = new Map<string, Listed>();
  for (const block of text.split(/^(?=[^\s#-])/m)) {
    const number = /^["']?(?:submission_)?(\d+)/.exec(block)?.[1];
    const fields = readFields(block.slice(block.indexOf('\n') + 1));
    const owners = readList(fields.get('submitters'))
      .map((one) => findOwner([...one].map(([key, value]) => [key, readScalar(value)])))
      .filter((owner) => Object.keys(owner).length > 0);
    if (number === undefined || owners.length === 0) continue;
    const toListed = (one: Fields) => ({
      owners,
      isEarlier: one !== fields,
      time: readTime(readScalar(one.get('created_at'))),
    });
    for (const earlier of readList(fields.get('history'))) {
      const id = readScalar(earlier.get('id'));
      if (!listed.has(id)) listed.set(id, toListed(earlier));
    }
    listed.set(number, toListed(fields));
  }
  return listed;
}

/** The text of each value, including its further lines. */
type Fields = ReadonlyMap<string, string>;

function readFields(text: string): Fields {
  const indent = /^ *(?=\S)/m.exec(text)?.[0] ?? '';
  const [, ...parts] = text.split(new RegExp(`^${indent}["']?:?(\\w+)["']?:`, 'm'));
  return new Map(parts.flatMap((key, at) => (at % 2 === 0 ? [[key, parts[at + 1]!]] : [])));
}

function readList(text = ''): readonly Fields[] {
  const indent = /^ *(?=- )/m.exec(text)?.[0] ?? '';
  const [, ...items] = text.split(new RegExp(`^${indent}- `, 'm'));
  return items.map((item) => readFields(`${indent}  ${item}`));
}

function readScalar(text = ''): string {
  const value = text
    .replaceAll(/\s+/g, ' ')
    .trim()
    .replace(/^&\w+ /, '');
  const binary = /^!+binary \S+ (.*)/.exec(value)?.[1];
  if (binary !== undefined) {
    const digits = binary.replaceAll(/[ =]/g, '').replaceAll('+', '-').replaceAll('/', '_');
    return strFromU8(decodeBase64url(digits) ?? new Uint8Array());
  }
  if (value.startsWith("'")) return value.slice(1, -1).replaceAll("''", "'");
  if (!value.startsWith('"')) return /^(?:~|\*\w+)$/.test(value) ? '' : value;
  return value
    .slice(1, -1)
    .replaceAll(/\\(x[\da-f]{2}|u[\da-f]{4}|.)/gi, (_, escape: string) =>
      escape.length > 1 ? String.fromCharCode(Number.parseInt(escape.slice(1), 16)) : escape,
    );
}
