/** The name inside a node. */
import { FONT_SIZE, textWidth } from '../../../model/canvas/label-placer.ts';
import { MIN_RADIUS, type Body } from './seats.ts';

export interface FittedName {
  readonly text: string;
  readonly size: number;
}

/** A name that does not fit keeps its first letter and its number: `participant2` becomes `p2`. */
export function fitName(name: string, { radius, stretch }: Body): FittedName {
  const least = radius < MIN_RADIUS ? radius : FONT_SIZE;
  const most = Math.max(FONT_SIZE, Math.min(radius, 8 + 0.48 * radius));
  const width = 2 * (radius + stretch) - Math.max(0.3 * radius, 2 * radius - 54);
  const fit = (text: string): FittedName => {
    return { text, size: Math.min(most, 1.5 * radius, width / textWidth(text, 'value', 1)) };
  };
  if (name.length <= 3 || fit(name).size >= least) return fit(name);
  if (textWidth(name, 'value', least) <= 2 * (radius + stretch) - 8)
    return { text: name, size: least };
  return fit(`${Array.from(name)[0]}${/\d{1,2}$/.exec(name)?.[0] ?? ''}`);
}
