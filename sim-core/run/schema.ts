/**
 * What may come from outside: the parts of a link and of a run spec, bounded in every dimension.
 * Each rule has the sentence that refuses what breaks it; the first broken one is shown.
 */
import * as z from 'zod/mini';
import { HIGHEST_SEED } from '../base/luck.ts';
import { quoted } from '../base/quoted.ts';
import { ok, wrong, type Result } from '../base/result.ts';
import type { Micros } from '../base/time.ts';
import type { Intervention } from '../kernel/interventions.ts';
import type { ScriptedFault } from '../kernel/script.ts';
import { counting, micros, text, whole, word } from './bounded.ts';
import { interventions, scripted } from './intervention-schema.ts';
import type { RunSpec, Settings } from './spec.ts';
import { troubleWith } from './typed-text.ts';

export { quoted } from '../base/quoted.ts';

/** A run spec as it was written. Without a variant or a seed, the lesson's own are meant. */
export type LooseSpec = Omit<RunSpec, 'variant' | 'seed'> & {
  readonly variant?: string;
  readonly seed?: number;
};

/** Where the viewer is in a run. What is left out is as it is when a run is first opened. */
export interface LinkView {
  /** The event at which the playhead stands. */
  readonly at?: number;
  /** When it stands, if it does so between two events. */
  readonly time?: Micros;
  readonly selected?: number;
  /** The stretch of time on the screen. */
  readonly from?: Micros;
  readonly until?: Micros;
  readonly tab?: string;
  readonly cone?: boolean;
  /** Bookkeeping events too. */
  readonly all?: boolean;
  /** The claim whose witness is lit. */
  readonly claim?: string;
  /** Twice as fast is 2. At most two digits after the point. */
  readonly speed?: number;
  readonly embed?: boolean;
  /** The theme of an embedded run, `light` or `dark`; left out: the system's. */
  readonly theme?: string;
  /** How time runs along the picture; left out: as it does physically. */
  readonly axis?: string;
  /** Lanes by their numbers, from the top, each with its flags: `2p-0-1h`. */
  readonly lanes?: string;
  /** What is drawn of the run, if not its timeline: `topology`. */
  readonly show?: string;
  /** What the events table is searched for. */
  readonly find?: string;
  /** Which of the orders that the claim's verdict rests on is drawn, from 0. */
  readonly order?: number;
  /** The run that this one is compared with. */
  readonly against?: ComparedRun;
  /** How it ends is held back until the visitor has predicted it; `false`: it is not. */
  readonly ask?: boolean;
  /** As it is projected: large, and nothing beside it. */
  readonly present?: boolean;
  /** What is to be brought about in it: `make/lost-booking`. */
  readonly challenge?: string;
}

/** Another run of the same scenario: what differs from the one that the link is about. */
export interface ComparedRun {
  readonly variant?: string;
  readonly seed?: number;
  /** Left out: the same. */
  readonly interventions?: readonly Intervention[];
  /** Each of the two is scrolled by itself. */
  readonly apart?: boolean;
  /** The stretch of time that is then on the screen of the other one. */
  readonly from?: Micros;
  readonly until?: Micros;
  /** The run that the link is about is the lower one of the two. */
  readonly under?: boolean;
}

/** How a parameter is named, in a lesson and in a link. */
export const PARAMETER = /^[a-z][a-z0-9-]{0,31}$/;

const MOST_PARAMETERS = 32;

const SCENARIO = /^[a-z0-9]+(?:[-/][a-z0-9]+)*$/;

const setting = z.union(
  [whole('A parameter', -Number.MAX_SAFE_INTEGER, Number.MAX_SAFE_INTEGER), z.string()],
  { error: ({ input }) => `A parameter should be a whole number or a text, not ${quoted(input)}.` },
);

const parameters = z
  .record(z.string().check(z.regex(PARAMETER)), setting, {
    error: 'Parameters are whole numbers or texts, each named by a lower-case word.',
  })
  .check(
    z.refine((named) => troubleAmong(named) === null, {
      // Asked only of what is a record of numbers and texts.
      error: ({ input }) => troubleAmong(input as Settings) ?? '',
    }),
    z.refine((named) => Object.keys(named).length <= MOST_PARAMETERS, {
      error: `A scenario has at most ${MOST_PARAMETERS} parameters.`,
    }),
  );

export const specSchema = z.strictObject(
  {
    scenario: text('The scenario', SCENARIO, 'named like store/put-versus-update'),
    variant: z.exactOptional(word('The variant')),
    parameters: z._default(parameters, {}),
    seed: z.exactOptional(whole('The seed', 0, HIGHEST_SEED)),
    interventions: z._default(interventions, []),
  },
  { error: 'A run is named by scenario, variant, parameters, seed and interventions.' },
);

/** Each lane once; its flags: hidden, pinned, folded, unfolded. */
const LANES = /^\d{1,5}[hpfu]{0,4}(?:-\d{1,5}[hpfu]{0,4}){0,255}$/;

export const MOST_FIND = 200;
const find = { error: `A search should be a text of up to ${MOST_FIND} characters.` };
/** No half of a surrogate pair: no link can carry it. */
const WHOLE = /^\P{Cs}*$/u;

const against = z.strictObject(
  {
    variant: z.exactOptional(word('The variant of the other run')),
    seed: z.exactOptional(whole('The seed of the other run', 0, HIGHEST_SEED)),
    interventions: z.exactOptional(interventions),
    apart: z.exactOptional(flag('apart')),
    from: z.exactOptional(micros('The time “with-from”')),
    until: z.exactOptional(micros('The time “with-until”')),
    under: z.exactOptional(flag('under')),
  },
  {
    error:
      'The other run is named by variant, seed and interventions, and shown apart, from, until, ' +
      'under.',
  },
);

export const viewSchema = z.strictObject(
  {
    at: z.exactOptional(counting('The event “at”')),
    time: z.exactOptional(micros('The time “time”')),
    selected: z.exactOptional(counting('The event “selected”')),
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
    show: z.exactOptional(word('The picture “show”')),
    find: z.exactOptional(z.string().check(z.maxLength(MOST_FIND, find), z.regex(WHOLE, find))),
    order: z.exactOptional(counting('The order')),
    ask: z.exactOptional(flag('ask')),
    present: z.exactOptional(flag('present')),
    challenge: z.exactOptional(text('The challenge', SCENARIO, 'named like make/lost-booking')),
    against: z.exactOptional(against),
  },
  {
    error:
      'A view holds at, time, selected, from, until, tab, cone, all, claim, speed, embed, theme, ' +
      'axis, lanes, show, find, order, ask, present, challenge and against.',
  },
);

/** A run spec from outside: a link, a flag, a script on the page. */
export function parseSpec(input: unknown): Result<LooseSpec> {
  return parsed(specSchema, input);
}

export function parseView(input: unknown): Result<LinkView> {
  return parsed(viewSchema, input);
}

export function parseInterventions(input: unknown): Result<readonly Intervention[]> {
  return parsed(interventions, input);
}

/** A fault of a scenario's own script. */
export function parseScripted(input: ScriptedFault): Result<ScriptedFault> {
  if ('when' in input) return parsed(scripted.when, input);
  return 'crashAfter' in input ? parsed(scripted.crashAfter, input) : parsed(scripted.at, input);
}

/** A sentence about the first text that cannot be one. */
function troubleAmong(named: Settings): string | null {
  for (const [name, value] of Object.entries(named)) {
    const trouble = typeof value === 'string' ? troubleWith(value) : null;
    if (trouble !== null) return `“${name}” ${trouble}.`;
  }
  return null;
}

function flag(what: string) {
  return z.boolean({ error: `“${what}” is a switch: it is there or it is not, and has no value.` });
}

function onOrOff(what: string) {
  return z.boolean({ error: `“${what}” is a switch: it is there, or it is not, or it is “off”.` });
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

function parsed<Schema extends z.ZodMiniType>(schema: Schema, input: unknown) {
  const outcome = schema.safeParse(input);
  if (outcome.success) return ok(outcome.data);
  return wrong(outcome.error.issues[0]?.message ?? 'This is not what was expected.');
}
