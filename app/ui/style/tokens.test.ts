/**
 * Colour tests. They check contrast (WCAG 2.2, 1.4.3), and that colours with different meanings are
 * distinguishable, also with a colour vision deficiency.
 */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';

const css = readFileSync(new URL('./tokens.css', import.meta.url), 'utf8');
const light = parseTokens(css.slice(css.indexOf(':root {')));
const dark = parseTokens(css.slice(css.indexOf(":root[data-theme='dark']")));

const TEXTS = ['ink', 'soft', 'faint', 'accent', 'ok', 'unknown', 'fail', 'bad', 'past', 'future'];
const MARKS = ['message', 'reply', 'wall'];

const TERMS = [0, 1, 2, 3, 4, 5].map((term) => `term-${term}`);

/** Sets of colours that appear together with different meanings. Shapes and dashes also differ. */
const DISTINCT_SETS: readonly (readonly string[])[] = [
  ['ok', 'unknown', 'fail', 'bad'],
  ['message', 'reply', 'bad'],
  ['past', 'future', 'ink'],
  ['past-soft', 'future-soft', 'paper'],
  TERMS,
  TERMS.map((term) => `${term}-soft`),
];

/** Minimum distance in Oklab, where black to white is 1. Backgrounds are large and need less. */
const MIN_DISTANCE = 0.05;
const MIN_BACKGROUND_DISTANCE = 0.03;

/**
 * Machado, Oliveira and Fernandes, "A Physiologically-based Model for Simulation of Color Vision
 * Deficiency" (2009), at full severity, for linear light.
 */
const VISION_TYPES = {
  'all cones': [
    [1, 0, 0],
    [0, 1, 0],
    [0, 0, 1],
  ],
  protanopia: [
    [0.152286, 1.052583, -0.204868],
    [0.114503, 0.786281, 0.099216],
    [-0.003882, -0.048116, 1.051998],
  ],
  deuteranopia: [
    [0.367322, 0.860646, -0.227968],
    [0.280085, 0.672501, 0.047413],
    [-0.01182, 0.04294, 0.968881],
  ],
  tritanopia: [
    [1.255528, -0.076749, -0.178779],
    [-0.078411, 0.930809, 0.147602],
    [0.004733, 0.691367, 0.3039],
  ],
} as const;

/** Ottosson, "A perceptual color space for image processing" (2020). */
const TO_CONES = [
  [0.4122214708, 0.5363325363, 0.0514459929],
  [0.2119034982, 0.6806995451, 0.1073969566],
  [0.0883024619, 0.2817188376, 0.6299787005],
] as const;
const TO_OKLAB = [
  [0.2104542553, 0.793617785, -0.0040720468],
  [1.9779984951, -2.428592205, 0.4505937099],
  [0.0259040371, 0.7827717662, -0.808675766],
] as const;

describe.each([
  ['light', light],
  ['dark', dark],
])('the %s theme', (_name, tokens) => {
  it.each([...TEXTS, ...MARKS])('keeps %s readable on paper, panel and lane', (text) => {
    for (const background of ['paper', 'panel', 'lane']) {
      expect(contrast(tokens, text, background)).toBeGreaterThanOrEqual(4.5);
    }
  });

  it.each(['accent', 'ok', 'unknown', 'fail', 'bad', 'past', 'future'])(
    'keeps %s and plain text readable on its soft colour',
    (name) => {
      expect(contrast(tokens, name, `${name}-soft`)).toBeGreaterThanOrEqual(4.5);
      expect(contrast(tokens, 'ink', `${name}-soft`)).toBeGreaterThanOrEqual(4.5);
      expect(contrast(tokens, 'soft', `${name}-soft`)).toBeGreaterThanOrEqual(4.5);
    },
  );

  it('keeps field borders visible', () => {
    expect(contrast(tokens, 'edge', 'panel')).toBeGreaterThanOrEqual(3);
    expect(contrast(tokens, 'on-accent', 'accent')).toBeGreaterThanOrEqual(4.5);
    expect(contrast(tokens, 'ink', 'changed')).toBeGreaterThanOrEqual(4.5);
    expect(contrast(tokens, 'ink', 'chosen')).toBeGreaterThanOrEqual(4.5);
  });

  it.each(TERMS)('keeps %s and plain text readable on every term', (term) => {
    for (const background of TERMS.map((other) => `${other}-soft`)) {
      expect(contrast(tokens, term, background)).toBeGreaterThanOrEqual(4.5);
      expect(contrast(tokens, 'ink', background)).toBeGreaterThanOrEqual(4.5);
    }
  });

  describe.each(Object.keys(VISION_TYPES) as (keyof typeof VISION_TYPES)[])(
    'seen with %s',
    (vision) => {
      it.each(DISTINCT_SETS.map((set) => [set.join(', '), set] as const))(
        'distinguishes %s',
        (_, set) => {
          const min = set[0]?.endsWith('-soft') ? MIN_BACKGROUND_DISTANCE : MIN_DISTANCE;
          for (const [index, one] of set.entries()) {
            for (const other of set.slice(index + 1)) {
              const far = distance(
                simulateVision(tokens.get(one)!, vision),
                simulateVision(tokens.get(other)!, vision),
              );
              expect(far, `${one} and ${other}`).toBeGreaterThanOrEqual(min);
            }
          }
        },
      );
    },
  );
});

function parseTokens(text: string): ReadonlyMap<string, string> {
  const block = text.slice(0, text.indexOf('}'));
  return new Map(
    [...block.matchAll(/--([a-z0-9-]+): (#[0-9a-f]{6});/g)].map(([, n, v]) => [n!, v!]),
  );
}

function contrast(tokens: ReadonlyMap<string, string>, a: string, b: string): number {
  const [lower, higher] = [tokens.get(a)!, tokens.get(b)!].map(luminance).sort((x, y) => x - y);
  return (higher! + 0.05) / (lower! + 0.05);
}

function luminance(colour: string): number {
  const [r, g, b] = toLinearRgb(colour);
  return 0.2126 * r + 0.7152 * g + 0.0722 * b;
}

type Vector3 = readonly [number, number, number];

/** Simulates a colour vision deficiency, and returns the colour in Oklab. */
function simulateVision(colour: string, vision: keyof typeof VISION_TYPES): Vector3 {
  const light = multiply(VISION_TYPES[vision], toLinearRgb(colour)).map((part) =>
    Math.max(0, part),
  );
  const cones = multiply(TO_CONES, toVector3(light)).map(Math.cbrt);
  return multiply(TO_OKLAB, toVector3(cones));
}

function toVector3([x = 0, y = 0, z = 0]: readonly number[]): Vector3 {
  return [x, y, z];
}

function distance(a: Vector3, b: Vector3): number {
  return Math.hypot(a[0] - b[0], a[1] - b[1], a[2] - b[2]);
}

function multiply(matrix: readonly [Vector3, Vector3, Vector3], [x, y, z]: Vector3): Vector3 {
  const row = ([a, b, c]: Vector3): number => a * x + b * y + c * z;
  return [row(matrix[0]), row(matrix[1]), row(matrix[2])];
}

function toLinearRgb(colour: string): Vector3 {
  const part = (i: number): number => linear(parseInt(colour.slice(i, i + 2), 16) / 255);
  return [part(1), part(3), part(5)];
}

function linear(part: number): number {
  return part <= 0.03928 ? part / 12.92 : ((part + 0.055) / 1.055) ** 2.4;
}
