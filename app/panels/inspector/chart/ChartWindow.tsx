/** State machine viewport. Supports pan and zoom by pointer, buttons and keys. */
import { useRef, useState, type KeyboardEvent, type PointerEvent, type ReactNode } from 'react';
import type { ChartPicture } from '../../../../sim-core/run/charts.ts';
import { holdPointer } from '../../../page/hold-pointer.ts';
import { useSize } from '../../../page/use-size.ts';
import { ChartWaits } from './ChartWaits.tsx';
import { Drawing } from './Drawing.tsx';
import type { ChartScene } from './graph.ts';
import type { ChartDetail } from './groups.ts';
import { useScene } from './lay-out.ts';
import { middleOfEvents, type Lit } from './lit.ts';
import {
  boxSeen,
  fitted,
  panned,
  readable,
  zoomed,
  type ViewportSize,
  type Viewport,
} from './viewport.ts';
import styles from './chart.module.css';
import controls from '../../../style/controls.module.css';

export interface ChartWindowProps {
  readonly picture: ChartPicture;
  readonly detail: ChartDetail;
  readonly lit: Lit;
  readonly label: string;
  /** Shown next to the buttons. */
  readonly children?: ReactNode;
}

export function ChartWindow({ picture, detail, ...rest }: ChartWindowProps) {
  const scene = useScene(picture, detail);
  if (!scene) return <ChartWaits />;
  return <SceneWindow key={picture.part} scene={scene} detail={detail} {...rest} />;
}

interface SceneWindowProps extends Omit<ChartWindowProps, 'picture'> {
  readonly scene: ChartScene;
}

function SceneWindow({ scene, detail, lit, label, children }: SceneWindowProps) {
  const frame = useRef<HTMLDivElement>(null);
  const size = useSize(frame);
  const [moved, setMoved] = useState<Moved | null>(null);
  // The view follows the current state. A manual pan or zoom lasts until the state changes.
  const place = [...lit.live].join();
  const byHand = moved?.states === place ? moved.view : null;
  const shown = size && (byHand ?? readable(scene, size, middleOfEvents(scene, lit, size)));
  const show = (view: Viewport) => setMoved({ states: place, view });
  const change = (to: (from: Viewport) => Viewport) => shown && show(to(shown));
  return (
    <div className={styles['chart']} data-detail={detail}>
      <div
        ref={frame}
        role="group"
        aria-label="Pan and zoom the state machine"
        tabIndex={0}
        className={styles['frame']}
        style={{ blockSize: `${detail === 'afar' ? heightFor(scene, size) : 0}px` }}
        onKeyDown={(event) => change(keyed(event, scene))}
        onPointerDown={(event) => holdPointer(event.currentTarget, event.pointerId)}
        onPointerMove={(event) => isHeld(event) && change(dragged(event, scene))}
      >
        {shown && size && (
          <svg role="img" aria-label={label} viewBox={boxSeen(shown, size)}>
            <Drawing scene={scene} lit={lit} />
          </svg>
        )}
      </div>
      <div className={styles['tools']}>
        <div>{children}</div>
        <Tool label="Zoom out" words="−" onUse={() => change((from) => zoomed(from, 1 / 1.25))} />
        <Tool label="Zoom in" words="+" onUse={() => change((from) => zoomed(from, 1.25))} />
        <Tool label="Zoom to fit" words="fit" onUse={() => size && show(fitted(scene, size))} />
      </div>
    </div>
  );
}

interface ToolProps {
  readonly label: string;
  readonly words: string;
  readonly onUse: () => void;
}

function Tool({ label, words, onUse }: ToolProps) {
  return (
    <button
      type="button"
      className={controls['icon']}
      aria-label={label}
      title={label}
      onClick={onUse}
    >
      {words}
    </button>
  );
}

interface Moved {
  /** The active states when the user moved the view. */
  readonly states: string;
  readonly view: Viewport;
}

const TALLEST = 300;

/**
 * Returns the diagram's height at a readable scale, capped to leave room for the other sections.
 */
function heightFor(scene: ChartScene, size: ViewportSize | null): number {
  const scale = size ? readable(scene, { ...size, height: TALLEST }, { x: 0, y: 0 }).scale : 1;
  return Math.min(TALLEST, Math.ceil(scene.height * scale));
}

function isHeld({ buttons, isPrimary }: PointerEvent): boolean {
  return isPrimary && buttons === 1;
}

function dragged({ movementX, movementY }: PointerEvent, scene: ChartScene) {
  return (from: Viewport) => panned(from, { x: movementX, y: movementY }, scene);
}

/** Arrow keys pan the diagram. Plus and minus zoom it. */
function keyed(event: KeyboardEvent, scene: ChartScene) {
  const by = KEYED[event.key];
  if (by) event.preventDefault();
  return (from: Viewport) => (by ? by(from, scene) : from);
}

const STEP = 40;

const KEYED: Readonly<Record<string, (from: Viewport, scene: ChartScene) => Viewport>> = {
  ArrowLeft: (from, scene) => panned(from, { x: STEP, y: 0 }, scene),
  ArrowRight: (from, scene) => panned(from, { x: -STEP, y: 0 }, scene),
  ArrowUp: (from, scene) => panned(from, { x: 0, y: STEP }, scene),
  ArrowDown: (from, scene) => panned(from, { x: 0, y: -STEP }, scene),
  '+': (from) => zoomed(from, 1.25),
  '=': (from) => zoomed(from, 1.25),
  '-': (from) => zoomed(from, 1 / 1.25),
};
