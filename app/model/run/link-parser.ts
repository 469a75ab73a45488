/**
 * Link parsing for navigation. The schemas are large, and an ordinary
 * link does not need them: its spelling already shows that every field is within its bounds. Any
 * other link, such as one with edits or a mistake, waits until the schemas have loaded.
 */
import type { Result } from '../../../sim-core/base/result.ts';
import { decodeLink } from '../../../sim-core/spec/decode-link.ts';
import type { ParsedLink } from '../../../sim-core/spec/link.ts';
import { isReserved } from '../../../sim-core/spec/link-fields.ts';
import type { parseLink } from '../../../sim-core/spec/schema.ts';
import { load } from '../../ui/page/loads.ts';
import { onReset } from '../../ui/page/state.ts';

let parser: typeof parseLink | null = null;
onReset(() => (parser = null));

/** Returns the result of `parseLink`, or null if the link needs `loadLinkParser`. */
export function tryParseLink(hash: string): Result<ParsedLink> | null {
  if (parser) return parser(hash);
  return isOrdinary(hash) ? decodeLink(hash) : null;
}

export const loadLinkParser = load(async () => {
  parser = (await import('../../../sim-core/spec/schema.ts')).parseLink;
  return parser;
});

/** Loads the schemas before they are needed. Only a link that needs them reports a failure. */
export function preloadLinkParser(): void {
  if (!parser) loadLinkParser().catch(() => {});
}

const MAX_FIELDS = 32;
const MAX_LENGTH = 64;
const PATH = /^#(?:\/[a-z\d]+(?:-[a-z\d]+)*){2}$/;
const NUMERIC_PARAMETER = /^(?!code=)([a-z\d-]+)=\d+$/;
const FIELDS = [
  /^(?:variant|tab|claim|axis|show|fp|v)=[a-zA-Z\d]+(?:[-.][a-zA-Z\d]+)*$/,
  /^(?:at|selected|order)=(?:0|[1-9]\d{0,6})$/,
  /^(?:seed|time|from|until)=(?:0|[1-9]\d{0,8})$/,
  /^story\.(?:stage=(?:intro|answer|fix)|step=[1-9]?\d)$/,
  /^(?:all|ask|show|embed|present|cone=off|theme=light|theme=dark)$/,
];

function isOrdinary(hash: string): boolean {
  const [path = '', query, ...rest] = hash.split('?');
  const fields = query?.split('&') ?? [];
  return (
    rest.length === 0 &&
    fields.length <= MAX_FIELDS &&
    [path, ...fields].every(({ length }) => length <= MAX_LENGTH) &&
    PATH.test(path) &&
    fields.every(isOrdinaryField)
  );
}

function isOrdinaryField(field: string): boolean {
  const [, name] = NUMERIC_PARAMETER.exec(field) ?? [];
  return (name !== undefined && !isReserved(name)) || FIELDS.some((form) => form.test(field));
}
