/**
 * Election terms are identified by colour, so every user must be able to distinguish any two. The
 * tests simulate the three common colour vision deficiencies (Machado, Oliveira and Fernandes, "A
 * Physiologically-based Model for Simulation of Color Vision Deficiency", 2009, at full severity)
 * and measure distances in CIELAB.
 */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';

const css = readFileSync(new URL('../../ui/style/tokens.css', import.meta.url), 'utf8');
const THEMES = [
  ['light', css.slice(css.indexOf(':root {'))],
  ['dark', css.slice(css.indexOf(":root[data-theme='dark']"))],
] as const;

const VISION_MATRICES = {
  ordinary: [1, 0, 0, 0, 1, 0, 0, 0, 1],
  protan: [
    0.152286, 1.052583, -0.204868, 0.114503, 0.786281, 0.099216, -0.003882, -0.048116, 1.051998,
  ],
  deutan: [
    0.367322, 0.860646, -0.227968, 0.280085, 0.672501, 0.047413, -0.01182, 0.04294, 0.968881,
  ],
  tritan: [
    1.255528, -0.076749, -0.178779, -0.078411, 0.930809, 0.147602, 0.004733, 0.691367, 0.3039,
  ],
} as const;

/** A CIELAB distance that is easy to see. About 2 is the just-noticeable difference. */
const MIN_DISTANCE = 6;

describe.each(THEMES)('term colours of the %s theme', (_name, text) => {
  const terms = [0, 1, 2, 3, 4, 5].map((term) => colour(text, `term-${term}-soft`));

  it.each(Object.entries(VISION_MATRICES))('are distinguishable with %s vision', (_eye, matrix) => {
    const seen = terms.map((term) => lab(simulateVision(matrix, term)));
    seen.forEach((one, i) => {
      for (const other of seen.slice(i + 1))
        expect(labDistance(one, other)).toBeGreaterThan(MIN_DISTANCE);
    });
  });

  it.each([0, 1, 2, 3, 4, 5])('keep text readable on the boxes of term %i', (term) => {
    const edge = `term-${term}`;
    const tint = `term-${term}-soft`;
    for (const pair of [
      ['ink', tint],
      [edge, tint],
      ['paper', edge],
    ]) {
      const both = pair.map((token) => luminance(colour(text, token)) + 0.05);
      expect(Math.max(...both) / Math.min(...both)).toBeGreaterThanOrEqual(4.5);
    }
  });
});

type Triple = readonly [number, number, number];

function colour(text: string, token: string): Triple {
  const [, hex = ''] = new RegExp(`--${token}: #([0-9a-f]{6})`).exec(text) ?? [];
  return mapChannels((i) => parseInt(hex.slice(2 * i, 2 * i + 2), 16) / 255);
}

/** Converts a colour to linear RGB and applies a vision matrix. */
function simulateVision(matrix: readonly number[], colour: Triple): Triple {
  const [r, g, b] = colour.map(linear);
  return mapChannels((row) => {
    const [x = 0, y = 0, z = 0] = matrix.slice(3 * row, 3 * row + 3);
    return Math.max(0, Math.min(1, x * (r ?? 0) + y * (g ?? 0) + z * (b ?? 0)));
  });
}

function luminance(colour: Triple): number {
  const [r, g, b] = colour.map(linear);
  return 0.2126 * (r ?? 0) + 0.7152 * (g ?? 0) + 0.0722 * (b ?? 0);
}

function linear(part: number): number {
  return part <= 0.04045 ? part / 12.92 : ((part + 0.055) / 1.055) ** 2.4;
}

function lab([r, g, b]: Triple): Triple {
  const x = root((0.4124 * r + 0.3576 * g + 0.1805 * b) / 0.9505);
  const y = root(0.2126 * r + 0.7152 * g + 0.0722 * b);
  const z = root((0.0193 * r + 0.1192 * g + 0.9505 * b) / 1.089);
  return [116 * y - 16, 500 * (x - y), 200 * (y - z)];
}

function root(value: number): number {
  return value > 0.008856 ? Math.cbrt(value) : 7.787 * value + 16 / 116;
}

function labDistance(a: Triple, b: Triple): number {
  return Math.hypot(a[0] - b[0], a[1] - b[1], a[2] - b[2]);
}

function mapChannels(of: (i: number) => number): Triple {
  return [of(0), of(1), of(2)];
}
