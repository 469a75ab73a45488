/**
 * Link syntax. The fragment after `#` identifies a run and the user's view of it:
 *
 *   #/store/counter?variant=compare-and-swap&seed=7&think=60&at=12&fp=0123456789abcdef&v=4002
 *     scenario      variant, seed and parameters             view  fingerprint         stamp
 *
 * The `x` field holds the packed interventions. The value of a text parameter begins with `t.` (see
 * `typed-text.ts`).
 *
 * `writeLink` produces one canonical spelling, using only characters that email and chat programs
 * leave unchanged. `decode-link.ts` reads every spelling. `link-fields.ts` reserves the names.
 */
import { assert } from '../base/assert.ts';
import { compareNames } from '../base/names.ts';
import type { Micros } from '../base/time.ts';
import type { Intervention } from '../kernel/schedule/interventions.ts';
import { packInterventions } from './pack-interventions.ts';
import { PARAMETER, type RunSpec, type PartialSpec } from './spec.ts';
import { CURRENT_STAMP, packStamp, type Stamp } from './stamp.ts';
import { writeText } from './typed-text.ts';
import { RUN_FIELDS, STORY_FIELDS, isReserved } from './link-fields.ts';

export interface Link extends Stamp {
  readonly spec: RunSpec;
  readonly view: LinkView;
  /** Fingerprint of the run when the link was created: 16 hexadecimal digits. */
  readonly fingerprint?: string;
  /** The fields of Explore's sections. The page validates them, and `writeLink` omits them. */
  readonly explore?: ExploreFields;
}

/**
 * The user's view of a run. An omitted field has the value that it has when a run is first opened.
 */
export interface LinkView {
  /** Index of the event at the playhead. */
  readonly at?: number;
  /** Time of the playhead, if it is between two events. */
  readonly time?: Micros;
  readonly selected?: number;
  /** The visible time range. */
  readonly from?: Micros;
  readonly until?: Micros;
  readonly tab?: string;
  readonly cone?: boolean;
  /** Show bookkeeping events too. */
  readonly all?: boolean;
  /** The claim whose witness is highlighted. */
  readonly claim?: string;
  /** Playback speed factor, with at most two decimal places. */
  readonly speed?: number;
  readonly embed?: boolean;
  /** The theme of an embedded run, `light` or `dark`. Defaults to the system's theme. */
  readonly theme?: string;
  /** Mode of the time axis. Defaults to physical time. */
  readonly axis?: string;
  /** Lane numbers from top to bottom, each with its flags: `2p-0-1h`. */
  readonly lanes?: string;
  /** The diagram to show instead of the timeline: `topology`. */
  readonly show?: string;
  /** Search text of the event table. */
  readonly find?: string;
  /**
   * Index of the order of operations to draw, among the orders that the claim's verdict is based
   * on.
   */
  readonly order?: number;
  /** The run that this one is compared with. */
  readonly against?: ComparedRun;
  /** True hides the outcome until the user has predicted it. False shows it immediately. */
  readonly ask?: boolean;
  /** Presentation mode: a large diagram without side panels. */
  readonly present?: boolean;
  /** Id of the challenge being attempted: `make/lost-booking`. */
  readonly challenge?: string;
  /** The stage of a lesson with a question: `intro`, `answer` or `fix`. */
  readonly stage?: string;
  /** Number of the story step whose frame is shown, or 0 for the overview. */
  readonly step?: number;
  /** The variant and the seed of the stage's run. The link's own are those of the question. */
  readonly shownVariant?: string;
  readonly shownSeed?: number;
  /** The index of the choice whose run is shown, if only a search found that run. */
  readonly shownOutcome?: number;
  /** Id of a presentation's text slide, such as `concept`. */
  readonly slide?: string;
  /** If the link's run is presented as a fix: the run that it fixes. */
  readonly fixes?: OriginalRun;
  /** Overrides the choice between the live screen and the lab (`lesson/live.ts`). */
  readonly screen?: 'live' | 'lab';
}

/** The run that a presented fix follows. It has the fix's scenario and parameters. */
interface OriginalRun {
  readonly variant: string;
  /** Defaults to the fix's seed. */
  readonly seed?: number;
  /** Defaults to none. */
  readonly interventions?: readonly Intervention[];
}

/** A second run of the same scenario, given by its differences from the link's main run. */
export interface ComparedRun {
  readonly variant?: string;
  readonly seed?: number;
  /** Defaults to the main run's interventions. */
  readonly interventions?: readonly Intervention[];
  /** The two diagrams scroll independently. */
  readonly apart?: boolean;
  /** The visible time range of the compared run, if scrolling is independent. */
  readonly from?: Micros;
  readonly until?: Micros;
  /** The main run is drawn below the compared run. */
  readonly under?: boolean;
}

/** Texts by field name. A name is a section, a dot and the section's own name: `check.crashes`. */
export type ExploreFields = { readonly [name: string]: string };

/** Returns the text to append to a link that has a query. */
export function writeExploreFields(fields: ExploreFields): string {
  const encode = (text: string): string => text.split('/').map(encodeText).join('/');
  return Object.entries(fields)
    .map(([name, text]) => `&${name.split('.').map(encode).join('.')}=${encode(text)}`)
    .join('');
}

/** A link as written. The variant and seed may be omitted, and then default to the lesson's. */
export type ParsedLink = Omit<Link, 'spec'> & { readonly spec: PartialSpec };

/** Returns the URL fragment, including the `#`. */
export function writeLink({ spec, view, fingerprint, ...stamp }: ParsedLink): string {
  const interventions = spec.interventions.length > 0 && packInterventions(spec.interventions);
  const query = [
    writeField('variant', spec.variant),
    // `x` must not come last, because it may end in a character that GitHub treats as sentence
    // punctuation.
    writeField('x', interventions),
    writeField('code', spec.code),
    writeField('seed', spec.seed),
    ...Object.entries(spec.parameters)
      .sort(([a], [b]) => compareNames(a, b))
      .map(([name, value]) => writeParameter(name, value)),
    writeField(RUN_FIELDS.ends, spec.ends),
    writeField(RUN_FIELDS.open, spec.open),
    ...writeView(view),
    writeField('fp', fingerprint),
    writeField('v', packStamp(stamp)),
  ].filter((written) => written !== '');
  return `#/${spec.scenario}${query.length > 0 ? '?' : ''}${query.join('&')}`;
}

/** Returns the link of a run that this engine computed, so that opening it verifies the run. */
export function writeRunLink(
  { spec, fingerprint }: Required<Pick<Link, 'spec' | 'fingerprint'>>,
  view: LinkView = {},
): string {
  return writeLink({ spec, view, fingerprint, ...CURRENT_STAMP });
}

/** A true flag is written as its name alone. False and undefined values are omitted. */
function writeField(name: string, value: string | number | boolean | undefined): string {
  if (value === undefined || value === false) return '';
  return value === true ? name : `${name}=${value}`;
}

function writeParameter(name: string, value: number | string): string {
  assert(PARAMETER.test(name) && !isReserved(name), `${name} is a valid parameter name`);
  return writeField(name, typeof value === 'string' ? writeText(value) : value);
}

function writeView(view: LinkView): string[] {
  return [
    writeField(RUN_FIELDS.screen, view.screen),
    writeField('at', view.at),
    writeField('time', view.time),
    writeField('selected', view.selected),
    writeField('from', view.from),
    writeField('until', view.until),
    writeField('tab', view.tab),
    writeField('cone', view.cone === false ? 'off' : view.cone),
    writeField('all', view.all),
    writeField('claim', view.claim),
    writeField('speed', view.speed === 1 ? undefined : view.speed),
    writeField('embed', view.embed),
    writeField('theme', view.theme),
    writeField('axis', view.axis),
    writeField('lanes', view.lanes),
    writeField('show', view.show ?? view.ask === false),
    writeField('find', view.find && encodeText(view.find)),
    writeField('order', view.order || undefined),
    writeField('ask', view.ask),
    writeField('present', view.present),
    writeField('challenge', view.challenge),
    writeField(STORY_FIELDS.stage, view.stage),
    writeField(STORY_FIELDS.shownVariant, view.shownVariant),
    writeField(STORY_FIELDS.shownSeed, view.shownSeed),
    writeField(STORY_FIELDS.shownOutcome, view.shownOutcome),
    ...writeOriginal(view.fixes),
    writeField(STORY_FIELDS.slide, view.slide),
    writeField(STORY_FIELDS.step, view.step),
    ...writeComparison(view.against),
  ];
}

function writeOriginal(fixes: LinkView['fixes']): string[] {
  if (!fixes) return [];
  const { variant, seed, interventions = [] } = fixes;
  const packed = interventions.length > 0 && packInterventions(interventions);
  return [
    writeField(STORY_FIELDS.fixesInterventions, packed),
    writeField(STORY_FIELDS.fixesVariant, variant),
    writeField(STORY_FIELDS.fixesSeed, seed),
  ];
}

/**
 * Writes the fields of the compared run. An empty intervention list is written too, because it may
 * be the only difference from the main run.
 */
function writeComparison(against: LinkView['against']): string[] {
  if (!against) return [];
  const { variant, seed, interventions, apart, from, until, under } = against;
  const packed =
    interventions && (interventions.length > 0 ? packInterventions(interventions) : '');
  return [
    packed === undefined ? '' : `with-x=${packed}`,
    writeField('with-variant', variant),
    writeField('with-seed', seed),
    writeField('apart', apart),
    writeField('with-from', from),
    writeField('with-until', until),
    writeField('under', under),
  ];
}

/** Like `encodeURIComponent`, but also encodes characters that email programs cut from a link. */
function encodeText(text: string): string {
  return encodeURIComponent(text.replace(/\p{Cs}/gu, '\ufffd')).replace(
    /[!'()*~.]|[-_]$/g,
    (character) => `%${character.charCodeAt(0).toString(16).toUpperCase()}`,
  );
}
