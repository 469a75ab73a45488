/** Topology nodes. The user can select a node, drag it, or open its menu of edits. */
import { memo, use, useMemo, useRef, type CSSProperties, type KeyboardEvent } from 'react';
import { handlePointer } from '../editing/handle-pointer.ts';
import { player } from '../../session/player.ts';
import type { OpenRecording } from '../../model/run/open-run.ts';
import { unmagnify } from '../../ui/page/magnified.ts';
import { capturePointer } from '../../ui/page/capture-pointer.ts';
import { leaveFocus } from '../../ui/page/leave-focus.ts';
import type { Point } from '../../model/canvas/geometry.ts';
import { getCommunication } from './communication.ts';
import { findLastEvent, nodeTarget, handleClick } from './edits.ts';
import type { Layout } from './layout.ts';
import { LiveHandlersContext } from './live-handlers.ts';
import {
  describeInbox,
  describeNode,
  listNodeCaptions,
  describeTimer,
  type NodeCaption,
  getBadgeSize,
  getNodeBadge,
  getNodeNote,
} from './node-text.ts';
import { moveNode, getArrangementKey } from './arrangement.ts';
import { getQueueMarks } from './queues.ts';
import type { Stage, TimerMark } from './scene.ts';
import { getPoint, useLongPress } from './use-long-press.ts';
import styles from './topology.module.css';
import type { ClientPoint } from '../../timeline/props.ts';

export interface NodesProps {
  readonly run: OpenRecording;
  readonly world: Stage;
  readonly timers: readonly TimerMark[];
  readonly selected: number | null;
}

export function Nodes({ run, world, timers, selected }: NodesProps) {
  const { moment, talk, layout } = world;
  const { trace } = run;
  const words = useMemo(() => listNodeCaptions(trace, moment), [trace, moment]);
  const selectedLane = selected !== null && selected < trace.length ? trace.lane(selected) : -1;
  return (
    <ol className={styles.nodes} aria-label="Nodes" data-size={layout.size.name}>
      {trace.nodes.map(({ name }, lane) => (
        <Node
          key={name}
          run={run}
          lane={lane}
          layout={layout}
          words={words[lane]!}
          waiting={talk.waiting(lane, moment.event)}
          queued={describeQueues(world, lane)}
          timers={describeTimers(timers, lane, world)}
          isSelected={lane === selectedLane}
        />
      ))}
    </ol>
  );
}

function describeQueues(world: Stage, lane: number): string {
  const nodeQueues = getQueueMarks(world).filter((queue) => queue.lane === lane);
  return nodeQueues.map(({ words }) => words).join('; ');
}

/** Returns one string, so that a memoized node does not re-render while its timers count down. */
function describeTimers(timers: readonly TimerMark[], lane: number, { trace }: Stage): string {
  const words = trace.data.guide?.words;
  return timers
    .filter((timer) => timer.lane === lane)
    .map(({ name, left }) => describeTimer(name, player.getState().playing ? null : left, words))
    .join('; ');
}

/** Maximum width of a node together with its tooltip. */
const TOOLTIP_WIDTH = 310;

interface NodeProps {
  readonly run: OpenRecording;
  readonly lane: number;
  readonly layout: Layout;
  readonly words: NodeCaption;
  readonly waiting: number;
  /** Description of the messages in its socket queues. */
  readonly queued: string;
  readonly timers: string;
  readonly isSelected: boolean;
}

const Node = memo(function Node(props: NodeProps) {
  const { run, lane, layout, words, waiting, queued, timers, isSelected } = props;
  const { name = '', group = '' } = run.trace.nodes[lane] ?? {};
  const { x, y } = layout.at[lane] ?? { x: 0, y: 0 };
  const sentence = describeNode(name, words, [describeInbox(waiting), queued, timers]);
  const isSmall = layout.size.name === 'small';
  const { isLive } = getCommunication(run.trace, run.spans);
  const inside = isSmall ? '' : getNodeBadge(name, words, layout.size.radius, isLive);
  const style = { '--radius': `${layout.size.radius}px`, left: x, top: y } as CSSProperties;
  return (
    <li style={style} data-standing={words.condition} data-role={words.role ?? undefined}>
      <button
        type="button"
        aria-label={sentence}
        aria-pressed={isSelected}
        {...useNodeHandlers(props)}
      >
        <span
          className={styles.body}
          style={{ fontSize: getBadgeSize(inside, layout.size.radius) }}
          data-term={words.term === null ? undefined : words.term % 6}
          data-client={words.term === null && isCaller(props) ? '' : undefined}
        >
          {inside}
        </span>
        <span className={styles.words} data-note={getNodeNote(words)}>
          {inside !== name && <b>{name}</b>}
          <span>{words.state}</span>
          {words.holds !== '' && <code>{words.holds}</code>}
        </span>
        <span
          className={styles.about}
          data-side={x + TOOLTIP_WIDTH > layout.room.width ? 'left' : 'right'}
          data-above={y > layout.room.height / 2 || undefined}
          aria-hidden
        >
          {group === '' ? sentence : `${group} · ${sentence}`}
        </span>
        {waiting > 0 && <span className={styles.inbox}>{waiting}</span>}
      </button>
    </li>
  );
});

function isCaller({ run, lane }: NodeProps): boolean {
  return getCommunication(run.trace, run.spans).callers.has(lane);
}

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
function useNodeHandlers({ run, lane, layout }: NodeProps) {
  const drag = useRef<Drag | null>(null);
  const dragged = useRef(false);
  const live = use(LiveHandlersContext);
  const at = layout.at[lane] ?? { x: 0, y: 0 };
  const name = run.trace.nodes[lane]?.name ?? '';
  const move = (to: Point) => moveNode(getArrangementKey(run), name, to, layout.room);
  const tools = useLongPress((point) => {
    drag.current = null;
    dragged.current = true;
    (live?.open ?? handlePointer)(run, nodeTarget(lane), point);
  });
  return {
    ...tools,
    ...(live && LIVE_ATTRIBUTES),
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
      if (live) return live.open(run, nodeTarget(lane), getPoint(event));
      const { trace } = run;
      const until = trace.lastBefore(player.getState().at);
      handleClick(run, findLastEvent(trace, lane, until), nodeTarget(lane), getPoint(event));
    },
    onKeyDown: (event: KeyboardEvent) => {
      const by = STEPS.get(event.key);
      if (!by || event.ctrlKey || event.metaKey || event.altKey) return;
      event.preventDefault();
      const step = event.shiftKey ? 48 : 12;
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
