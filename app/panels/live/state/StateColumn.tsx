/** State column: each node's present state, at the height of its row. */
import { memo, useMemo, useRef, type CSSProperties } from 'react';
import type { OpenRecording } from '../../../model/run/open-run.ts';
import type { RowPlaces } from '../../../model/run/row-places.ts';
import { useSize } from '../../../ui/page/use-size.ts';
import { layOutState, TITLE_HEIGHT, type PlacedRow, type StateLayout } from './layout.ts';
import { FREE, type StateCell } from './sheet.ts';
import controls from '../../../ui/style/controls.module.css';
import terms from '../../../ui/style/terms.module.css';
import styles from './state.module.css';

export interface StateColumnProps {
  readonly run: OpenRecording;
  readonly places: RowPlaces;
  /** True if no timeline beside the column names the rows. */
  readonly hasNames: boolean;
  readonly layOut?: typeof layOutState;
}

export function StateColumn({ run, places, hasNames, layOut = layOutState }: StateColumnProps) {
  const frame = useRef<HTMLDivElement>(null);
  const size = useSize(frame);
  const layout = useMemo(
    () => size && layOut(run, places, { ...size, hasNames }),
    [run, places, size, hasNames, layOut],
  );
  return (
    <div ref={frame} className={styles['column']}>
      {layout && <StillSheet {...layout} />}
    </div>
  );
}

/** Most views bring only heartbeats, which change no state. */
const StillSheet = memo(Sheet, (a, b) => JSON.stringify(a) === JSON.stringify(b));

/** The heights of a log's cell with two lines, in CSS pixels. */
const MAX_CELL = 46;
const MIN_CELL = 41;
/** The height of a line of text. */
const TEXT = 18;

function Sheet(layout: StateLayout) {
  const { shape, title, heads, rows, dividers, pitch, columns, nameWidth } = layout;
  const headsTop = (rows[0]?.y ?? 0) - Math.min(MAX_CELL, pitch) / 2 - TEXT;
  const isClear = dividers.every((divider) => Math.abs(divider - headsTop - TEXT / 2) > TEXT - 4);
  // React's type has no custom properties.
  const sizes = { '--columns': columns, '--name': `${nameWidth}px` } as CSSProperties;
  const places = shape === 'logs' && nameWidth > 0 ? columns : 0;
  return (
    <section
      aria-label={shape === 'logs' ? 'Logs' : 'Stored state'}
      data-shape={shape}
      data-narrow={layout.isNarrow}
      style={sizes}
    >
      <p className={styles['title']}>{title}</p>
      {heads && isClear && headsTop >= TITLE_HEIGHT && (
        <div className={styles['heads']} style={{ top: headsTop }} aria-hidden>
          {heads.map((head) => (
            <span key={head}>{head}</span>
          ))}
        </div>
      )}
      {dividers.map((top, index) => (
        <div key={index} className={styles['divider']} style={{ top }} />
      ))}
      <ul>
        {rows.map((row, index) => (
          <Row
            key={row.lane}
            row={row}
            height={findHeight(layout, row, rows[index + 1])}
            places={places}
            hasName={nameWidth > 0}
          />
        ))}
      </ul>
    </section>
  );
}

/** A log's note hangs in the gap below its cells if it can, so that the cells do not move. */
function findHeight(layout: StateLayout, row: PlacedRow, next?: PlacedRow): number {
  const { shape, pitch, dividers, height } = layout;
  const reach = MAX_CELL / 2 + TEXT + 2;
  const isClear =
    (!next || next.y - MAX_CELL / 2 >= row.y + reach) &&
    dividers.every((divider) => divider < row.y || divider > row.y + reach + 4);
  const hasRoom = pitch > MAX_CELL && isClear && row.y + reach <= height;
  return shape === 'logs' && hasRoom ? 2 * reach : pitch;
}

interface RowProps {
  readonly row: PlacedRow;
  readonly height: number;
  /** Free places fill the row up to this number. */
  readonly places: number;
  readonly hasName: boolean;
}

/** A low row has its texts beside its cells, and omits a text that does not fit. */
function Row({ row, height, places, hasName }: RowProps) {
  const { name, isDown, y, heading, cells, note, isAlarming } = row;
  const room = height - (heading ? TEXT : 0) - (note ? TEXT : 0) - 2;
  const isLow = room < TEXT + 2;
  const free = Array.from(
    { length: height < MIN_CELL || isLow ? 0 : places - cells.length },
    () => FREE,
  );
  return (
    <li
      className={styles['row']}
      style={{ top: y, height }}
      data-wraps={room > (cells.length > 0 ? MAX_CELL : 0) + 2 * TEXT || undefined}
      data-low={isLow || undefined}
    >
      <b className={hasName ? styles['name'] : controls['hidden']} data-bad={isDown || undefined}>
        {name}
        <span className={controls['hidden']}>{isDown ? ', down: ' : ': '}</span>
      </b>
      {heading && <p className={styles['heading']}>{heading} </p>}
      <div className={styles['cells']}>
        {[...cells, ...free].map((cell, index) => (
          <Cell key={index} cell={cell} isBrief={room < MIN_CELL} />
        ))}
      </div>
      {note && (
        <p className={styles['note']} title={note} data-bad={isAlarming || undefined}>
          {note}
        </p>
      )}
    </li>
  );
}

function Cell({ cell, isBrief }: { readonly cell: StateCell; readonly isBrief: boolean }) {
  const { text, detail, brief = text, description = text, color, isDashed } = cell;
  if (text === '') return <span className={styles['cell']} data-color="free" />;
  return (
    <span
      className={`${styles['cell']} ${terms['term']}`}
      role="img"
      aria-label={description}
      title={description}
      data-term={typeof color === 'number' ? color % 6 : undefined}
      data-color={color}
      data-dashed={isDashed || undefined}
    >
      <b>{isBrief ? brief : text}</b> {detail && !isBrief && <small>{detail}</small>}
    </span>
  );
}
