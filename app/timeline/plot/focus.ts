/**
 * Focus: which messages a drawing shows in front, fades or folds. A figure has its own selection.
 * Outside it, and in a close-up, the folding rule decides. "Show all" folds nothing.
 */
import { getFigure } from '../../model/figure/figure.ts';
import { addRequests, type Message } from '../../model/figure/fold/exchanges.ts';
import { overlaps, selectOverview, type Selection } from '../../model/figure/fold/overview.ts';
import { getFolding, isEditedByUser } from '../../model/figure/fold/rule.ts';
import type { Folding } from '../../model/figure/fold/rule.ts';
import { findKeyMessages } from '../../model/figure/key-messages.ts';
import { memoize } from '../../ui/page/memoize.ts';
import type { Drawing } from './drawing.ts';
import { lacksFacts } from '../../model/figure/fold/news.ts';

export interface Focus {
  readonly folding: Folding;
  /** Send events of the messages on which the story or the verdict depends. */
  readonly key: ReadonlySet<number>;
  /** The messages that may be drawn although the rule would fold them. */
  readonly chosen: readonly Message[];
  /** False if every message in view is drawn. */
  readonly isFolding: boolean;
  /** True if a figure's selection decides the whole view, however many events it has. */
  readonly isFigure: boolean;
  getDepth(message: Message): 'front' | 'faint' | 'folded';
  isFolded(message: Message): boolean;
}

/** Without a selection, nothing is folded while at most this many messages are in view. */
const MAX_UNFOLDED = { run: 30, recording: 200 } as const;
/** A view is a close-up if the figure is this many times as wide. */
const CLOSE_UP = 2;
/** A view may reach this many pixels beyond a figure, and still be that figure. */
const MARGIN = 50;
/** A plot of fewer pixels has this share of a figure's room. */
const NARROW = { width: 480, room: 0.5 } as const;

const NONE: ReadonlySet<number> = new Set();

const cache = new WeakMap<Drawing, Focus>();

export function getFocus(drawing: Drawing): Focus {
  return memoize(cache, drawing, () => computeFocus(drawing));
}

/** A live run selects its messages once for many drawings. */
export function setFocus(drawing: Drawing, focus: Focus): void {
  cache.set(drawing, focus);
}

function computeFocus(drawing: Drawing): Focus {
  const { traceIndex, plot, options, showsAll, marked, request, decided, furniture } = drawing;
  const { trace } = traceIndex;
  const folding = getFolding(traceIndex, options);
  const findAll = (events: readonly number[]): Message[] =>
    events.flatMap((event) => folding.find(event) ?? []);
  const selection = getSelection(drawing);
  const { key = NONE, near = NONE, faint = NONE } = selection ?? {};
  const deciding = decided
    ? findKeyMessages(traceIndex, decided.event).map(({ from }) => from)
    : [];
  const lit = new Set(
    addRequests(findAll([...marked, ...(drawing.selection === null ? [] : request), ...deciding])),
  );
  const isFrame = getFigure(trace)?.frame !== undefined;
  const isRecording = lacksFacts(trace) && furniture === 'whole';
  const window =
    isRecording || (!isFrame && isCloseUp(drawing, selection)) ? null : selection?.window;
  const inView = traceIndex.messages.count(plot.visible.from, plot.visible.until);
  const isFew = inView <= MAX_UNFOLDED[isRecording ? 'recording' : 'run'];
  const isFolding = !showsAll && (Boolean(window) || !isFew);
  const isMinor = (message: Message): boolean =>
    folding.isRoutine(message) || !(showsAll || folding.isListed(message));
  // A reply that follows the figure is folded with its request.
  const isDecided = (one: Message | undefined): boolean =>
    Boolean(one && window && !near.has(one.span.sent) && overlaps(trace, one, window));
  const getDepth: Focus['getDepth'] = (message) => {
    const { span } = message;
    if (near.has(span.sent)) return 'front';
    if (lit.has(message) || isEditedByUser(trace, span)) return isFrame ? 'faint' : 'front';
    if (!isFolding) return isFrame || isMinor(message) ? 'faint' : 'front';
    if (faint.has(span.sent)) return 'faint';
    if (isFrame || isDecided(message) || isDecided(message.request)) return 'folded';
    return folding.matters(message) ? 'front' : 'folded';
  };
  // A message's broadcast has its duplicates.
  const chosen = [...lit, ...findAll([...near, ...faint]).flatMap(({ broadcast }) => broadcast)];
  const isFolded = (message: Message): boolean => getDepth(message) === 'folded';
  const from = Math.max(0, plot.view.from);
  const until = Math.min(trace.ends, plot.view.until);
  const isFigure =
    isFolding &&
    !!window &&
    Math.max(plot.x(window.from) - plot.x(from), plot.x(until) - plot.x(window.until)) <= MARGIN;
  return { folding, key, chosen, isFolding, isFigure, getDepth, isFolded };
}

const narrowSelections = new WeakMap<Selection, Selection>();

function getSelection({ traceIndex, plot, options, shown, furniture }: Drawing): Selection | null {
  const figure = getFigure(traceIndex.trace);
  // A thumbnail has no labels, and so has room for every arrow.
  const isWide = furniture === 'bare' || plot.area.right - plot.area.left >= NARROW.width;
  if (shown || !figure || figure.frame || isWide) return shown ?? figure;
  return memoize(narrowSelections, figure, () => {
    return selectOverview(traceIndex, options, figure, NARROW.room);
  });
}

function isCloseUp({ plot }: Drawing, selection: Selection | null): boolean {
  if (!selection || plot.stop !== null) return false;
  const { from, until } = selection.window;
  const width = Math.max(plot.area.right - plot.area.left, 2 * NARROW.width);
  return plot.x(until) - plot.x(from) >= CLOSE_UP * width;
}
