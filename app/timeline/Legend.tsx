/**
 * Legend: a swatch and a label for each kind of visible mark. A strip shows the marks that have no
 * label of their own, and a button lists all. An item there goes to the next mark of its kind.
 */
import { ChevronIcon } from '../ui/controls/icons.tsx';
import { PopupButton } from '../ui/controls/OverlayButton.tsx';
import type { LegendItem } from './legend.ts';
import { toCssProperty } from '../model/canvas/palette.ts';
import type { SwatchPath } from './plot/legend-entry.ts';
import styles from './caption.module.css';

export interface LegendProps {
  readonly items: readonly LegendItem[];
  /** Called to go to the next mark of this kind. */
  readonly onNext: (item: LegendItem) => void;
}

const LEGEND_LABEL = (
  <>
    Legend
    <ChevronIcon down={false} />
  </>
);

export function Legend(props: LegendProps) {
  return (
    <>
      <ul className={styles.row} aria-label="Legend">
        {props.items
          .filter(({ isInStrip }) => isInStrip)
          .map((item) => (
            <li key={item.kind} className={styles.item}>
              <Entry {...item} />
            </li>
          ))}
      </ul>
      <PopupButton
        button={{ className: styles.more, title: 'Show the full legend', children: LEGEND_LABEL }}
        className={styles.full}
        aria-label="Full legend"
        side="top"
        align="end"
      >
        <ul className={styles.columns}>
          <Items {...props} />
        </ul>
      </PopupButton>
    </>
  );
}

function Items({ items, onNext }: LegendProps) {
  return items.map((item) => (
    <li key={item.kind}>
      {item.findEvents ? (
        <button
          type="button"
          className={styles.item}
          aria-label={`${item.label}: go to next`}
          title="Go to next"
          onClick={() => onNext(item)}
        >
          <Entry {...item} />
        </button>
      ) : (
        <span className={styles.item}>
          <Entry {...item} />
        </span>
      )}
    </li>
  ));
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
