/** State bands: intervals of a lane during which a node is in one state, or is blocked. */
import type { DisplayNames } from '../../../sim-core/trace/guide.ts';
import { fillBox, hatch, strokeBox, drawLabel, type Brush } from '../../model/canvas/brush.ts';
import {
  getThreadActivity,
  type BlockedInterval,
} from '../../model/trace-index/thread-activity.ts';
import { listClearSpots } from './clear-spots.ts';
import type { Drawing } from '../plot/drawing.ts';
import type { Box, Label } from '../../model/canvas/geometry.ts';
import { getLaneValues } from '../../model/trace-index/lane-values.ts';
import type { Intervals } from '../../model/axis/intervals.ts';
import { BAR, boxPath, type LegendEntry } from '../plot/legend-entry.ts';
import { termColors, type Palette } from '../../model/canvas/palette.ts';
import { findFirst, LINE_HEIGHT, FONT_SIZE, textWidth } from '../../model/canvas/label-placer.ts';
import type { Row } from '../plot/row-layout.ts';
import type { StateInterval } from '../../model/trace-index/state-intervals.ts';
import type { ElectionRole } from '../../model/trace-index/terms.ts';

export interface BandMark extends Box {
  readonly tone: 'busy' | 'waiting' | 'blocked';
  /** The term, in protocols that elect a leader. It sets the band's colours. */
  readonly term: number | null;
  readonly stance: ElectionRole | null;
  /** The protocol's own words for a term and for the roles, if it has any. */
  readonly words?: Pick<DisplayNames, 'term' | 'roles'>;
  readonly label: Label | null;
}

interface Bands {
  readonly bands: readonly BandMark[];
}

export const bands = {
  layOut(drawing: Drawing): readonly BandMark[] {
    const { traceIndex } = drawing;
    const { blocks, blockIntervals } = getThreadActivity(traceIndex);
    const blocked = findVisibleIntervals(drawing, blockIntervals).flatMap((number) => {
      const block = blocks[number];
      return block ? layOutBlockedBands(drawing, block) : [];
    });
    // A state that blocks its thread is already shown by the blocked band.
    const isBlocked = ({ left, top }: Box): boolean =>
      blocked.some((block) => block.top === top && Math.abs(block.left - left) < 1);
    // Label leaders before followers, in case there is no space for both.
    const visible = findVisibleIntervals(drawing, traceIndex.stateIntervals).flatMap(
      (n) => traceIndex.states[n] ?? [],
    );
    const stateRanges = [
      ...visible.filter(isLeader),
      ...visible.filter((interval) => !isLeader(interval)),
    ].flatMap((interval) => layOutStateBands(drawing, interval, isBlocked));
    return [...stateRanges, ...blocked];
  },

  paint(brush: Brush, { bands }: Bands, palette: Palette): void {
    for (const band of bands) {
      if (band.term === null) paintState(brush, band, palette);
      else paintTerm(brush, band, band.term, palette);
    }
  },

  /** Labels above a band get a halo. Labels inside it get one only on a blocked band. */
  paintWords(brush: Brush, { bands }: Bands, palette: Palette): void {
    for (const { label, top, term, tone } of bands) {
      const over = label !== null && label.y < top;
      const color = term === null ? palette.soft : palette.ink;
      const halo = over
        ? { halo: palette.paper }
        : tone === 'blocked'
          ? { halo: palette.lane }
          : {};
      drawLabel(brush, label, { face: 'words', color, ...halo });
    }
  },

  legend: [
    {
      kind: 'leads',
      label: 'leader (one colour per term)',
      getLabel({ bands }) {
        const { term = 'term', roles } = bands[0]?.words ?? {};
        return `${roles?.leads ?? 'leader'} (one colour per ${term})`;
      },
      swatch: [{ path: BAR, color: 'term0', fill: 'term0Soft' }],
      isPresent: ({ bands }) => bands.some(({ stance }) => stance === 'leads'),
      findEvents: ({ states }) => findEntrySteps(states, ({ stance }) => stance === 'leads'),
    },
    {
      kind: 'stands',
      label: 'candidate',
      swatch: [{ path: BAR, color: 'term0', fill: 'term0Soft', dash: '3 2' }],
      isPresent: ({ bands }) => bands.some(({ stance }) => stance === 'stands'),
      findEvents: ({ states }) => findEntrySteps(states, ({ stance }) => stance === 'stands'),
    },
    {
      kind: 'follows',
      label: 'follower',
      getLabel: ({ bands }) => bands[0]?.words?.roles?.follows ?? 'follower',
      swatch: [{ path: BAR, fill: 'term0Soft', width: 0 }],
      isPresent: ({ bands }) => bands.some(({ stance }) => stance === 'follows'),
      findEvents: ({ states }) => findEntrySteps(states, ({ stance }) => stance === 'follows'),
    },
    {
      kind: 'waiting',
      label: 'waiting',
      swatch: [{ path: 'M1 12l8-10M7 12l8-10M13 12l8-10M19 12l6-8', color: 'soft' }],
      isPresent: ({ bands }) => bands.some(({ tone }) => tone === 'waiting'),
      findEvents: ({ states }) => findEntrySteps(states, isWaiting),
    },
    {
      kind: 'blocked',
      label: 'blocked',
      swatch: [
        { path: boxPath(1, 2, [24, 10], 2), color: 'soft' },
        { path: 'M2 11l7-9M7 12l8-10M12 12l8-10M17 12l7-9', color: 'soft' },
      ],
      isPresent: ({ bands }) => bands.some(({ tone }) => tone === 'blocked'),
      findEvents: (traceIndex) => getThreadActivity(traceIndex).blocks.map(({ event }) => event),
    },
  ] satisfies readonly LegendEntry<Bands>[],
};

const MAX_MARKS = 600;
/** Minimum width in pixels. Narrower bands cannot be distinguished. */
const MIN_WIDTH = 3;
const PADDING = 7;
/** A band is labelled above its lane if it is at least this many times as wide as the label. */
const STATE_RATIO = 4;
/** Like `STATE_RATIO`, for election terms, which matter most and are labelled wherever they fit. */
const TERM_RATIO = 1.1;
/** Half the height that a digit needs. */
const DIGIT_HALF_HEIGHT = 5;
/** Number of positions to try for the shortest label. */
const MAX_TRIES = 16;
/** Like `STATE_RATIO`, for leaders, whose label may be wider than the band. */
const LEADER_RATIO = 0.5;

/** Returns the longest visible intervals that are wide enough to see. */
export function findVisibleIntervals({ plot }: Drawing, intervals: Intervals): number[] {
  const least = MIN_WIDTH * plot.pixel;
  return intervals.longest({ ...plot.visible, minLength: least }, MAX_MARKS).sort((a, b) => a - b);
}

function layOutStateBands(
  drawing: Drawing,
  interval: StateInterval,
  isBlocked: (box: Box) => boolean,
): BandMark[] {
  const { term, stance } = interval;
  const rows = drawing.plot
    .rowsOf(interval.lane)
    .filter(({ strand }) => strand === interval.strand);
  const words = drawing.traceIndex.trace.data.guide?.words;
  const names = getBandLabels(interval, words?.term);
  const tone = isWaiting(interval) ? 'waiting' : 'busy';
  // A stored value is more informative than a state name, so the value gets the space.
  const isHolding = getLaneValues(drawing.traceIndex, drawing.options).lanes.has(interval.lane);
  const makesRoom = isHolding && term === null && tone === 'busy';
  return rows.flatMap((row): BandMark[] => {
    const start = drawing.traceIndex.trace.data.isStepwise ? interval.step : -1;
    const box = intervalBox(drawing, row, interval, [start, -1]);
    if (term === null && isBlocked(box)) return [];
    // Do not label bands narrower than one character. Most bands of a long run are that narrow.
    const isNamed = !makesRoom && box.right - box.left >= 2 * PADDING;
    const label = isNamed ? placeBandLabel(drawing, row, box, names) : null;
    return [{ ...box, tone, term, stance, label, ...(words && { words }) }];
  });
}

function isLeader({ stance }: StateInterval): boolean {
  return stance === 'leads';
}

/** True if a state's name contains "wait" or "block". The page knows only the names of states. */
function isWaiting({ states, term }: StateInterval): boolean {
  return term === null && states.some((state) => /wait|block/.test(state));
}

/** Candidate labels for a band. */
interface BandLabels {
  /** Labels to try inside the band, from longest to shortest. */
  readonly inside: readonly string[];
  /** Fallback above the band, used if the band is `least` times as wide as the label. */
  readonly above: string;
  readonly least: number;
  /** Last resort, placed at any free position inside the band. */
  readonly shortest?: string;
}

/**
 * Returns a band's candidate labels: the states of all parts, or only the state of the last part,
 * which is closest to the network.
 */
function getBandLabels({ states, term, stance }: StateInterval, termName = 'term'): BandLabels {
  const [allStates, last] = [states.join(' · '), states.at(-1) ?? ''];
  if (term === null) return { inside: [allStates, last], above: last, least: STATE_RATIO };
  // A bare number could be a value, a log index or a step.
  const abbreviated = `${termName.charAt(0)}${term}`;
  if (last === '')
    return { inside: [`${termName} ${term}`, abbreviated], above: '', least: STATE_RATIO };
  const short = `${last} · ${abbreviated}`;
  const least = stance === 'leads' ? LEADER_RATIO : TERM_RATIO;
  return {
    inside: [`${allStates} · ${termName} ${term}`, short],
    // The legend explains a follower's band, and the space above it is better left to messages.
    above: stance === 'follows' ? '' : short,
    least,
    shortest: abbreviated,
  };
}

function layOutBlockedBands(drawing: Drawing, block: BlockedInterval): BandMark[] {
  const row = drawing.plot.rowOf(block.event);
  if (!row) return [];
  const box = intervalBox(drawing, row, block);
  const { state, isNamed } = block;
  const inside = isNamed ? [state] : [`blocked: ${state}`, 'blocked'];
  const above = isNamed ? state : 'blocked';
  const label = placeBandLabel(drawing, row, box, { inside, above, least: TERM_RATIO });
  return [{ ...box, tone: 'blocked', term: null, stance: null, label }];
}

/**
 * Returns the box of an interval on a lane, clipped to slightly beyond the plot area.
 * @param events the events at its ends, or -1; the Story axis may draw them before their instant
 */
export function intervalBox(
  { plot }: Drawing,
  { y, half }: Pick<Row, 'y' | 'half'>,
  interval: { readonly from: number; readonly until: number },
  events: readonly [start: number, end: number] = [-1, -1],
): Box {
  const { area, timeScale } = plot;
  const locate = (at: number, event: number): number =>
    event >= 0 && timeScale.axis === 'story' ? plot.xOf(event) : plot.x(at);
  const left = Math.max(locate(interval.from, events[0]), area.left - 10);
  const right = Math.min(locate(interval.until, events[1]), area.right + 10);
  return { left, right, top: y - half, bottom: y + half };
}

/** Places the first label that fits inside the band, or else above it. */
export function placeBandLabel(
  drawing: Drawing,
  row: Row,
  box: Box,
  { inside, above, least, shortest }: BandLabels,
): Label | null {
  const { plot, placer, furniture } = drawing;
  if (furniture !== 'whole' || row.folded) return null;
  const x = Math.max(box.left, plot.area.left) + PADDING;
  const space = Math.min(box.right, plot.area.right) - x - PADDING;
  const slide = (label: Label): Label | null => {
    const spots = listClearSpots(drawing, label, 'words', x + space + PADDING);
    return findFirst(spots, (spot) => placer.place(label.text, 'words', spot));
  };
  const within = (text: string): Label | null => {
    if (plot.half < 7 || textWidth(text, 'words') > space) return null;
    return slide({ text, x, y: (box.top + box.bottom) / 2, align: 'left' });
  };
  const over = (): Label | null => {
    if (above === '' || textWidth(above, 'words') * least > space) return null;
    return slide({ text: above, x: x - PADDING, y: box.top - LINE_HEIGHT / 2 - 1, align: 'left' });
  };
  const along = (text: string): Label | null => {
    const y = (box.top + box.bottom) / 2;
    const positions = Array.from({ length: MAX_TRIES }, (_none, n) => x + n * FONT_SIZE);
    const last = x + space - textWidth(text, 'words');
    return findFirst(positions, (at) =>
      at > last ? null : placer.place(text, 'words', { x: at, y, align: 'left' }),
    );
  };
  return (
    findFirst(inside, within) ??
    over() ??
    (shortest && plot.half >= DIGIT_HALF_HEIGHT ? along(shortest) : null)
  );
}

/** Opacity of a term's tint: strong for leaders and candidates, faint for followers. */
export const TERM_TINT = { strong: 1, faint: 0.78 } as const;

/** Minimum width at which rounded corners are visible. */
const MIN_ROUNDED_WIDTH = 10;

function paintState(brush: Brush, band: BandMark, palette: Palette): void {
  const { tone } = band;
  if (tone !== 'blocked') {
    brush.globalAlpha = 0.07;
    fillBox(brush, band, palette.ink, band.right - band.left < MIN_ROUNDED_WIDTH ? 0 : 3);
  }
  if (tone !== 'busy') {
    brush.globalAlpha = tone === 'blocked' ? 0.42 : 0.15;
    hatch(brush, band, { color: palette.ink, width: 1 }, tone === 'blocked' ? 4 : 5);
  }
  brush.globalAlpha = 1;
  if (tone === 'blocked') strokeBox(brush, band, { color: palette.soft, width: 1 }, 2);
}

/**
 * The colour shows the term. A leader has a solid outline, a candidate a dashed one, a follower
 * none.
 */
function paintTerm(brush: Brush, band: BandMark, term: number, palette: Palette): void {
  const follows = band.stance === 'follows';
  brush.globalAlpha = follows ? TERM_TINT.faint : TERM_TINT.strong;
  const { tint, edge } = termColors(term, palette);
  fillBox(brush, band, tint, 2);
  brush.globalAlpha = 1;
  if (follows) return;
  const dash = band.stance === 'stands' ? [4, 3] : [];
  strokeBox(brush, band, { color: edge, width: 1.6, dash }, 2);
}

/** Returns the step that began each matching interval. */
function findEntrySteps(
  stateRanges: readonly StateInterval[],
  isOfKind: (interval: StateInterval) => boolean,
): readonly number[] {
  return stateRanges.filter(isOfKind).map(({ step }) => step);
}
