/**
 * Lane headers at the left of the diagram. Each shows the node's name, opens a menu and serves as a
 * drag handle. The menu arranges the lane, and has the node's actions if the run can be edited.
 */
import { lazy, Suspense, use, useEffect, useRef, useState, type KeyboardEvent } from 'react';
import type { CSSProperties, MouseEvent } from 'react';
import { load } from '../ui/page/loads.ts';
import { PendingMenu } from '../ui/controls/PendingMenu.tsx';
import { OverlayBoundary } from '../ui/failures/Section.tsx';
import type { Trace } from '../../sim-core/trace/trace.ts';
import type { Arrangement } from '../model/run/arrangement.ts';
import { HasActions, type MenuPlace } from './actions.ts';
import type { TimelineProps } from './props.ts';
import { listGroupEdits, moveLane } from './arranging/arranging.ts';
import type { Scene } from './scene.ts';
import type { Row } from './plot/row-layout.ts';
import { findTerms } from '../model/text/terms.ts';
import { fitLaneNames } from './plot/gutter.ts';
import { getRowTitle } from './plot/lane-names.ts';
import { getLaneSubtitle } from './plot/lane-subtitle.ts';
import { useLaneDrag, type LaneDrag } from './use-lane-drag.ts';
import styles from './lane-heads.module.css';

export interface LaneHeadsProps extends Pick<TimelineProps, 'onTools' | 'onNode'> {
  readonly scene: Scene;
  readonly trace: Trace;
  /** Microseconds. */
  readonly playhead: number;
  readonly isFixed?: boolean;
  readonly arrangement: Arrangement;
  readonly onArrange: (arrangement: Arrangement) => void;
  /** Scrolls a row into view. */
  readonly onReveal: (row: Row) => void;
}

export function LaneHeads(props: LaneHeadsProps) {
  const { scene, trace, arrangement, onArrange } = props;
  const { area, half, rows, overflow } = scene.plot;
  const drag = useLaneDrag(rows, arrangement, onArrange);
  const list = useRestoreFocus();
  return (
    <>
      <ol
        ref={list}
        className={styles['heads']}
        style={{
          width: area.left - Math.min(half, 8),
          ...(overflow > 0 && { height: area.bottom }),
        }}
        data-scrolls={overflow > 0 || undefined}
        aria-label="Nodes"
        inert={props.isFixed}
      >
        {rows.map((row) => (
          <li
            key={`${row.lane} ${row.strand ?? ''}`}
            className={styles['row']}
            data-folded={row.folded || undefined}
            data-apart={(row.first && row.strand !== null) || undefined}
            style={getRowStyle(row, rows)}
            onFocus={() => props.onReveal(row)}
          >
            {row.members.length > 1 ? (
              <GroupHead {...props} row={row} />
            ) : (
              row.first && <Head {...props} row={row} drag={drag} />
            )}
            {hasRoomBelow(row, scene.plot) && (
              <Subtitle row={row} text={getLaneSubtitle(trace, rows, row)} />
            )}
          </li>
        ))}
        {drag.line !== null && (
          <li className={styles['drop']} style={{ top: drag.line }} aria-hidden="true" />
        )}
      </ol>
      <MoreLanes {...props} />
    </>
  );
}

/** `--pitch` limits the header's touch target, which must not cover its neighbour. */
function getRowStyle({ y }: Row, rows: readonly Row[]): CSSProperties {
  const gaps = rows.map((other) => Math.abs(other.y - y)).filter((gap) => gap > 0);
  // React's types have no custom properties.
  return { top: y, '--pitch': `${Math.min(44, ...gaps)}px` } as CSSProperties;
}

/** The packed lanes of a comparison may leave no room for a name's second line. */
function hasRoomBelow({ row, y, strand }: Row, plot: Scene['plot']): boolean {
  const { rows, height, isPaired } = plot;
  const next = rows[row + 1];
  return !isPaired || strand !== null || (next ? next.y - y >= 28 : height - y >= 24);
}

/** Says how many lanes are scrolled out below, because a scroll bar may be invisible. */
function MoreLanes({ scene: { plot }, onReveal }: LaneHeadsProps) {
  const { rows, area } = plot;
  const below = rows.filter(({ y }) => y > area.bottom);
  const next = below.findLast(({ y }) => y < 2 * area.bottom - 80) ?? below[0];
  if (!next) return null;
  return (
    <button
      type="button"
      className={styles['more']}
      style={{ top: area.bottom }}
      title="Scroll to the lanes below"
      onClick={() => onReveal(next)}
    >
      {`↓ ${below.length} more`}
    </button>
  );
}

/** The header of a folded group. It unfolds the group. */
function GroupHead({ row, trace, arrangement, onArrange }: Omit<HeadProps, 'drag'>) {
  const unfold = ({ currentTarget: { parentElement } }: MouseEvent): void => {
    const edit = listGroupEdits(arrangement, trace).find(({ group }) => group === row.group);
    if (edit) onArrange(edit.next);
    // React renders a click's changes first. The first lane's header then replaces this button.
    queueMicrotask(() => parentElement?.querySelector('button')?.focus());
  };
  const title = getRowTitle(row);
  return (
    <button
      type="button"
      className={styles['head']}
      data-lane={row.lane}
      data-members={row.members.join(' ')}
      aria-expanded={false}
      title={`Unfold ${title}`}
      onClick={unfold}
    >
      <span className={styles['name']}>{title}</span>
    </button>
  );
}

function Subtitle({ row, text }: { readonly row: Row; readonly text: string }) {
  if (text === '') return null;
  return <span className={styles[row.strand === null ? 'group' : 'strand']}>{text}</span>;
}

interface HeadProps extends LaneHeadsProps {
  readonly row: Row;
  readonly drag: LaneDrag;
}

function Head({ row, drag, ...props }: HeadProps) {
  const { lane, name, pinned } = row;
  const [open, setOpen] = useState(false);
  const [[, definition] = []] = findTerms(name, props.trace.data.guide?.terms);
  const short = fitLaneNames(props.trace, props.scene.plot.width)[lane] ?? name;
  const hasActions = use(HasActions);
  const onClick = ({ currentTarget }: MouseEvent): void => {
    if (drag.wasMoved()) return;
    props.onNode?.(lane);
    if (!hasActions) return setOpen(!open);
    const { right, top } = currentTarget.getBoundingClientRect();
    const place: MenuPlace = { x: right, y: top, opener: 'name' };
    props.onTools({ on: 'lane', lane, at: Math.floor(props.playhead) }, place);
  };
  return (
    <>
      <button
        type="button"
        className={styles['head']}
        data-lane={lane}
        aria-haspopup="menu"
        aria-expanded={hasActions ? undefined : open}
        aria-label={short === name ? undefined : name}
        aria-description={definition}
        title={definition ? undefined : `${name}: ${LANE_KEYS}`}
        onKeyDown={(event) => moveByKey(event, lane, props)}
        onPointerDown={(event) => drag.begin(event, row)}
        onClick={onClick}
      >
        <LaneName name={short} />
        {pinned && <span className={styles['pinned']} aria-label="pinned" role="img" />}
      </button>
      {definition && (
        <span className={styles['about']}>
          {definition} <small>{LANE_KEYS}</small>
        </span>
      )}
      {open && (
        <OverlayBoundary>
          <Suspense fallback={<PendingMenu onCancel={() => setOpen(false)} />}>
            <LaneMenu lane={lane} onClose={() => setOpen(false)} {...props} />
          </Suspense>
        </OverlayBoundary>
      )}
    </>
  );
}

const LANE_KEYS = 'Click for options, drag to reorder (Alt ↑ ↓)';

const LaneMenu = lazy(load(() => import('./LaneMenu.tsx')));

const KEY_DIRECTIONS: Readonly<Record<string, -1 | 1>> = { ArrowUp: -1, ArrowDown: 1 };

function moveByKey(event: KeyboardEvent, lane: number, props: LaneHeadsProps): void {
  const by = event.altKey ? KEY_DIRECTIONS[event.key] : undefined;
  if (by === undefined) return;
  event.preventDefault();
  event.stopPropagation();
  const next = moveLane(props.arrangement, lane, by);
  if (next) props.onArrange(next);
}

/** Restores focus to a header. Reordering a lane moves its DOM element, which loses the focus. */
function useRestoreFocus() {
  const list = useRef<HTMLOListElement>(null);
  const focused = useRef<string | null>(null);
  useEffect(() => {
    const { current } = list;
    const lost = focused.current !== null && document.activeElement === document.body;
    if (lost) current?.querySelector<HTMLElement>(`[data-lane="${focused.current}"]`)?.focus();
    const { dataset } = (
      current?.contains(document.activeElement)
        ? document.activeElement
        : document.createElement('i')
    ) as HTMLElement;
    focused.current = dataset['lane'] ?? null;
  });
  return list;
}

/** Names such as `kube-system/etcd-0` differ at their end, so they are shortened at the start. */
function LaneName({ name }: { readonly name: string }) {
  if (!name.includes('/')) return <span className={styles['name']}>{name}</span>;
  return (
    <span className={styles['name']} dir="rtl">
      <bdi>{name}</bdi>
    </span>
  );
}
