/** State machine viewport. Supports pan and zoom by pointer, buttons and keys. */
import { useRef, useState, type KeyboardEvent, type PointerEvent, type ReactNode } from 'react';
import type { StateDiagram } from '../../../../sim-core/run/display/inspect-machines.ts';
import { Button } from '../../../ui/controls/Button.tsx';
import { capturePointer } from '../../../ui/page/capture-pointer.ts';
import { useSize } from '../../../ui/page/use-size.ts';
import { MachinePlaceholder } from './MachinePlaceholder.tsx';
import { Drawing } from './Drawing.tsx';
import type { MachineScene } from './graph.ts';
import type { DetailLevel } from './groups.ts';
import { useScene } from './layout.ts';
import { listFocusAreas, type Highlights } from './highlights.ts';
import {
  toViewBox,
  fitAll,
  isLegible,
  pan,
  fitReadable,
  zoom,
  type Viewport,
  type ViewportSize,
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

export function MachineWindow({ diagram, detail, lit, label, children }: MachineWindowProps) {
  const frame = useRef<HTMLDivElement>(null);
  const size = useSize(frame);
  const detailed = useScene(diagram, detail);
  // An overview that does not fit drops its labels, so that more of its states are in view.
  const isCrowded = detail === 'afar' && detailed && size && !isLegible(detailed, size);
  const outline = useScene(diagram, isCrowded ? chooseOutline(size) : null);
  const scene = isCrowded ? outline : detailed;
  const [moved, setMoved] = useState<ManualView | null>(null);
  // The view follows the current state. A manual pan or zoom lasts until the state changes.
  const states = [...lit.live].join();
  const manual = moved?.scene === scene && moved?.states === states ? moved.view : null;
  const shown = size && scene && (manual ?? fitReadable(scene, size, listFocusAreas(scene, lit)));
  const change = (to: (from: Viewport, of: MachineScene, window: ViewportSize) => Viewport) =>
    shown && setMoved({ scene, states, view: to(shown, scene, size) });
  return (
    <div className={styles['chart']} data-detail={detail}>
      <div
        ref={frame}
        role="group"
        aria-label="Pan and zoom the state machine"
        tabIndex={0}
        className={styles['frame']}
        onKeyDown={(event) => change(handleKey(event))}
        onPointerDown={(event) => capturePointer(event.currentTarget, event.pointerId)}
        onPointerMove={(event) => isHeld(event) && change(handleDrag(event))}
      >
        {!shown && <MachinePlaceholder />}
        {shown && (
          <svg role="img" aria-label={label} viewBox={toViewBox(shown, size)}>
            <Drawing scene={scene} lit={lit} />
          </svg>
        )}
      </div>
      <div className={styles['tools']}>
        <div>{children}</div>
        <Tool label="Zoom out" words="−" onUse={() => change((from) => zoom(from, 1 / 1.25))} />
        <Tool label="Zoom in" words="+" onUse={() => change((from) => zoom(from, 1.25))} />
        <Tool
          label="Zoom to fit"
          words="fit"
          onUse={() => change((_, of, window) => fitAll(of, window))}
        />
      </div>
    </div>
  );
}

/** A state is wider than it is high, so a strip needs a much wider window. */
function chooseOutline({ width, height }: ViewportSize): DetailLevel {
  return width > 2 * height ? 'strip' : 'outline';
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
  readonly scene: MachineScene;
  /** The active states when the user moved the view. */
  readonly states: string;
  readonly view: Viewport;
}

function isHeld({ buttons, isPrimary }: PointerEvent): boolean {
  return isPrimary && buttons === 1;
}

function handleDrag({ movementX, movementY }: PointerEvent) {
  return (from: Viewport, scene: MachineScene) => pan(from, { x: movementX, y: movementY }, scene);
}

/** Arrow keys pan the diagram. Plus and minus zoom it. */
function handleKey(event: KeyboardEvent) {
  const by = KEY_ACTIONS[event.key];
  if (by) event.preventDefault();
  return (from: Viewport, scene: MachineScene) => (by ? by(from, scene) : from);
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
