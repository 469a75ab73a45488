/**
 * Canvas with one dot per run. A single link follows the dot under the pointer or keyboard focus.
 */
import { useCallback, useId, useMemo, useRef, useState, useSyncExternalStore } from 'react';
import type { KeyboardEvent, MouseEvent } from 'react';
import { formatNumber } from '../../../../sim-core/base/text/format.ts';
import type { SeedSample } from '../../../../sim-core/reports/sample.ts';
import type { Brush } from '../../../model/canvas/brush.ts';
import { Layer } from '../../../model/canvas/Layer.tsx';
import { onPalette, palette } from '../../../model/canvas/palette.ts';
import { useSize } from '../../../ui/page/use-size.ts';
import page from '../explore.module.css';
import { formatPercent } from '../percent.ts';
import { getCentre, moveDot, findDot, layOutField, TITLE, type Dot, type Field } from './field.ts';
import type { Group } from './groups.ts';
import { paintDots } from './paint-dots.ts';
import styles from './seeds.module.css';

export interface DotsProps {
  readonly groups: readonly Group[];
  /** Total number of runs expected. */
  readonly of: number;
  /** An observation's dots do not get the colour of a failure. */
  readonly isObservation: boolean;
  readonly linkOf: (run: SeedSample) => string;
  readonly describe: (run: SeedSample) => string;
}

export function Dots({ groups, of, isObservation, linkOf, describe }: DotsProps) {
  const box = useRef<HTMLDivElement>(null);
  const width = useSize(box)?.width ?? 0;
  const field = useMemo(() => layOutField(width > 0 ? groups : [], width, of), [groups, width, of]);
  const colors = useSyncExternalStore(onPalette, palette);
  const draw = useCallback(
    (brush: Brush) =>
      paintDots(brush, field, isObservation ? { ...colors, bad: colors.unknown } : colors),
    [field, colors, isObservation],
  );
  const [moved, move] = useState<Dot>(FIRST);
  const dot = runAt(field, moved) ? moved : FIRST;
  const run = runAt(field, dot);
  const descriptionId = useId();
  const findDotUnder = ({ clientX, clientY, currentTarget }: MouseEvent): Dot | null => {
    const { left, top } = currentTarget.getBoundingClientRect();
    return findDot(field, { x: clientX - left, y: clientY - top });
  };
  const open = (click: MouseEvent): void => {
    const chosen =
      click.target instanceof HTMLAnchorElement ? null : runAt(field, findDotUnder(click));
    if (chosen) location.assign(linkOf(chosen));
  };
  const onKeyDown = (press: KeyboardEvent): void => {
    const next = press.altKey || press.metaKey ? null : moveDot(field, dot, press.key);
    if (!next) return;
    press.preventDefault();
    move(next);
  };
  const point = (event: MouseEvent): void => move(findDotUnder(event) ?? dot);
  const { x: left, y: top } = getCentre(field, dot);
  const { height } = field;
  return (
    <div className={styles['dots']}>
      <div
        ref={box}
        className={styles['field']}
        style={{ height }}
        onPointerMove={point}
        onClick={open}
      >
        {height > 0 && <Layer width={width} height={height} draw={draw} />}
        <Titles field={field} />
        {run && (
          <a
            href={linkOf(run)}
            style={{ left, top }}
            aria-labelledby={descriptionId}
            onKeyDown={onKeyDown}
          />
        )}
      </div>
      <p id={descriptionId} className={page['note']}>
        <span aria-live="polite">{run && describe(run)}</span>
        {run && ' Click or press Enter to open it. Use the arrow keys to move to other runs.'}
      </p>
    </div>
  );
}

const FIRST: Dot = { block: 0, index: 0 };

function runAt({ blocks }: Field, dot: Dot | null): SeedSample | undefined {
  return dot ? blocks[dot.block]?.group.runs[dot.index] : undefined;
}

function Titles({ field }: { readonly field: Field }) {
  return field.blocks
    .filter(({ group }) => group.title !== '')
    .map(({ group: { title, runs, violated }, left, top }) => (
      <p key={title} className={styles['group']} style={{ left, top: top - TITLE.height }}>
        <strong>{title}</strong>
        <span data-some={violated > 0 || undefined}>
          {`${formatPercent(violated / runs.length)} of ${formatNumber(runs.length)}`}
        </span>
      </p>
    ));
}
