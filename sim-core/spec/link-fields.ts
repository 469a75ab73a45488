/**
 * The fields of a link: their names, their total length, and whether they ask the question. They
 * are separate from `link.ts`, so that the worker starts without `writeLink`.
 */
import { MAX_BUNDLE_LENGTH, PROTOCOL_ID } from './protocol-link.ts';
import type { ParsedLink } from './link.ts';

/** Like `STORY_FIELDS`, these names have a dot so that no parameter can have them. */
export const RUN_FIELDS = { ends: 'run.until', open: 'run.open', screen: 'run.screen' } as const;

/** The names have a dot, because a released link may have a parameter named `step` or `stage`. */
export const STORY_FIELDS = {
  stage: 'story.stage',
  step: 'story.step',
  shownVariant: 'story.variant',
  shownSeed: 'story.seed',
  shownOutcome: 'story.outcome',
  slide: 'story.slide',
  fixesVariant: 'story.fixes',
  fixesSeed: 'story.fixes-seed',
  fixesInterventions: 'story.fixes-x',
} as const;

export const EXPLORE_SECTIONS = [
  'shortest',
  'races',
  'seeds',
  'coverage',
  'check',
  'liveness',
] as const;

export type ExploreSection = (typeof EXPLORE_SECTIONS)[number];

/**
 * True if the lesson asks its question before showing the outcome. That is the case if the link
 * sets `ask`, or names only the lesson. A more specific link shows its run directly. A link to a
 * stage needs the question too.
 */
export function startsWithQuestion({ spec, view, fingerprint, format }: ParsedLink): boolean {
  if (view.stage !== undefined) return true;
  if (view.ask !== undefined) return view.ask;
  const { variant, seed, parameters, interventions } = spec;
  const fields = [
    variant,
    seed,
    spec.ends,
    spec.open,
    fingerprint,
    format,
    ...Object.values(parameters),
  ];
  const isSpecific =
    spec.code !== undefined || fields.some((one) => one !== undefined) || interventions.length > 0;
  return !isSpecific && Object.keys(view).length === 0;
}

/**
 * Longer links are rejected. `writeLink` can exceed this length, and such links must not be shared.
 */
export const MAX_LINK_LENGTH = 8192;

/** A link that carries a protocol's source may be longer. */
export function getMaxLinkLength(link: string): number {
  return MAX_LINK_LENGTH + (link.includes(PROTOCOL_ID) ? MAX_BUNDLE_LENGTH : 0);
}

/** Query field names that cannot be used as parameter names. */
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
  STORY_FIELDS.stage,
  STORY_FIELDS.step,
  STORY_FIELDS.shownVariant,
  STORY_FIELDS.shownSeed,
  STORY_FIELDS.shownOutcome,
  STORY_FIELDS.slide,
  STORY_FIELDS.fixesVariant,
  STORY_FIELDS.fixesSeed,
  STORY_FIELDS.fixesInterventions,
  RUN_FIELDS.ends,
  RUN_FIELDS.open,
  RUN_FIELDS.screen,
] as const;

/** True if links use this name for something other than a parameter. */
export function isReserved(name: string): boolean {
  return (RESERVED as readonly string[]).includes(name);
}
