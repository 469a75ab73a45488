/** State bands: intervals of a lane during which a node is in one state, or is blocked. */
import type { DisplayNames } from '../../../../sim-core/trace/guide.ts';
import {
  fillBox,
  getCornerRadius,
  hatch,
  strokeBox,
  drawLabel,
  type Brush,
} from '../../../model/canvas/brush.ts';
import {
  getThreadActivity,
  type BlockedInterval,
} from '../../../model/trace-index/thread-activity.ts';
import { paintOnLeader, placeAlongBox, placeInBox } from '../placement/box-labels.ts';
import { getLaneBoxes, isNameless, showsDetails, type LaneBox } from '../placement/lane-boxes.ts';
import type { Drawing } from '../../plot/drawing.ts';
import { contains, type Box, type Label } from '../../../model/canvas/geometry.ts';
import { labelBox } from '../../../model/canvas/label-placer.ts';
import { BAR, boxPath, type LegendEntry } from '../../plot/legend-entry.ts';
import { termColors, type Palette, type TermColors } from '../../../model/canvas/palette.ts';
import type { Row } from '../../plot/row-layout.ts';
import type { StateInterval } from '../../../model/trace-index/state-intervals.ts';
import type { ElectionRole } from '../../../model/trace-index/terms.ts';
import { getTermName } from '../../../../sim-core/trace/words/term.ts';

export interface BandMark extends Box {
  readonly tone: 'state' | 'blocked';
  /** The term, in protocols that elect a leader. It sets the band's colours. */
  readonly term: number | null;
  readonly stance: ElectionRole | null;
  /** The protocol's own words for a term and for the roles, if it has any. */
  readonly words?: Pick<DisplayNames, 'term' | 'roles'>;
  readonly label: Label | null;
  /** True if arrows pass behind the label, which cannot avoid them in a moving diagram. */
  readonly hasGround?: boolean;
}

interface Bands {
  readonly bands: readonly BandMark[];
}

export const bands = {
  layOut(drawing: Drawing): readonly BandMark[] {
    const { states, blocks } = getLaneBoxes(drawing);
    const blocked = blocks.map((block) => layOutBlockedBand(drawing, block));
    for (const band of blocked) if (band.right - band.left > 1) drawing.placer.block(band);
    const named: NamedSoFar = { terms: new Map(), candidates: new Set() };
    return [...states.map((state) => layOutStateBand(drawing, state, named)), ...blocked];
  },

  paint(brush: Brush, { bands }: Bands, palette: Palette): void {
    for (const band of bands) if (band.tone === 'state') paintState(brush, band, palette);
  },

  /** Painted over the values, which show through the hatching. */
  paintBlocked(brush: Brush, { bands }: Bands, palette: Palette): void {
    for (const band of bands.filter(({ tone }) => tone === 'blocked')) {
      brush.globalAlpha = 0.22;
      hatch(brush, band, { color: palette.ink, width: 1 }, 6);
      brush.globalAlpha = 1;
      strokeBox(brush, band, { color: palette.soft, width: 1 }, getCornerRadius(band));
    }
  },

  paintWords(brush: Brush, { bands }: Bands, palette: Palette): void {
    for (const band of bands) if (band.label) paintName(brush, band, band.label, palette);
  },

  legend: [
    {
      kind: 'leads',
      label: 'leader (one colour per term)',
      getLabel({ bands }) {
        const { term = 'term', roles } = bands.find(({ words }) => words)?.words ?? {};
        return `${roles?.leads ?? 'leader'} (one colour per ${term})`;
      },
      swatch: [{ path: BAR, color: 'term0', fill: 'term0' }],
      isPresent: ({ bands }) => bands.some(({ stance }) => stance === 'leads'),
      isLabelled: ({ bands }) =>
        bands.some(({ stance, label }) => label !== null && stance === 'leads'),
      findEvents: ({ states }) => findEntrySteps(states, ({ stance }) => stance === 'leads'),
    },
    {
      kind: 'stands',
      label: 'candidate',
      swatch: [{ path: BAR, color: 'term0', fill: 'term0Soft', dash: '3 2' }],
      isPresent: ({ bands }) => bands.some(({ stance }) => stance === 'stands'),
      isLabelled: ({ bands }) =>
        bands.some(({ stance, label }) => label !== null && stance === 'stands'),
      findEvents: ({ states }) => findEntrySteps(states, ({ stance }) => stance === 'stands'),
    },
    {
      kind: 'follows',
      label: 'follower',
      getLabel: ({ bands }) =>
        bands.find(({ words }) => words)?.words?.roles?.follows ?? 'follower',
      swatch: [{ path: BAR, fill: 'term0Soft', width: 0 }],
      isPresent: ({ bands }) => bands.some(({ stance }) => stance === 'follows'),
      isLabelled: ({ bands }) =>
        bands.some(({ stance, label }) => label !== null && stance === 'follows'),
      findEvents: ({ states }) => findEntrySteps(states, ({ stance }) => stance === 'follows'),
    },
    {
      kind: 'blocked',
      label: 'blocked',
      swatch: [
        { path: boxPath(1, 2, [24, 10], 2), color: 'soft' },
        { path: 'M2 11l7-9M7 12l8-10M12 12l8-10M17 12l7-9', color: 'soft' },
      ],
      isPresent: ({ bands }) => bands.some(({ tone }) => tone === 'blocked'),
      isLabelled: ({ bands }) =>
        bands.some(({ tone, label }) => label !== null && tone === 'blocked'),
      findEvents: (traceIndex) => getThreadActivity(traceIndex).blocks.map(({ event }) => event),
    },
  ] satisfies readonly LegendEntry<Bands>[],
};

/** No name fits a narrower band. */
const MIN_NAMED = 16;
/** A leader's label may extend this far beyond a narrow band. */
const LEADER_OVERHANG = 40;

/** What earlier labels have said, and the next need not repeat. */
interface NamedSoFar {
  readonly terms: Map<Row, number | null>;
  readonly candidates: Set<string>;
}

function layOutStateBand(
  drawing: Drawing,
  { row, box, interval }: LaneBox<StateInterval>,
  named: NamedSoFar,
): BandMark {
  // It is only the ground for the lane's values.
  if (isNameless(interval)) return { ...box, tone: 'state', term: null, stance: null, label: null };
  const { term, stance, states } = interval;
  const { guide } = drawing.traceIndex.trace.data;
  const words = guide?.words;
  if (term === null && box.right - box.left < MIN_NAMED)
    return { ...box, tone: 'state', term, stance, label: null };
  // The last part is the closest to the network.
  const names = [...new Set([states.join(', '), ...states.slice(-1)])].filter(Boolean);
  const termName = `${getTermName(guide, row.name)} ${term}`;
  const withTerm = names.map((name) => `${name}, ${termName}`);
  const isLeader = stance === 'leads';
  const isNew = term !== null && (isLeader || named.terms.get(row) !== term);
  // Only colour would show a new term. A candidate's outline is known once it has been named.
  const hasShape = names.some((name) => name === 'follower' || named.candidates.has(name));
  const full = hasShape ? [...withTerm, termName] : [...withTerm, ...names, termName];
  const wanted = { texts: isNew ? full : names, face: isLeader ? 'value' : 'words' } as const;
  const wider = { ...box, right: box.right + (isLeader ? LEADER_OVERHANG : 0) };
  const mayLeave = (isLeader || stance === 'stands' || showsDetails(drawing)) && !row.folded;
  const label =
    placeInBox(drawing, box, wanted) ?? (mayLeave ? placeAlongBox(drawing, wider, wanted) : null);
  if (label && !names.includes(label.text)) named.terms.set(row, term);
  if (stance === 'stands' && label && label.text !== termName) named.candidates.add(names[0]!);
  return { ...box, tone: 'state', term, stance, label, ...(words && { words }) };
}

function layOutBlockedBand(
  drawing: Drawing,
  { row, box, interval }: LaneBox<BlockedInterval>,
): BandMark {
  const { state, isNamed } = interval;
  const texts = isNamed ? [state] : [`blocked: ${state}`, 'blocked'];
  const label =
    placeInBox(drawing, box, { texts, face: 'words' }) ??
    (row.folded ? null : placeAlongBox(drawing, box, { texts: texts.slice(-1), face: 'words' }));
  return { ...box, tone: 'blocked', term: null, stance: null, label };
}

/** The colour shows the term. A leader's box is filled, and a candidate's has a dashed outline. */
function paintState(brush: Brush, band: BandMark, palette: Palette): void {
  const { tint, edge } = getColors(band, palette);
  const radius = getCornerRadius(band);
  fillBox(brush, { ...band, right: band.right - 1 }, band.stance === 'leads' ? edge : tint, radius);
  if (band.stance === 'stands')
    strokeBox(brush, band, { color: edge, width: 1.4, dash: [4, 3] }, radius);
}

function getColors({ term, stance }: BandMark, palette: Palette): TermColors {
  const edge = stance === 'leads' ? palette.ink : palette.soft;
  return term === null ? { tint: palette.lane, edge } : termColors(term, palette);
}

function paintName(brush: Brush, band: BandMark, label: Label, palette: Palette): void {
  const { term, stance, tone } = band;
  const isInside = contains(band, label);
  if (isInside && stance === 'leads') return paintOnLeader(brush, label, term, palette);
  const { tint, edge: color } = getColors(band, palette);
  if (band.hasGround) fillBox(brush, labelBox(label.text, 'words', label), tint, 3);
  const halo = isInside && tone === 'state' ? {} : { halo: palette.paper };
  drawLabel(brush, label, { face: 'words', color, ...halo });
}

/** Returns the step that began each matching interval. */
function findEntrySteps(
  stateRanges: readonly StateInterval[],
  isOfKind: (interval: StateInterval) => boolean,
): readonly number[] {
  return stateRanges.filter(isOfKind).map(({ step }) => step);
}
