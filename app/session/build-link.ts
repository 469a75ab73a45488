/** Link generation. A link restores exactly what is on the screen. */
import { writeExploreFields, writeLink } from '../../sim-core/spec/link.ts';
import type { Link, LinkView, ParsedLink } from '../../sim-core/spec/link.ts';
import { isLiveId } from '../../sim-core/lesson/live.ts';
import { pickEnd } from '../../sim-core/spec/spec.ts';
import { CURRENT_STAMP } from '../../sim-core/spec/stamp.ts';
import type { Trace } from '../../sim-core/trace/trace.ts';
import { isSameData } from '../ui/page/merge.ts';
import { currentEvent, START, type Player } from './player.ts';
import { getActiveTab } from './tabs.ts';
import { current } from './current.ts';
import type { OpenRun } from '../model/run/open-run.ts';
import type { QuestionState } from '../model/run/question-state.ts';
import { isOutcomeSecret, LAB_STAGE, writeStage } from '../model/run/stage.ts';
import { toExploreHash } from './routes.ts';
import { presenting, writeSlide } from './presenting.ts';
import { IS_WATCHING } from './watching.ts';
import { theme } from '../ui/controls/theme.ts';
import { isDefaultArrangement, writeArrangement } from '../model/run/arrangement.ts';

/** In a lesson, the link names the question's run and the stage, whichever run is on the screen. */
export function buildLink(run: OpenRun, state: Player, embed = false): Link {
  const { asking, forStudents } = current.getState();
  const { spec, fingerprint, trace } = asking?.whole ?? run;
  const { selected, cone, all, claim, speed, axis, lanes, show, find, order } = state;
  const display = displayFields(embed);
  const base = { spec, fingerprint, ...CURRENT_STAMP };
  if (asking) return { ...base, view: { ...display, ...writeStage(asking, state.step) } };
  return {
    ...base,
    view: {
      // A live cluster's link would otherwise open the live screen.
      ...(isLiveId(spec.scenario) && { screen: 'lab' }),
      ...(forStudents && { stage: LAB_STAGE }),
      ...positionFields(state, trace),
      ...(selected === null ? {} : { selected }),
      ...tabField(state, trace),
      ...(cone ? {} : { cone }),
      ...(all ? { all } : {}),
      ...(claim === null ? {} : { claim }),
      ...(speed === 1 ? {} : { speed }),
      ...(axis === START.axis && !run.isLive ? {} : { axis }),
      ...(lanes === null || isDefaultArrangement(lanes, trace)
        ? {}
        : { lanes: writeArrangement(lanes) }),
      ...(show === START.show ? {} : { show }),
      ...(find === '' ? {} : { find }),
      ...(claim === null || order === 0 ? {} : { order }),
      ...display,
      ...writeSlide(presenting.getState(), spec),
      ...challengeField(),
      ...comparisonFields(state),
    },
  };
}

function displayFields(embed: boolean): LinkView {
  return {
    ...(embed ? { embed, ...themeField() } : {}),
    ...(presenting.getState().on ? { present: true } : {}),
  };
}

function challengeField(): Pick<LinkView, 'challenge'> {
  const { challenge } = current.getState();
  return challenge === null ? {} : { challenge };
}

/** Omits the tab if it is the run's default. */
function tabField(state: Player, trace: Trace): Pick<LinkView, 'tab'> {
  const tab = getActiveTab(state, trace);
  return tab === getActiveTab({ ...state, tab: null }, trace) ? {} : { tab };
}

/** Keeps a theme that the embedding page has set. */
function themeField(): Pick<LinkView, 'theme'> {
  const { fixed } = theme.getState();
  return fixed === null ? {} : { theme: fixed };
}

/** Returns the URL fragment, including the `#`. */
export function buildHash(run: OpenRun, state: Player, embed = false): string {
  const link = buildLink(run, state, embed);
  const { asking } = current.getState();
  return writeLink(asking && isOutcomeSecret(asking) ? withoutAnswer(link, asking.whole) : link);
}

/** Returns the fragment that opens “How it works”, and then this question. */
export function buildIntroductionHash({ whole }: QuestionState, embed: boolean): string {
  const view = { ...displayFields(embed), stage: 'intro', step: 1 };
  return writeLink(withoutAnswer({ spec: whole.spec, view }, whole));
}

/**
 * Returns the fragment for the address bar. If an outdated link opened the run, the fragment
 * preserves that link, so that reload and Back show its notices again.
 */
export function buildAddressBarHash(shown: OpenRun, state: Player, embed: boolean): string {
  const { asking } = current.getState();
  const run = asking?.whole ?? shown;
  const outdated = findOutdatedLink(run);
  if (!asking && !outdated) return buildHash(run, state, embed);
  const { view } = buildLink(run, state, embed);
  const link = { ...(outdated ?? { spec: run.spec }), view };
  return writeLink(asking ? { ...link, ...withoutAnswer(link, run) } : link);
}

/** Returns the fragment for Explore, with the claim and the fields of its sections. */
export function buildExploreHash(run: OpenRun, { claim }: Player): string {
  const { spec, fingerprint } = run;
  const link = findOutdatedLink(run) ?? { spec, fingerprint, ...CURRENT_STAMP };
  const hash = toExploreHash(writeLink({ ...link, view: claim === null ? {} : { claim } }));
  return hash + writeExploreFields(current.getState().exploreFields);
}

/** The outdated link that opened this run, with its own fingerprint and all of its edits. */
function findOutdatedLink({ spec }: OpenRun): Link | null {
  const { outdated } = current.getState();
  if (!outdated || !isSameData(outdated.spec, spec)) return null;
  const { link } = outdated;
  // A question may have set parameters that the link does not name.
  return { ...link, spec: { ...spec, interventions: link.spec.interventions } };
}

/** Omits the default variant and seed, because a variant's name may reveal the outcome. */
function withoutAnswer({ spec, view }: Link, { lesson }: OpenRun): ParsedLink {
  const { scenario, code, parameters, interventions, variant, seed } = spec;
  const isDefaultRun = variant === lesson.variants[0]?.id && seed === lesson.seed;
  const named = { ...(code !== undefined && { code }), ...(!isDefaultRun && { variant, seed }) };
  return { spec: { scenario, parameters, interventions, ...named, ...pickEnd(spec) }, view };
}

/** Returns the full URL for sharing. */
export function toFullUrl(hash: string): string {
  return `${location.origin}${location.pathname}${IS_WATCHING ? '' : location.search}${hash}`;
}

/** Returns the compared run and the comparison's view state. */
function comparisonFields({ apart, viewThere, under }: Player): Pick<LinkView, 'against'> {
  const { comparedSpec } = current.getState();
  if (!comparedSpec) return {};
  return {
    against: {
      ...comparedSpec,
      ...(apart ? { apart } : {}),
      ...(apart && viewThere ? wholeMicros(viewThere) : {}),
      ...(under ? { under } : {}),
    },
  };
}

/** A step determines its own playhead and window. */
function positionFields(state: Player, trace: Trace): LinkView {
  const { step, view } = state;
  if (step !== null) return { step };
  return { ...playheadFields(state, trace), ...(view && wholeMicros(view)) };
}

/** Identifies the playhead by its event, or by its time if it is between events. */
function playheadFields(state: Player, trace: Trace): Pick<LinkView, 'at' | 'time'> {
  const at = currentEvent(state, trace);
  const time = Math.floor(state.at);
  return at >= 0 && trace.at(at) === time ? { at } : { time };
}

/** Rounds to whole microseconds. The margin before time 0 is dropped to avoid a minus sign. */
function wholeMicros({ from, until }: NonNullable<Player['view']>) {
  return { from: Math.max(0, Math.round(from)), until: Math.round(until) };
}
