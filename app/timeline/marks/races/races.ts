/**
 * Races: pairs of deliveries whose order decides a verdict. Each delivery gets a diamond, and a
 * lettered bracket joins the pair.
 *
 *          ┌─────(a)─────┐
 *     ─────◆──────◆──────◆──────◆───
 *                 └─────(b)─────┘
 */
import {
  fillDisc,
  fillPath,
  strokePath,
  drawLabel,
  type Brush,
} from '../../../model/canvas/brush.ts';
import {
  boxAround,
  diamond,
  distance,
  type Label,
  type Point,
} from '../../../model/canvas/geometry.ts';
import type { Palette } from '../../../model/canvas/palette.ts';
import type { Drawing, DiagramRace } from '../../plot/drawing.ts';
import type { LegendEntry } from '../../plot/legend-entry.ts';
import type { Plot } from '../../plot/plot.ts';
import type { Row } from '../../plot/row-layout.ts';

export interface RaceMarks {
  readonly diamonds: readonly Point[];
  readonly brackets: readonly Bracket[];
}

interface Bracket {
  readonly race: DiagramRace;
  /** Path from the first delivery, parallel to the lane, to the second. */
  readonly path: readonly [Point, Point, Point, Point];
  readonly badge: Label;
}

interface Races {
  readonly races: RaceMarks;
}

export const races = {
  layOut({ plot, placer, races: shown }: Drawing): RaceMarks {
    const { left, right } = plot.area;
    const diamonds = [...new Set(shown.flatMap(raceEvents))].flatMap((event) => {
      const x = plot.xOf(event);
      const row = plot.rowOf(event);
      return row && left <= x && x <= right ? [{ x, y: row.y }] : [];
    });
    const brackets: Bracket[] = [];
    for (const race of shown) brackets.push(...layOutBracket(plot, race, brackets));
    for (const spot of [...diamonds, ...brackets.map(({ badge }) => badge)]) {
      placer.block(boxAround(spot, 2 * BADGE, 2 * BADGE));
    }
    return { diamonds, brackets };
  },

  paint(brush: Brush, { races: { diamonds, brackets } }: Races, palette: Palette): void {
    for (const { path } of brackets) strokePath(brush, path, { color: palette.bad, width: 1.6 });
    for (const spot of diamonds) {
      fillPath(brush, diamond(spot, DIAMOND + 2), palette.paper);
      fillPath(brush, diamond(spot, DIAMOND), palette.bad);
    }
  },

  paintWords(brush: Brush, { races: { brackets } }: Races, palette: Palette): void {
    for (const { badge } of brackets) {
      brush.fillStyle = palette.bad;
      fillDisc(brush, badge.x, badge.y, BADGE);
      drawLabel(brush, badge, { face: 'value', color: palette.paper });
    }
  },

  /** Returns the race whose letter is at the point. */
  raceAt({ races: { brackets } }: Races, point: Point): DiagramRace | null {
    return brackets.find(({ badge }) => distance(badge, point) <= BADGE + 3)?.race ?? null;
  },

  legend: [
    {
      kind: 'races',
      label: 'racing deliveries',
      swatch: [
        { path: 'M5 9V2h16v7', color: 'bad' },
        { path: 'M5 7l3 3-3 3-3-3zM21 7l3 3-3 3-3-3z', color: 'bad', fill: 'bad' },
      ],
      isPresent: ({ races: { diamonds } }) => diamonds.length > 0,
      findEvents: (_traceIndex, shown) => shown.races.flatMap(raceEvents),
    },
  ] satisfies readonly LegendEntry<Races>[],
};

/** Radii of a diamond and of a letter badge. */
const DIAMOND = 6.5;
const BADGE = 9;
/** Distance from a lane's edge to the first bracket, and between brackets. */
const LEVEL_HEIGHT = 2 * BADGE + 1;

function raceEvents({ first, second }: DiagramRace): readonly number[] {
  return [first, second];
}

/** Places a bracket at the nearest free level above or below its lane. */
function layOutBracket(plot: Plot, race: DiagramRace, others: readonly Bracket[]): Bracket[] {
  const row = plot.rowOf(race.first);
  const end = plot.rowOf(race.second);
  const from = plot.xOf(race.first);
  const until = plot.xOf(race.second);
  const left = Math.max(from, plot.area.left);
  const right = Math.min(until, plot.area.right);
  if (race.letter === null || !row || !end || right < left) return [];
  const y = listLevels(plot, row).find((level) =>
    others.every(({ path: [, start, stop] }) => {
      const isApart = stop.x + 2 * BADGE < from || until + 2 * BADGE < start.x;
      return isApart || Math.abs(start.y - level) >= LEVEL_HEIGHT;
    }),
  );
  if (y === undefined) return [];
  const path = [
    { x: from, y: row.y },
    { x: from, y },
    { x: until, y },
    { x: until, y: end.y },
  ] as const;
  const badge = { text: race.letter, x: (left + right) / 2, y, align: 'center' } as const;
  return [{ race, path, badge }];
}

/** Returns the candidate levels, trying the side without operation bars first. */
function listLevels({ area, rows }: Plot, { y, half, row, bars }: Row): readonly number[] {
  const isLast = row > 0 && row === rows.length - 1;
  const side = bars > 0 && !isLast ? 1 : -1;
  return [1, 2, 3, 4]
    .flatMap((level) =>
      [side, -side].map((direction) => y + direction * (half + level * LEVEL_HEIGHT)),
    )
    .filter((level) => BADGE <= level && level <= area.bottom + BADGE);
}
