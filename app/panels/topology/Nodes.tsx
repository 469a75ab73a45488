/**
 * The buttons over the painted nodes. The user can select a node, drag it, or open its menu. A
 * button renders again only if its place or its description changes.
 */
import { memo, use, useCallback, useLayoutEffect, useRef, type KeyboardEvent } from 'react';
import { useStore } from 'zustand';
import { handlePointer } from '../editing/handle-pointer.ts';
import { player } from '../../session/player.ts';
import type { OpenRecording } from '../../model/run/open-run.ts';
import { unmagnify } from '../../ui/page/magnified.ts';
import { capturePointer } from '../../ui/page/capture-pointer.ts';
import { leaveFocus } from '../../ui/page/leave-focus.ts';
import type { Point } from '../../model/canvas/geometry.ts';
import { findLastEvent, nodeTarget, handleClick } from './edits.ts';
import { MIN_RADIUS, type Layout } from './scene/seats.ts';
import { LiveHandlersContext } from './live-handlers.ts';
import {
  describeInbox,
  describeNode,
  nameTerm,
  describeTimer,
  type NodeCaption,
} from './scene/node-text.ts';
import { moveNode, getArrangementKey } from './scene/arrangement.ts';
import { getQueueMarks } from './scene/queues.ts';
import { listTimers, type Stage } from './scene/scene.ts';
import { getPoint, useLongPress } from './use-long-press.ts';
import styles from './topology.module.css';
import type { ClientPoint } from '../../timeline/props.ts';

export interface NodesProps {
  readonly run: OpenRecording;
  readonly world: Stage;
}

export function Nodes({ run, world }: NodesProps) {
  const { trace, layout, looks } = world;
  const at = useStore(player, (state) => (state.playing ? null : state.at));
  const selected = useStore(player, (state) => state.selected);
  const selectedLane = selected !== null && selected < trace.length ? trace.lane(selected) : -1;
  const latest = useRef(run);
  useLayoutEffect(() => void (latest.current = run), [run]);
  const getRun = useCallback(() => latest.current, []);
  const sentences = describeNodes(world, at);
  const size = layout.at.every(({ radius }) => radius < MIN_RADIUS) ? 'small' : 'large';
  return (
    <ol className={styles.nodes} aria-label="Nodes" data-size={size}>
      {looks.map(
        ({ name, caption }, lane) =>
          layout.at[lane]!.radius > 0 && (
            <Node
              key={name}
              getRun={getRun}
              name={name}
              lane={lane}
              layout={layout}
              sentence={sentences[lane]!}
              group={trace.nodes[lane]!.group}
              condition={caption.condition}
              isSelected={lane === selectedLane}
            />
          ),
      )}
    </ol>
  );
}

/** @param at null during playback, when a description has no times */
function describeNodes(world: Stage, at: number | null): string[] {
  const { trace, talk, moment, looks } = world;
  const timers = listTimers(world, at ?? 0);
  return looks.map(({ name, caption }, lane) =>
    describeNode(
      name,
      caption,
      [
        describeInbox(talk.waiting(lane, moment.event)),
        ...getQueueMarks(world).flatMap((queue) => (queue.lane === lane ? queue.words : [])),
        ...timers
          .filter((timer) => timer.lane === lane)
          .map((timer) =>
            describeTimer(timer.name, at === null ? null : timer.left, trace.data.guide?.words),
          ),
      ],
      nameTerm(trace, moment.nodes[lane]),
    ),
  );
}

/** Maximum width of a tooltip. */
const TOOLTIP_WIDTH = 260;

interface NodeProps {
  /** A live run has a new window many times a second. */
  readonly getRun: () => OpenRecording;
  readonly name: string;
  readonly lane: number;
  readonly layout: Layout;
  readonly sentence: string;
  readonly group: string;
  readonly condition: NodeCaption['condition'];
  readonly isSelected: boolean;
}

const Node = memo(function Node(props: NodeProps) {
  const { lane, layout, sentence, group, condition, isSelected } = props;
  const { x, y, radius, stretch } = layout.at[lane]!;
  const width = 2 * (radius + stretch) + 4;
  const height = 2 * radius + 4;
  const isRight = x > layout.room.width / 2;
  const maxWidth = Math.min(TOOLTIP_WIDTH, (isRight ? x : layout.room.width - x) + width / 2 - 4);
  return (
    <li
      style={{ left: x - width / 2, top: y - height / 2, width, height }}
      data-standing={condition}
    >
      <button
        type="button"
        aria-label={sentence}
        aria-pressed={isSelected}
        {...useNodeHandlers(props)}
      >
        <span
          className={styles.about}
          style={{ maxWidth }}
          data-left={isRight || undefined}
          data-above={y > layout.room.height / 2 || undefined}
          aria-hidden
        >
          {group === '' ? sentence : `${group} · ${sentence}`}
        </span>
      </button>
    </li>
  );
});

/** A shorter movement counts as a click, not a drag. */
const DRAG_THRESHOLD = 4;

interface Drag {
  readonly pointer: ClientPoint;
  readonly node: Point;
  moved: boolean;
}

/** A live node cannot be selected. A click leaves the focus alone, so that Space still pauses. */
const LIVE_ATTRIBUTES = {
  'aria-pressed': undefined,
  'aria-haspopup': 'menu',
  onMouseDown: leaveFocus,
} as const;

/** Returns a node's handlers for drag, click, long press and keys. */
function useNodeHandlers({ getRun, name, lane, layout, sentence }: NodeProps) {
  const drag = useRef<Drag | null>(null);
  const dragged = useRef(false);
  const live = use(LiveHandlersContext);
  const at = layout.at[lane] ?? { x: 0, y: 0 };
  const move = (to: Point) => moveNode(getArrangementKey(getRun()), name, to, layout);
  const tools = useLongPress((point) => {
    drag.current = null;
    dragged.current = true;
    (live?.open ?? handlePointer)(getRun(), nodeTarget(lane), point);
  });
  return {
    ...tools,
    ...(live && { ...LIVE_ATTRIBUTES, title: sentence }),
    onPointerDown: (event: React.PointerEvent<HTMLElement>) => {
      dragged.current = false;
      if (event.button !== 0) return;
      tools.onPointerDown(event);
      event.stopPropagation();
      capturePointer(event.currentTarget, event.pointerId);
      drag.current = { pointer: { x: event.clientX, y: event.clientY }, node: at, moved: false };
    },
    onPointerMove: ({ clientX, clientY }: React.PointerEvent<HTMLElement>) => {
      const held = drag.current;
      if (!held) return;
      const by = { x: unmagnify(clientX - held.pointer.x), y: unmagnify(clientY - held.pointer.y) };
      held.moved ||= Math.hypot(by.x, by.y) > DRAG_THRESHOLD;
      if (!held.moved) return;
      dragged.current = true;
      move({ x: held.node.x + by.x, y: held.node.y + by.y });
    },
    onPointerUp: () => (drag.current = null),
    onClick: (event: React.MouseEvent<HTMLElement>) => {
      event.stopPropagation();
      if (dragged.current) return void (dragged.current = false);
      const run = getRun();
      if (live) return live.open(run, nodeTarget(lane), getPoint(event));
      const { trace } = run;
      const until = trace.lastBefore(player.getState().at);
      handleClick(run, findLastEvent(trace, lane, until), nodeTarget(lane), getPoint(event));
    },
    onKeyDown: (event: KeyboardEvent) => {
      const by = STEPS.get(event.key);
      if (!by || event.ctrlKey || event.metaKey || event.altKey) return;
      // On the live screen, the bare arrows step through the run.
      if (live && !event.shiftKey) return;
      event.preventDefault();
      const step = event.shiftKey && !live ? 48 : 12;
      move({ x: at.x + by.x * step, y: at.y + by.y * step });
    },
  };
}

const STEPS: ReadonlyMap<string, Point> = new Map([
  ['ArrowLeft', { x: -1, y: 0 }],
  ['ArrowRight', { x: 1, y: 0 }],
  ['ArrowUp', { x: 0, y: -1 }],
  ['ArrowDown', { x: 0, y: 1 }],
]);
