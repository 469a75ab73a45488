/**
 * Schemas for untrusted links and run specs. Every value is bounded. Each rule has its own error
 * message, and only the first error is reported.
 */
import * as z from 'zod/mini';
import { MAX_SEED } from '../base/random/rng.ts';
import { quoted } from '../base/text/quoted.ts';
import type { Result } from '../base/result.ts';
import type { Intervention } from '../kernel/schedule/interventions.ts';
import type { ScriptedFault } from '../kernel/schedule/script.ts';
import { parseWith, sequenceNumber, micros, oneOf, text, integer, word } from './field-schemas.ts';
import { interventions, scripted } from './intervention-schema.ts';
import { DAMAGED_CODE, PACKED_CODE } from './protocol-code.ts';
import { MAX_END, PARAMETER, type Settings, type PartialSpec } from './spec.ts';
import { validateText } from './typed-text.ts';
import { decodeLink } from './decode-link.ts';
import type { LinkView, ParsedLink } from './link.ts';
import { removeIndents } from './repair-link.ts';

export { quoted } from '../base/text/quoted.ts';
export { PARAMETER, type PartialSpec } from './spec.ts';

const MAX_PARAMETERS = 32;

const SCENARIO = /^[a-z0-9]+(?:[-/][a-z0-9]+)*$/;

const setting = z.union(
  [integer('A parameter', -Number.MAX_SAFE_INTEGER, Number.MAX_SAFE_INTEGER), z.string()],
  {
    error: ({ input }) => `A parameter should be a whole number or a string, not ${quoted(input)}.`,
  },
);

const parameters = z
  .record(z.string().check(z.regex(PARAMETER)), setting, {
    error: 'Parameters should be whole numbers or strings with lower-case names.',
  })
  .check(
    z.refine((settings) => findInvalidText(settings) === null, {
      // This runs only after the input has been validated as a record of numbers and strings.
      error: ({ input }) => findInvalidText(input as Settings) ?? '',
    }),
    z.refine((settings) => Object.keys(settings).length <= MAX_PARAMETERS, {
      error: `A run can have at most ${MAX_PARAMETERS} parameters.`,
    }),
  );

export const specSchema = z.strictObject(
  {
    scenario: text('The lesson', SCENARIO, 'an id like store/put-versus-update'),
    code: z.exactOptional(z.string(DAMAGED_CODE).check(z.regex(PACKED_CODE, DAMAGED_CODE))),
    variant: z.exactOptional(word('The variant')),
    parameters: z._default(parameters, {}),
    seed: z.exactOptional(integer('The seed', 0, MAX_SEED)),
    interventions: z._default(interventions, []),
    ends: z.exactOptional(integer('The end of the run, in microseconds,', 0, MAX_END)),
    open: z.exactOptional(z.literal(true, { error: '“open” should be true or omitted.' })),
  },
  {
    error:
      'A run spec should be an object with only the fields scenario, variant, parameters, ' +
      'seed, interventions, ends and open.',
  },
);

/**
 * Syntax of `lanes`. Each lane appears once, with flags for hidden (h), pinned (p), folded (f) and
 * unfolded (u).
 */
const LANES = /^\d{1,5}[hpfu]{0,4}(?:-\d{1,5}[hpfu]{0,4}){0,255}$/;

export const MAX_SEARCH_LENGTH = 200;
const find = { error: `The search should be a string of up to ${MAX_SEARCH_LENGTH} characters.` };
/** Rejects lone surrogates, which a link cannot encode. */
const WELL_FORMED = /^\P{Cs}*$/u;

const against = z.strictObject(
  {
    variant: z.exactOptional(word('The variant of the compared run')),
    seed: z.exactOptional(integer('The seed of the compared run', 0, MAX_SEED)),
    interventions: z.exactOptional(interventions),
    apart: z.exactOptional(flag('apart')),
    from: z.exactOptional(micros('The time “with-from”')),
    until: z.exactOptional(micros('The time “with-until”')),
    under: z.exactOptional(flag('under')),
  },
  {
    error:
      'The compared run should be an object with only the fields variant, seed, ' +
      'interventions, apart, from, until and under.',
  },
);

const fixes = z.strictObject(
  {
    variant: word('The variant of the original run'),
    seed: z.exactOptional(integer('The seed of the original run', 0, MAX_SEED)),
    interventions: z.exactOptional(interventions),
  },
  {
    error:
      'The original run should be an object with only the fields variant, seed and interventions.',
  },
);

export const viewSchema = z.strictObject(
  {
    at: z.exactOptional(sequenceNumber('The event “at”')),
    time: z.exactOptional(micros('The time “time”')),
    selected: z.exactOptional(sequenceNumber('The event “selected”')),
    from: z.exactOptional(micros('The time “from”')),
    until: z.exactOptional(micros('The time “until”')),
    tab: z.exactOptional(word('The tab')),
    cone: z.exactOptional(onOrOff('cone')),
    all: z.exactOptional(flag('all')),
    claim: z.exactOptional(word('The claim')),
    speed: z.exactOptional(speed()),
    embed: z.exactOptional(flag('embed')),
    theme: z.exactOptional(theme()),
    axis: z.exactOptional(word('The axis')),
    lanes: z.exactOptional(text('The lanes', LANES, 'numbers with flags, like 2p-0-1h')),
    show: z.exactOptional(word('The diagram “show”')),
    find: z.exactOptional(
      z.string().check(z.maxLength(MAX_SEARCH_LENGTH, find), z.regex(WELL_FORMED, find)),
    ),
    order: z.exactOptional(sequenceNumber('The order')),
    ask: z.exactOptional(flag('ask')),
    present: z.exactOptional(flag('present')),
    challenge: z.exactOptional(text('The challenge', SCENARIO, 'an id like make/lost-booking')),
    stage: z.exactOptional(text('The stage', PARAMETER, 'a word like answer')),
    step: z.exactOptional(sequenceNumber('The step')),
    shownVariant: z.exactOptional(word('The shown variant')),
    shownSeed: z.exactOptional(integer('The shown seed', 0, MAX_SEED)),
    shownOutcome: z.exactOptional(sequenceNumber('The shown outcome')),
    slide: z.exactOptional(word('The slide')),
    fixes: z.exactOptional(fixes),
    against: z.exactOptional(against),
    screen: z.exactOptional(oneOf('The screen', ['live', 'lab'])),
  },
  {
    error:
      'A view should be an object with only the fields at, time, selected, from, until, tab, ' +
      'cone, all, claim, speed, embed, theme, axis, lanes, show, find, order, ask, present, ' +
      'challenge, stage, step, shownVariant, shownSeed, shownOutcome, slide, fixes, against ' +
      'and screen.',
  },
);

/**
 * Parses an untrusted link. This is the inverse of `writeLink`.
 * @param link a full URL, or its fragment with or without the `#`
 */
export function parseLink(link: string): Result<ParsedLink> {
  const schemas = { parseSpec, parseView, parseInterventions };
  const decoded = decodeLink(link, schemas);
  const joined = decoded.ok ? decoded : decodeLink(removeIndents(link), schemas);
  return joined.ok ? joined : decoded;
}

/** Parses an untrusted run spec from a link, a command-line flag or a script on the page. */
export function parseSpec(input: unknown): Result<PartialSpec> {
  return parseWith(specSchema, input);
}

export function parseView(input: unknown): Result<LinkView> {
  return parseWith(viewSchema, input);
}

export function parseInterventions(input: unknown): Result<readonly Intervention[]> {
  return parseWith(interventions, input);
}

/** Validates one entry of a scenario's fault script. */
export function parseScripted(input: ScriptedFault): Result<ScriptedFault> {
  if ('when' in input) return parseWith(scripted.when, input);
  return 'crashAfter' in input
    ? parseWith(scripted.crashAfter, input)
    : parseWith(scripted.at, input);
}

/** Returns an error message for the first invalid text parameter. */
function findInvalidText(settings: Settings): string | null {
  for (const [name, value] of Object.entries(settings)) {
    const error = typeof value === 'string' ? validateText(value) : null;
    if (error !== null) return `“${name}” ${error}.`;
  }
  return null;
}

function flag(what: string) {
  return z.boolean({ error: `“${what}” is a flag and takes no value.` });
}

function onOrOff(what: string) {
  return z.boolean({ error: `“${what}” is a flag and takes no value except “off”.` });
}

function theme() {
  const error = ({ input }: { readonly input?: unknown }) =>
    `The theme should be light or dark, not ${quoted(input)}.`;
  return z.enum(['light', 'dark'], { error });
}

function speed() {
  const error = ({ input }: { readonly input?: unknown }) =>
    `The speed should be a number from 0.01 to 100, such as 0.25 or 2, not ${quoted(input)}.`;
  const inHundredths = (value: number) => Math.round(value * 100) / 100 === value;
  const rules = [z.minimum(0.01, { error }), z.maximum(100, { error })] as const;
  return z.number({ error }).check(...rules, z.refine(inHundredths, { error }));
}
