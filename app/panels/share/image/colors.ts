/**
 * Export palette. Reads a theme's colours from the style sheets, even if the theme is not active.
 */
import type { ColourTheme } from '../../../ui/controls/theme.ts';
import { palette, toCssProperty, type Palette } from '../../../model/canvas/palette.ts';

export function readPalette(theme: ColourTheme): Palette {
  const tokens = new Map<string, string>();
  // The dark theme overrides only the tokens that differ.
  for (const { selectorText, style } of rootRules()) {
    if (selectorText !== ':root' && !(theme === 'dark' && DARK.test(selectorText))) continue;
    for (const name of style)
      if (name.startsWith('--')) tokens.set(name, style.getPropertyValue(name));
  }
  const entries = Object.entries(palette()).map(([name, now]) => {
    return [name, tokens.get(toCssProperty(name))?.trim() ?? now];
  });
  // The keys come from a palette, so the cast is safe.
  return Object.fromEntries(entries) as Palette;
}

/** Returns the light theme's colours on white. */
export function readPaperPalette(): Palette {
  return { ...readPalette('light'), paper: '#ffffff' };
}

const DARK = /^:root\[data-theme=["']?dark["']?\]$/;

function rootRules(): readonly CSSStyleRule[] {
  return [...document.styleSheets]
    .flatMap(readRules)
    .filter((rule) => rule instanceof CSSStyleRule);
}

/** Reading a cross-origin style sheet, such as an extension's, throws. Such sheets are skipped. */
function readRules(sheet: CSSStyleSheet): readonly CSSRule[] {
  try {
    return [...sheet.cssRules];
  } catch {
    return [];
  }
}
