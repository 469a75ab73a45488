/**
 * Run files (`lightcone-run.json`): the content of a link as readable JSON, with a title. Files are
 * untrusted, so `readRunFile` returns an error instead of throwing.
 */
import {
  coerceInteger,
  coerceKeyword,
  isObject,
  describeUnknownField,
  findMisspeltField,
  type Fields,
} from '../base/text/fields.ts';
import { readJson } from '../base/text/json-text.ts';
import { ok, err, type Result } from '../base/result.ts';
import { repairFor } from './lenient.ts';
import { writeLink, type Link, type ParsedLink } from './link.ts';
import { getMaxLinkLength, isReserved } from './link-fields.ts';
import { parseSpec, parseView, quoted, specSchema, viewSchema } from './schema.ts';
import { unpackStamp } from './stamp.ts';
import {
  MAX_RUN_FILE_SIZE,
  MAX_TITLE_LENGTH,
  RUN_FORMAT,
  RUN_VERSION,
  writeRunFile,
} from './write-run-file.ts';

export { MAX_RUN_FILE_SIZE, writeRunFile };

/** The content of a run file, in the same form as a parsed link. */
export interface RunFile extends ParsedLink {
  /** Warnings about ignored fields. Omitted if there are none. */
  readonly notices?: readonly string[];
}

export function readRunFile(text: string): Result<RunFile> {
  if (text.length > MAX_RUN_FILE_SIZE) return err(describeTooLarge(text.length));
  const read = readJson(text);
  if (!read.ok) return err(`This file cannot be read as a run. ${read.error}`, read);
  const { value } = read.value;
  if (!isObject(value)) return err('This file is not a run: it does not contain a JSON object.');
  const file = normalise(value);
  const notices: string[] = [];
  const error = validateHeader(file, notices);
  if (error !== null) return err(error);
  const spec = parseSpec(repairFor(specSchema, file['spec']));
  if (!spec.ok) return spec;
  const reserved = Object.keys(spec.value.parameters).find(isReserved);
  if (reserved !== undefined)
    return err(`${quoted(reserved)} is reserved and cannot be a parameter name.`);
  const view = parseView(repairFor(viewSchema, file['view'] ?? {}));
  if (!view.ok) return view;
  const link = { spec: spec.value, view: view.value, ...readStamp(file) };
  const written = writeLink(link);
  if (written.length > getMaxLinkLength(written)) {
    return err('This run cannot be shown because it has more interventions than a link can hold.');
  }
  return ok(notices.length > 0 ? { ...link, notices } : link);
}

/** Reads "1" as 1 and null as omitted, and ignores case and spaces in format and fingerprint. */
function normalise(given: Fields): Fields {
  const file = Object.fromEntries(Object.entries(given).filter(([, value]) => value !== null));
  const { format, version, engine, fingerprint } = file;
  return {
    ...file,
    ...(format === undefined ? {} : { format: coerceKeyword(format, [RUN_FORMAT]) }),
    ...(version === undefined ? {} : { version: coerceInteger(version) }),
    ...(engine === undefined ? {} : { engine: coerceInteger(engine) }),
    ...(typeof fingerprint === 'string' ? { fingerprint: fingerprint.trim().toLowerCase() } : {}),
  };
}

export function describeTooLarge(bytes: number): string {
  return `This file has ${bytes} bytes. The maximum for a run file is ${MAX_RUN_FILE_SIZE}.`;
}

const RECORDING_HINT =
  ' It is a recording, which cannot be replayed. Open it on the page to view it.';

const FIELDS = ['format', 'version', 'title', 'spec', 'view', 'fingerprint', 'engine'];

/** Returns the first error in the fields other than `spec` and `view`. */
function validateHeader(file: Fields, notices: string[]): string | null {
  const { format, version, title, fingerprint, engine } = file;
  if (format !== RUN_FORMAT) {
    const what =
      format === undefined
        ? '“format” is missing'
        : `its format should be ${RUN_FORMAT}, not ${quoted(format)}`;
    const hint =
      String(format).trim().toLowerCase() === 'lightcone-recording' ? RECORDING_HINT : '';
    return `This file is not a run: ${what}.${hint}`;
  }
  if (version !== RUN_VERSION) return describeBadVersion(version);
  const misspelt = findMisspeltField(file, FIELDS, FIELDS, (field) => {
    notices.push(`${describeUnknownField('A run has no field', field, [])} It is ignored.`);
  });
  if (misspelt !== null) return describeUnknownField('A run has no field', misspelt, FIELDS);
  if (title !== undefined && (typeof title !== 'string' || title.length > MAX_TITLE_LENGTH)) {
    return `The title should be a string of up to ${MAX_TITLE_LENGTH} characters.`;
  }
  if (fingerprint !== undefined && !/^[0-9a-f]{16}$/.test(String(fingerprint))) {
    return `The fingerprint should be 16 hexadecimal digits, not ${quoted(fingerprint)}.`;
  }
  if (engine !== undefined && !(Number.isInteger(engine) && isFormat(Number(engine)))) {
    return `The engine should be a whole number from 1 to 999999, not ${quoted(engine)}.`;
  }
  return null;
}

function describeBadVersion(version: unknown): string {
  if (version === undefined) return `“version” is missing. Set it to ${RUN_VERSION}.`;
  return Number.isInteger(version) && Number(version) > RUN_VERSION
    ? `This file was created by a newer version of Lightcone (file version ${quoted(version)}).`
    : `The version of this file should be ${RUN_VERSION}, not ${quoted(version)}.`;
}

function isFormat(engine: number): boolean {
  return engine >= 1 && engine <= 999_999;
}

function readStamp({
  fingerprint,
  engine,
}: Fields): Pick<Link, 'fingerprint' | 'format' | 'revision'> {
  return {
    ...(fingerprint === undefined ? {} : { fingerprint: String(fingerprint) }),
    ...(typeof engine === 'number' ? unpackStamp(engine) : {}),
  };
}
