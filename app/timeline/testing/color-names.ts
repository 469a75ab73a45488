/** A palette whose colours are their own names, for golden text files. */
import type { Palette } from '../../model/canvas/palette.ts';

export function colorNames(): Palette {
  return new Proxy({}, { get: (_, name) => String(name) }) as Palette;
}
