/** Legend: a swatch and a label for each kind of visible mark. */
import type { LegendItem } from './legend.ts';
import { toCssProperty } from '../canvas/palette.ts';
import type { SwatchPath } from './plot/legend-entry.ts';
import styles from './timeline.module.css';

export interface LegendProps {
  readonly items: readonly LegendItem[];
  /** Called to go to the next mark of this kind. */
  readonly onNext: (item: LegendItem) => void;
}

export function Legend({ items, onNext }: LegendProps) {
  return (
    <ul className={styles.legend} aria-label="Legend">
      {items.map((item) => (
        <li key={item.kind}>
          {item.findEvents ? (
            <button
              type="button"
              className={styles.another}
              aria-label={`${item.label}: go to next`}
              title="Go to next"
              onClick={() => onNext(item)}
            >
              <Entry {...item} />
            </button>
          ) : (
            <Entry {...item} />
          )}
        </li>
      ))}
    </ul>
  );
}

/** A swatch and its label. */
export function Entry({ swatch, label, tone }: LegendItem) {
  return (
    <>
      <svg className={styles.swatch} data-tone={tone} viewBox="0 0 26 14" aria-hidden>
        {swatch.map((one) => (
          <path key={one.path} d={one.path} style={getSwatchStyle(one)} />
        ))}
      </svg>
      {label}
    </>
  );
}

/** Returns a swatch path's style in the theme's colours. */
function getSwatchStyle({ color, fill, width, dash }: SwatchPath) {
  return {
    stroke: color && `var(${toCssProperty(color)})`,
    fill: fill && `var(${toCssProperty(fill)})`,
    strokeWidth: width,
    strokeDasharray: dash,
  };
}
