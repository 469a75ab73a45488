/**
 * Links. What follows the `#` says which run is meant and where its viewer is in it:
 *
 *   #/store/counter?variant=compare-and-swap&seed=7&think=60&at=12&fp=0123456789abcdef&v=1
 *     scenario      variant, seed and parameters             view  fingerprint         format
 *
 * and `x` holds the interventions, packed. A parameter that is a text begins with `t.`
 * (`typed-text.ts`). A link is untrusted: `parseLink` never throws, it refuses with a sentence.
 * `writeLink` has one spelling for a link, made only of characters that no mail or chat changes;
 * `parseLink` gives the same link back.
 */
import { assert } from '../base/assert.ts';
import { compareNames } from '../base/names.ts';
import { ok, wrong, type Result } from '../base/result.ts';
import { packInterventions, unpackInterventions } from './packed.ts';
import { PARAMETER, parseSpec, parseView, quoted } from './schema.ts';
import type { LinkView, LooseSpec } from './schema.ts';
import type { RunSpec, Settings } from './spec.ts';
import { isText, readText, writeText } from './typed-text.ts';

export type { LinkView } from './schema.ts';

export interface Link {
  readonly spec: RunSpec;
  readonly view: LinkView;
  /** Of the run that was seen when the link was made: sixteen hexadecimal digits. */
  readonly fingerprint?: string;
  /** The format of the engine that made it: another one may give another fingerprint. */
  readonly format?: number;
}

/** A link as it was written: the variant and the seed may be left to the lesson. */
export type ParsedLink = Omit<Link, 'spec'> & { readonly spec: LooseSpec };

/**
 * Whether the lesson asks before it shows how the run ends: a link says so, or it names nothing but
 * the lesson. One that says more means what it shows.
 */
export function asksFirst({ spec, view, fingerprint, format }: ParsedLink): boolean {
  if (view.ask !== undefined) return view.ask;
  const { variant, seed, parameters, interventions } = spec;
  const said = [variant, seed, fingerprint, format, ...Object.values(parameters)];
  const isMore = said.some((one) => one !== undefined) || interventions.length > 0;
  return !isMore && Object.keys(view).length === 0;
}

/** No longer link is read; one that `writeLink` made longer is not to be shared. */
export const LONGEST_LINK = 8192;

/** Names in the query that no parameter may have. */
export const RESERVED = [
  'variant',
  'seed',
  'at',
  'time',
  'selected',
  'from',
  'until',
  'tab',
  'cone',
  'all',
  'claim',
  'speed',
  'embed',
  'fp',
  'v',
  'x',
  'fbclid',
  'gclid',
  'dclid',
  'msclkid',
  'yclid',
  'igshid',
  'axis',
  'lanes',
  'show',
  'find',
  'order',
  'theme',
  'with-variant',
  'with-seed',
  'with-x',
  'apart',
  'with-from',
  'with-until',
  'under',
  'ask',
  'present',
  'challenge',
] as const;

/** What follows the address of the page, from the `#` on. */
export function writeLink({ spec, view, fingerprint, format }: ParsedLink): string {
  const interventions = spec.interventions.length > 0 && packInterventions(spec.interventions);
  const query = [
    field('variant', spec.variant),
    // Not at the end: it may end in a sign that GitHub takes for the end of the sentence.
    field('x', interventions),
    field('seed', spec.seed),
    ...Object.entries(spec.parameters)
      .sort(([a], [b]) => compareNames(a, b))
      .map(([name, value]) => parameter(name, value)),
    ...writeView(view),
    field('fp', fingerprint),
    field('v', format),
  ].filter((written) => written !== '');
  return `#/${spec.scenario}${query.length > 0 ? '?' : ''}${query.join('&')}`;
}

/** @param text a whole address, or the part of it from the `#` or the `/` on */
export function parseLink(text: string): Result<ParsedLink> {
  if (text.length > LONGEST_LINK) return wrong(tooLong(text.length));
  const hash = asWritten(withHash(text.trim()).replace(/^[a-z]+:[^#]*$|^[^#]*#/, ''));
  const question = hash.indexOf('?');
  const path = question < 0 ? hash : hash.slice(0, question);
  // The address of the page that explores a run names that run, too.
  const scenario = decoded(path).replace(/^\/(?:explore\/(?=[^/]+\/[^/]))?|\/$/g, '');
  if (scenario === '') return wrong(NO_SCENARIO);
  const fields = parseQuery(question < 0 ? '' : hash.slice(question + 1));
  return fields.ok ? linkOf(scenario, fields.value) : fields;
}

/**
 * Some mails and chats write percent signs for the # too, and if it passes through two of them, for
 * the percent sign: `%2523`. One that is in the query belongs to what is looked for there.
 */
function withHash(address: string): string {
  return address.replace(/^([^?#]*?)%(?:25)*23(?=\/|%(?:25)*2f)/i, '$1#');
}

/** Some mails and chats take the end of a sentence for a part of the link in it. */
export function withoutEnd(link: string): string {
  return link.replace(/[.,;:!?)>\]}"'’”»]+$/, '');
}

/** As `withHash`, of the ?. */
function asWritten(hash: string): string {
  let whole = withoutEnd(hash);
  for (let times = 0; times < MOST_TIMES; times++) {
    if (whole.includes('?') || !/%(?:25)*3f/i.test(whole)) break;
    whole = decoded(whole);
  }
  return whole;
}

/** Through so many programs a link may have gone that each wrote percent signs. */
const MOST_TIMES = 4;

type Fields = ReadonlyMap<string, string>;

const NO_SCENARIO =
  'This link names no scenario: after the # there should be one, as in #/store/put-versus-update.';

function tooLong(length: number): string {
  return `This link is ${length} characters long; Lightcone's have at most ${LONGEST_LINK}.`;
}

/** Switches are written by their name alone; nothing is written of what is left out. */
function field(name: string, value: string | number | boolean | undefined): string {
  if (value === undefined || value === false) return '';
  return value === true ? name : `${name}=${value}`;
}

function parameter(name: string, value: number | string): string {
  assert(PARAMETER.test(name) && !isReserved(name), `a parameter may be called ${name}`);
  return field(name, typeof value === 'string' ? writeText(value) : value);
}

function writeView(view: LinkView): string[] {
  return [
    field('at', view.at),
    field('time', view.time),
    field('selected', view.selected),
    field('from', view.from),
    field('until', view.until),
    field('tab', view.tab),
    field('cone', view.cone === false ? 'off' : view.cone),
    field('all', view.all),
    field('claim', view.claim),
    field('speed', view.speed === 1 ? undefined : view.speed),
    field('embed', view.embed),
    field('theme', view.theme),
    field('axis', view.axis),
    field('lanes', view.lanes),
    field('show', view.show ?? view.ask === false),
    field('find', view.find && encoded(view.find)),
    field('order', view.order || undefined),
    field('ask', view.ask),
    field('present', view.present),
    field('challenge', view.challenge),
    ...writeAgainst(view.against),
  ];
}

/** No interventions are said too: the other run may be this one without them. */
function writeAgainst(against: LinkView['against']): string[] {
  if (!against) return [];
  const { variant, seed, interventions, apart, from, until, under } = against;
  const packed =
    interventions && (interventions.length > 0 ? packInterventions(interventions) : '');
  return [
    packed === undefined ? '' : `with-x=${packed}`,
    field('with-variant', variant),
    field('with-seed', seed),
    field('apart', apart),
    field('with-from', from),
    field('with-until', until),
    field('under', under),
  ];
}

/** As `encodeURIComponent`, and what mails take for the end of a link too. */
function encoded(text: string): string {
  return encodeURIComponent(text.replace(/\p{Cs}/gu, '\ufffd')).replace(
    /[!'()*~.]|[-_]$/g,
    (sign) => `%${sign.charCodeAt(0).toString(16).toUpperCase()}`,
  );
}

function parseQuery(query: string): Result<Fields> {
  const fields = new Map<string, string>();
  for (const written of fieldsIn(query)) {
    if (written === '') continue;
    const equals = written.indexOf('=');
    const name = decoded(equals < 0 ? written : written.slice(0, equals));
    if (TRACKING.test(name)) continue;
    if (!PARAMETER.test(name))
      return wrong(`This link has a field ${quoted(name)}; none is called so.`);
    if (fields.has(name)) return wrong(`This link gives ${quoted(name)} twice.`);
    fields.set(name, equals < 0 ? '' : decoded(written.slice(equals + 1)));
  }
  return ok(fields);
}

/**
 * `seed%3D7%26at%3D12` is `seed=7&at=12`. Only a text may have these signs in it: what is looked
 * for, and a parameter that begins with `t.`.
 */
function fieldsIn(query: string, times = 0): string[] {
  return query.split(/&(?:amp;)?/).flatMap((written) => {
    const isWhole = /^find=|=t\./.test(written) || !/^[^=]*%(?:25)*3d|%(?:25)*26/i.test(written);
    return isWhole || times === MOST_TIMES ? [written] : fieldsIn(decoded(written), times + 1);
  });
}

/** What mails and networks hang on a link that passes through them: it is not about the run. */
const TRACKING = /^(?:utm_\w*|(?:fb|g|d|ms|y)clid|igshid|mc_[ce]id|mkt_tok|_hs(?:enc|mi)|_g[al])$/;

/** Without percent signs, where they stand for something; as it was written, where they do not. */
function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

function linkOf(scenario: string, fields: Fields): Result<ParsedLink> {
  const parameters = parametersOf(fields);
  if (!parameters.ok) return parameters;
  const packed = fields.get('x');
  const interventions = packed === undefined ? ok([]) : unpackInterventions(packed);
  if (!interventions.ok) return interventions;
  const spec = parseSpec({
    scenario,
    ...given('variant', fields.get('variant')),
    ...given('seed', asNumber(fields.get('seed'))),
    parameters: parameters.value,
    interventions: interventions.value,
  });
  if (!spec.ok) return spec;
  const view = viewOf(fields);
  if (!view.ok) return view;
  const stamp = stampOf(fields);
  return stamp.ok ? ok({ spec: spec.value, view: view.value, ...stamp.value }) : stamp;
}

function parametersOf(fields: Fields): Result<Settings> {
  const parameters: Record<string, number | string> = {};
  for (const [name, written] of fields) {
    if (isReserved(name)) continue;
    const value = isText(written) ? readText(written) : asNumber(written);
    if (value === null)
      return wrong(`The text ${quoted(name)} in this link is damaged or cut off.`);
    if (value === undefined || (!isText(written) && !Number.isSafeInteger(value))) {
      const should = `should be a whole number, not ${quoted(written)}; a text begins with “t.”`;
      return wrong(`${quoted(name)} ${should}.`);
    }
    parameters[name] = value;
  }
  return ok(parameters);
}

function viewOf(fields: Fields): Result<LinkView> {
  const numbers = ['at', 'time', 'selected', 'from', 'until', 'speed', 'order'].map((name) =>
    given(name, asNumber(fields.get(name))),
  );
  const words = ['tab', 'claim', 'theme', 'axis', 'lanes', 'find', 'challenge'].map((name) =>
    given(name, fields.get(name)),
  );
  const switches = ['all', 'embed', 'present'].map((name) =>
    given(name, asSwitch(fields.get(name))),
  );
  // Without a picture's name it says that nothing is to be held back.
  const show = fields.get('show');
  const shown = show === '' ? { ask: false } : given('show', show);
  const ask = given('ask', asSwitch(fields.get('ask')));
  // The one switch that is on unless it is said to be off.
  const cone = fields.get('cone');
  const coned = given('cone', cone === 'off' ? false : asSwitch(cone));
  const against = againstOf(fields);
  if (!against.ok) return against;
  return parseView(
    Object.assign(
      coned,
      ...numbers,
      ...words,
      ...switches,
      shown,
      ask,
      given('against', against.value),
    ),
  );
}

function againstOf(fields: Fields): Result<object | undefined> {
  const packed = fields.get('with-x');
  const interventions =
    packed === undefined || packed === '' ? ok([]) : unpackInterventions(packed);
  if (!interventions.ok) return interventions;
  const found = {
    ...given('variant', fields.get('with-variant')),
    ...given('seed', asNumber(fields.get('with-seed'))),
    ...given('interventions', packed === undefined ? undefined : interventions.value),
    ...given('apart', asSwitch(fields.get('apart'))),
    ...given('from', asNumber(fields.get('with-from'))),
    ...given('until', asNumber(fields.get('with-until'))),
    ...given('under', asSwitch(fields.get('under'))),
  };
  return ok(Object.keys(found).length > 0 ? found : undefined);
}

/** What the link says of the run that its maker saw. */
function stampOf(fields: Fields): Result<Pick<Link, 'fingerprint' | 'format'>> {
  const fingerprint = fields.get('fp');
  if (fingerprint !== undefined && !/^[0-9a-f]{16}$/.test(fingerprint)) {
    return wrong(
      `The fingerprint “fp” should be 16 hexadecimal digits, not ${quoted(fingerprint)}.`,
    );
  }
  const format = fields.get('v');
  if (format !== undefined && !/^[1-9]\d{0,5}$/.test(format)) {
    return wrong(
      `The format “v” should be a whole number from 1 to 999999, not ${quoted(format)}.`,
    );
  }
  return ok({
    ...given('fingerprint', fingerprint),
    ...given('format', format === undefined ? format : Number(format)),
  });
}

/** A field that is only there if it has a value. */
function given<Name extends string, Value>(name: Name, value: Value | undefined) {
  return (value === undefined ? {} : { [name]: value }) as { [name in Name]?: Value };
}

/** The number that was written. What is not one stays as it is, for the sentence of refusal. */
function asNumber(text: string | undefined): string | number | undefined {
  return text !== undefined && /^(?:0|-?[1-9]\d{0,15})(?:\.\d{0,1}[1-9])?$/.test(text)
    ? Number(text)
    : text;
}

function asSwitch(text: string | undefined): string | true | undefined {
  return text === '' || text === 'true' || text === '1' ? true : text;
}

/** Whether a link says something else by this name than a parameter. */
export function isReserved(name: string): boolean {
  return (RESERVED as readonly string[]).includes(name);
}
