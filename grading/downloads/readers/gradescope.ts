/**
 * Gradescope's `submission_metadata.yml`. `js-yaml` parses it, because the package `yaml` takes
 * almost a second for each megabyte. Ruby writes it like this:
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
import { binaryTag, defineScalarTag, FAILSAFE_SCHEMA, load, nullCoreTag } from 'js-yaml';
import { decodeFileText } from '../../../sim-core/base/text/file-text.ts';
import { err, ok, type Result } from '../../../sim-core/base/result.ts';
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
export function readGradescope(text: string): Result<ReadonlyMap<string, Listed>> {
  const document = parseYaml(text.replaceAll(RESULTS, '$1:results:\n'));
  if (!document.ok) return document;
  const listed = new Map<string, Listed>();
  for (const [key, block] of toFields(document.value)) {
    const number = /^(?:submission_)?(\d+)/.exec(key)?.[1];
    const fields = toFields(block);
    const owners = toList(fields.get('submitters'))
      .map((one) => findOwner([...one].map(([heading, value]) => [heading, toText(value)])))
      .filter((owner) => Object.keys(owner).length > 0);
    if (number === undefined || owners.length === 0) continue;
    const toListed = (one: Fields) => ({
      owners,
      isEarlier: one !== fields,
      time: readTime(toText(one.get('created_at'))),
    });
    for (const earlier of toList(fields.get('history'))) {
      const id = toText(earlier.get('id'));
      if (!listed.has(id)) listed.set(id, toListed(earlier));
    }
    listed.set(number, toListed(fields));
  }
  return ok(listed);
}

/** The autograder's output is nearly all of the file, and is not worth parsing. */
const RESULTS = /^( +):results:.*\n(?:\1 .*\n|\n)*/gm;

/** Ruby writes `!binary` for a text whose encoding it does not know. */
const BINARY_TEXT = defineScalarTag('!binary', {
  identify: () => false,
  resolve(source, ...rest) {
    const bytes = binaryTag.resolve(source, ...rest);
    const text = typeof bytes === 'symbol' ? null : decodeFileText(bytes);
    return text?.ok ? text.value : '';
  },
});

/** Numbers stay texts, so that an ID keeps its leading zeros. */
const SCHEMA = FAILSAFE_SCHEMA.withTags(nullCoreTag, BINARY_TEXT);

function parseYaml(text: string): Result<unknown> {
  try {
    return ok(load(text, { schema: SCHEMA, json: true }));
  } catch {
    return err('This list is not valid YAML, so its names are not used. Export it again.');
  }
}

/** The keys lack the colon of Ruby's symbols. */
type Fields = ReadonlyMap<string, unknown>;

function toFields(value: unknown): Fields {
  const entries = typeof value === 'object' && value !== null ? Object.entries(value) : [];
  return new Map(entries.map(([key, one]) => [key.replace(/^:/, ''), one]));
}

function toList(value: unknown): readonly Fields[] {
  return Array.isArray(value) ? value.map(toFields) : [];
}

function toText(value: unknown): string {
  return typeof value === 'string' ? value : '';
}
