/** Changes of the sketch's link, which holds the text and the view. */
import { MAX_SEED } from '../../../sim-core/base/random/rng.ts';
import type { Level } from '../../../sim-core/sketches/notation/dice.ts';
import { generateSketch, ROUND } from '../../../sim-core/sketches/generate.ts';
import {
  stampReading,
  writeSketchLink,
  type SketchLink,
} from '../../../sim-core/sketches/notation/link.ts';
import type { SketchKind } from '../../../sim-core/sketches/notation/sketch.ts';
import { current } from '../../session/current.ts';
import { present } from '../../session/presenting.ts';
import { EXAMPLES } from './kinds.ts';
import { findLastTyped } from './typed-sketches.ts';

export interface FullLink extends SketchLink {
  readonly text: string;
}

/** Changes the link without adding a history entry. */
export function changeLink(link: SketchLink): void {
  current.setState({ query: writeSketchLink(link).replace(/^[^?]*\??/, '') });
}

/** Opens another sketch. Back returns to the present one. */
export function openLink(link: SketchLink): void {
  location.hash = writeSketchLink(link);
}

export function setPresenting(link: SketchLink, on: boolean): void {
  present(on);
  changeLink({ ...link, present: on, cell: undefined });
}

export function linkToText(typed: string): FullLink {
  return { text: typed, ...stampReading(typed) };
}

/** Gives a link without a text a generated sketch, the user's last typed one, or an example. */
export function completeLink(link: SketchLink): FullLink {
  const { text, kind = 'diagram', level, seed, ask } = link;
  if (text !== undefined) return { ...link, text };
  const isGenerated = ask === true || (level ?? seed) !== undefined;
  if (isGenerated) return { ...link, ...drawSketch(kind, level ?? 1, seed) };
  const typed = link.embed ? undefined : findLastTyped(link.kind);
  return { ...link, kind: undefined, ...linkToText(typed?.text ?? EXAMPLES[kind]) };
}

/** The link to the next sketch of an endless series. */
export function linkToAnother(link: SketchLink, kind: SketchKind, level: Level): FullLink {
  const { embed, theme, present: isPresented, seed } = link;
  const next = seed === undefined || seed === MAX_SEED ? undefined : seed + 1;
  return { embed, theme, present: isPresented, ask: true, ...drawSketch(kind, level, next) };
}

/** The number of rounds that a series can start at. Their seeds are short enough to read out. */
const FIRST_ROUNDS = 8000;

function drawSketch(kind: SketchKind, level: Level, given: number | undefined): FullLink {
  const seed = given ?? ROUND * Math.floor(Math.random() * FIRST_ROUNDS);
  return { kind, level, seed, text: generateSketch({ kind, level, seed }) };
}
