/** A picture, scaled to its pane. A long picture scrolls, and only its visible part is painted. */
import { useCallback, useRef, useState, useSyncExternalStore } from 'react';
import { listCells } from '../../../sim-core/sketches/notation/answer-key.ts';
import type { Brush } from '../../model/canvas/brush.ts';
import { Layer } from '../../model/canvas/Layer.tsx';
import { onPalette, palette } from '../../model/canvas/palette.ts';
import { useSize, type Size } from '../../ui/page/use-size.ts';
import styles from './figure.module.css';
import type { Picture } from '../../panels/sketch/figure/picture.ts';
import type { Exercise } from './use-exercise.ts';

export interface PicturePaneProps {
  readonly exercise: Exercise;
  readonly picture: Picture;
}

/** Below the least scale, labels are too small to read. */
const SCALE = { least: 0.55, most: 2.2 } as const;
/** The canvas extends this far beyond each side of the pane, in CSS pixels. */
const MARGIN = 200;

export function PicturePane({ exercise, picture }: PicturePaneProps) {
  const pane = useRef<HTMLDivElement>(null);
  const [scrolled, setScrolled] = useState(0);
  const room = useSize(pane) ?? { width: 0, height: 0 };
  const scale = chooseScale(picture, room);
  const width = Math.floor(picture.width * scale);
  const height = Math.floor(picture.height * scale);
  const painted = Math.min(width, room.width + 2 * MARGIN);
  const left = Math.max(0, Math.min(width - painted, Math.round(scrolled) - MARGIN));
  const colors = useSyncExternalStore(onPalette, palette);
  const draw = useCallback((brush: Brush) => picture.draw(brush, colors), [picture, colors]);
  return (
    <div
      ref={pane}
      className={styles['pane']}
      style={{
        aspectRatio: picture.width / picture.height,
        minHeight: `min(var(--most), ${Math.ceil(picture.height * SCALE.least)}px)`,
      }}
      tabIndex={width > room.width || height > room.height ? 0 : undefined}
      onScroll={({ currentTarget }) => setScrolled(currentTarget.scrollLeft)}
    >
      <div className={styles['sheet']} style={{ width, height }}>
        <div role="img" aria-label={picture.title}>
          <Layer left={left} width={painted} height={height} scale={scale} draw={draw} />
        </div>
        {!exercise.isAsking && <Regions exercise={exercise} picture={picture} scale={scale} />}
      </div>
    </div>
  );
}

/** A picture that has to scroll anyway keeps its own size, if the pane is high enough. */
function chooseScale(picture: Size, room: Size): number {
  const across = room.width / picture.width;
  const down = room.height / picture.height;
  return Math.max(SCALE.least, Math.min(SCALE.most, down, across < SCALE.least ? 1 : across));
}

function reveal(region: HTMLElement | null): void {
  region?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
}

interface RegionsProps extends PicturePaneProps {
  readonly scale: number;
}

function Regions({ exercise: { sketch, key, chosen, choose }, picture, scale }: RegionsProps) {
  const cells = new Set(listCells(key).map(({ id }) => id));
  const regions = picture.regions.filter(
    ({ cell }) => cells.has(cell) || cell.startsWith('concurrent '),
  );
  const focus = chosen?.focus;
  const event =
    sketch.kind === 'diagram' && focus && 'event' in focus && sketch.events[focus.event];
  const explained = event ? `concurrent ${event.name}` : null;
  return regions.map(({ box: { left, top, right, bottom }, cell, text }, index) => (
    <button
      key={index}
      ref={cell === explained ? reveal : undefined}
      type="button"
      aria-label={text}
      aria-pressed={cell === chosen?.id}
      style={{
        left: left * scale,
        top: top * scale,
        width: (right - left) * scale,
        height: (bottom - top) * scale,
      }}
      onClick={() => choose(cell === chosen?.id ? undefined : cell)}
    />
  ));
}
