/** State machine viewport. Supports pan and zoom by pointer, buttons and keys. */
import { useRef, useState, type KeyboardEvent, type PointerEvent, type ReactNode } from 'react';
import type { StateDiagram } from '../../../../sim-core/run/inspect-machines.ts';
import { Button } from '../../../ui/controls/Button.tsx';
import { capturePointer } from '../../../ui/page/capture-pointer.ts';
import { useSize } from '../../../ui/page/use-size.ts';
import { MachinePlaceholder } from './MachinePlaceholder.tsx';
import { Drawing } from './Drawing.tsx';
import type { MachineScene } from './graph.ts';
import type { DetailLevel } from './groups.ts';
import { useScene } from './layout.ts';
import { findFocus, type Highlights } from './highlights.ts';
import {
  toViewBox,
  fitAll,
  pan,
  fitReadable,
  zoom,
  type ViewportSize,
  type Viewport,
} from './viewport.ts';
import styles from './machine.module.css';

export interface MachineWindowProps {
  readonly diagram: StateDiagram;
  readonly detail: DetailLevel;
  readonly lit: Highlights;
  readonly label: string;
  /** Shown next to the buttons. */
  readonly children?: ReactNode;
}

export function MachineWindow({ diagram, detail, ...rest }: MachineWindowProps) {
  const scene = useScene(diagram, detail);
  if (!scene) return <MachinePlaceholder />;
  return <SceneWindow key={diagram.part} scene={scene} detail={detail} {...rest} />;
}

interface SceneWindowProps extends Omit<MachineWindowProps, 'diagram'> {
  readonly scene: MachineScene;
}

function SceneWindow({ scene, detail, lit, label, children }: SceneWindowProps) {
  const frame = useRef<HTMLDivElement>(null);
  const size = useSize(frame);
  const [moved, setMoved] = useState<ManualView | null>(null);
  // The view follows the current state. A manual pan or zoom lasts until the state changes.
  const states = [...lit.live].join();
  const manual = moved?.states === states ? moved.view : null;
  const shown = size && (manual ?? fitReadable(scene, size, findFocus(scene, lit, size)));
  const show = (view: Viewport) => setMoved({ states, view });
  const change = (to: (from: Viewport) => Viewport) => shown && show(to(shown));
  return (
    <div className={styles['chart']} data-detail={detail}>
      <div
        ref={frame}
        role="group"
        aria-label="Pan and zoom the state machine"
        tabIndex={0}
        className={styles['frame']}
        style={{ blockSize: `${detail === 'afar' ? computeHeight(scene, size) : 0}px` }}
        onKeyDown={(event) => change(handleKey(event, scene))}
        onPointerDown={(event) => capturePointer(event.currentTarget, event.pointerId)}
        onPointerMove={(event) => isHeld(event) && change(handleDrag(event, scene))}
      >
        {shown && size && (
          <svg role="img" aria-label={label} viewBox={toViewBox(shown, size)}>
            <Drawing scene={scene} lit={lit} />
          </svg>
        )}
      </div>
      <div className={styles['tools']}>
        <div>{children}</div>
        <Tool label="Zoom out" words="−" onUse={() => change((from) => zoom(from, 1 / 1.25))} />
        <Tool label="Zoom in" words="+" onUse={() => change((from) => zoom(from, 1.25))} />
        <Tool label="Zoom to fit" words="fit" onUse={() => size && show(fitAll(scene, size))} />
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
    <Button look="icon" aria-label={label} title={label} onClick={onUse}>
      {words}
    </Button>
  );
}

interface ManualView {
  /** The active states when the user moved the view. */
  readonly states: string;
  readonly view: Viewport;
}

const MAX_HEIGHT = 300;

/**
 * Returns the diagram's height at a readable scale, capped to leave room for the other sections.
 */
function computeHeight(scene: MachineScene, size: ViewportSize | null): number {
  const scale = size
    ? fitReadable(scene, { ...size, height: MAX_HEIGHT }, { x: 0, y: 0 }).scale
    : 1;
  return Math.min(MAX_HEIGHT, Math.ceil(scene.height * scale));
}

function isHeld({ buttons, isPrimary }: PointerEvent): boolean {
  return isPrimary && buttons === 1;
}

function handleDrag({ movementX, movementY }: PointerEvent, scene: MachineScene) {
  return (from: Viewport) => pan(from, { x: movementX, y: movementY }, scene);
}

/** Arrow keys pan the diagram. Plus and minus zoom it. */
function handleKey(event: KeyboardEvent, scene: MachineScene) {
  const by = KEY_ACTIONS[event.key];
  if (by) event.preventDefault();
  return (from: Viewport) => (by ? by(from, scene) : from);
}

const STEP = 40;

const KEY_ACTIONS: Readonly<Record<string, (from: Viewport, scene: MachineScene) => Viewport>> = {
  ArrowLeft: (from, scene) => pan(from, { x: STEP, y: 0 }, scene),
  ArrowRight: (from, scene) => pan(from, { x: -STEP, y: 0 }, scene),
  ArrowUp: (from, scene) => pan(from, { x: 0, y: STEP }, scene),
  ArrowDown: (from, scene) => pan(from, { x: 0, y: -STEP }, scene),
  '+': (from) => zoom(from, 1.25),
  '=': (from) => zoom(from, 1.25),
  '-': (from) => zoom(from, 1 / 1.25),
};
