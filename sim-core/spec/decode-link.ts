/**
 * Link decoding, also of links that email and chat programs have encoded again or extended. Links
 * are untrusted, so read them with `parseLink` in `schema.ts`, which adds the bounds of each field.
 */
import { quoted } from '../base/text/quoted.ts';
import { ok, err, type Result } from '../base/result.ts';
import type { Intervention } from '../kernel/schedule/interventions.ts';
import {
  EXPLORE_SECTIONS,
  getMaxLinkLength,
  isReserved,
  RUN_FIELDS,
  STORY_FIELDS,
} from './link-fields.ts';
import type { Link, LinkView, ParsedLink } from './link.ts';
import { unpackInterventions } from './pack-interventions.ts';
import { PROTOCOL_ID } from './protocol-link.ts';
import { decodeText, readFragment, repairLink, splitQuery, TRACKING } from './repair-link.ts';
import { PARAMETER, type Settings, type PartialSpec } from './spec.ts';
import { unpackStamp } from './stamp.ts';
import { isText, readText } from './typed-text.ts';

interface Schemas {
  readonly parseSpec: (input: unknown) => Result<PartialSpec>;
  readonly parseView: (input: unknown) => Result<LinkView>;
  readonly parseInterventions: (input: unknown) => Result<readonly Intervention[]>;
}

// The caller vouches for the types.
const TRUSTED = { parseSpec: ok, parseView: ok, parseInterventions: ok } as Schemas;

/** @param schemas omit them only if the link's fields are known to be valid */
export function decodeLink(text: string, schemas = TRUSTED): Result<ParsedLink> {
  const repaired = repairLink(text);
  const maxLength = getMaxLinkLength(repaired);
  if (repaired.length > maxLength) return err(describeTooLong(repaired.length, maxLength));
  const hash = readFragment(repaired);
  const question = hash.indexOf('?');
  const path = question < 0 ? hash : hash.slice(0, question);
  // The route of the explore page also identifies a run.
  const scenario = decodeText(path).replace(/^\/(?:explore\/(?=[^/]+\/[^/]))?|\/$/g, '');
  if (scenario === '') return err(NO_SCENARIO);
  const fields = parseQuery(question < 0 ? '' : hash.slice(question + 1));
  return fields.ok ? buildLink(scenario, fields.value, schemas) : fields;
}

type Fields = ReadonlyMap<string, string>;

const NO_SCENARIO =
  'This link names no lesson. Add one after the #, as in #/store/put-versus-update.';

function describeTooLong(length: number, maxLength: number): string {
  return `This link is ${length} characters long. The maximum is ${maxLength}.`;
}

function parseQuery(query: string): Result<Fields> {
  const fields = new Map<string, string>();
  for (const written of splitQuery(query)) {
    if (written === '') continue;
    const equals = written.indexOf('=');
    const name = decodeText(equals < 0 ? written : written.slice(0, equals));
    if (TRACKING.test(name)) continue;
    if (!PARAMETER.test(name) && !isReserved(name) && !isExploreField(name)) {
      return err(`This link has an invalid field name ${quoted(name)}.`);
    }
    const value = equals < 0 ? '' : decodeText(written.slice(equals + 1));
    if ((fields.get(name) ?? value) !== value) return err(`This link sets ${quoted(name)} twice.`);
    fields.set(name, value);
  }
  return ok(fields);
}

function isExploreField(name: string): boolean {
  return EXPLORE_SECTIONS.some((section) => name.startsWith(`${section}.`));
}

function buildLink(scenario: string, fields: Fields, schemas: Schemas): Result<ParsedLink> {
  // A lesson of an outside family may have a parameter with this name.
  const code = scenario === PROTOCOL_ID ? fields.get('code') : undefined;
  const parameters = parseParameters(
    code === undefined ? fields : new Map([...fields].filter(([name]) => name !== 'code')),
  );
  if (!parameters.ok) return parameters;
  const packed = fields.get('x');
  const interventions =
    packed === undefined ? ok([]) : unpackInterventions(packed, schemas.parseInterventions);
  if (!interventions.ok) return interventions;
  const spec = schemas.parseSpec({
    scenario,
    ...optionalField('code', code),
    ...optionalField('variant', fields.get('variant')),
    ...optionalField('seed', asNumber(fields.get('seed'))),
    parameters: parameters.value,
    interventions: interventions.value,
    ...optionalField('ends', asNumber(fields.get(RUN_FIELDS.ends))),
    ...optionalField('open', asFlag(fields.get(RUN_FIELDS.open))),
  });
  if (!spec.ok) return spec;
  const view = parseViewFields(fields, schemas);
  if (!view.ok) return view;
  const stamp = parseStamp(fields);
  if (!stamp.ok) return stamp;
  const own = [...fields].filter(([name]) => isExploreField(name));
  const explore = optionalField('explore', own.length > 0 ? Object.fromEntries(own) : undefined);
  return ok({ spec: spec.value, view: view.value, ...stamp.value, ...explore });
}

function parseParameters(fields: Fields): Result<Settings> {
  const parameters: Record<string, number | string> = {};
  for (const [name, written] of fields) {
    if (isReserved(name) || isExploreField(name)) continue;
    const value = isText(written) ? readText(written) : asNumber(written);
    if (value === null)
      return err(`The text parameter ${quoted(name)} in this link is damaged or cut off.`);
    if (value === undefined || (!isText(written) && !Number.isSafeInteger(value))) {
      const problem = `should be a whole number, not ${quoted(written)}`;
      return err(`${quoted(name)} ${problem} (text values begin with “t.”).`);
    }
    parameters[name] = value;
  }
  return ok(parameters);
}

function parseViewFields(fields: Fields, schemas: Schemas): Result<LinkView> {
  const numbers = ['at', 'time', 'selected', 'from', 'until', 'speed', 'order'].map((name) =>
    optionalField(name, asNumber(fields.get(name))),
  );
  const words = ['tab', 'claim', 'theme', 'axis', 'lanes', 'find', 'challenge'].map((name) =>
    optionalField(name, fields.get(name)),
  );
  const flags = ['all', 'embed', 'present'].map((name) =>
    optionalField(name, asFlag(fields.get(name))),
  );
  // `show` without a diagram name means that the run is shown without a question.
  const show = fields.get('show');
  const showField = show === '' ? { ask: false } : optionalField('show', show);
  const ask = optionalField('ask', asFlag(fields.get('ask')));
  // `cone` is the only flag that is on by default.
  const cone = fields.get('cone');
  const coneField = optionalField('cone', cone === 'off' ? false : asFlag(cone));
  const against = parseComparison(fields, schemas);
  if (!against.ok) return against;
  const fixes = parseOriginal(fields, schemas);
  if (!fixes.ok) return fixes;
  return schemas.parseView(
    Object.assign(
      coneField,
      ...numbers,
      ...words,
      ...flags,
      showField,
      ask,
      optionalField('stage', fields.get(STORY_FIELDS.stage)),
      optionalField('step', asNumber(fields.get(STORY_FIELDS.step))),
      optionalField('shownVariant', fields.get(STORY_FIELDS.shownVariant)),
      optionalField('shownSeed', asNumber(fields.get(STORY_FIELDS.shownSeed))),
      optionalField('shownOutcome', asNumber(fields.get(STORY_FIELDS.shownOutcome))),
      optionalField('slide', fields.get(STORY_FIELDS.slide)),
      optionalField('screen', fields.get(RUN_FIELDS.screen)),
      optionalField('fixes', fixes.value),
      optionalField('against', against.value),
    ),
  );
}

function parseOriginal(fields: Fields, schemas: Schemas): Result<object | undefined> {
  const packed = fields.get(STORY_FIELDS.fixesInterventions);
  const interventions =
    packed === undefined ? ok(undefined) : unpackInterventions(packed, schemas.parseInterventions);
  if (!interventions.ok) return interventions;
  const found = {
    ...optionalField('variant', fields.get(STORY_FIELDS.fixesVariant)),
    ...optionalField('seed', asNumber(fields.get(STORY_FIELDS.fixesSeed))),
    ...optionalField('interventions', interventions.value),
  };
  return ok(Object.keys(found).length > 0 ? found : undefined);
}

function parseComparison(fields: Fields, schemas: Schemas): Result<object | undefined> {
  const packed = fields.get('with-x');
  const interventions =
    packed === undefined || packed === ''
      ? ok([])
      : unpackInterventions(packed, schemas.parseInterventions);
  if (!interventions.ok) return interventions;
  const found = {
    ...optionalField('variant', fields.get('with-variant')),
    ...optionalField('seed', asNumber(fields.get('with-seed'))),
    ...optionalField('interventions', packed === undefined ? undefined : interventions.value),
    ...optionalField('apart', asFlag(fields.get('apart'))),
    ...optionalField('from', asNumber(fields.get('with-from'))),
    ...optionalField('until', asNumber(fields.get('with-until'))),
    ...optionalField('under', asFlag(fields.get('under'))),
  };
  return ok(Object.keys(found).length > 0 ? found : undefined);
}

/** Parses the fingerprint and version of the original run. */
function parseStamp(fields: Fields): Result<Pick<Link, 'fingerprint' | 'format' | 'revision'>> {
  const fingerprint = fields.get('fp');
  if (fingerprint !== undefined && !/^[0-9a-f]{16}$/.test(fingerprint)) {
    return err(`The fingerprint “fp” should be 16 hexadecimal digits, not ${quoted(fingerprint)}.`);
  }
  const format = fields.get('v');
  if (format !== undefined && !/^[1-9]\d{0,5}$/.test(format)) {
    return err(`The format “v” should be a whole number from 1 to 999999, not ${quoted(format)}.`);
  }
  return ok({
    ...optionalField('fingerprint', fingerprint),
    ...unpackStamp(format === undefined ? format : Number(format)),
  });
}

/** Returns an object with this field, or an empty object if the value is undefined. */
function optionalField<Name extends string, Value>(name: Name, value: Value | undefined) {
  return (value === undefined ? {} : { [name]: value }) as { [name in Name]?: Value };
}

/** Parses a number. Other text is returned unchanged, so that the error message can quote it. */
function asNumber(text: string | undefined): string | number | undefined {
  return text !== undefined && /^(?:0|-?[1-9]\d{0,15})(?:\.\d{0,1}[1-9])?$/.test(text)
    ? Number(text)
    : text;
}

function asFlag(text: string | undefined): string | true | undefined {
  return text === '' || text === 'true' || text === '1' ? true : text;
}
