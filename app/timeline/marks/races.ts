/**
 * Races: pairs of deliveries whose order decides a verdict. Each delivery gets a diamond, and a
 * lettered bracket joins the pair.
 *
 *          ┌─────(a)─────┐
 *     ─────◆──────◆──────◆──────◆───
 *                 └─────(b)─────┘
 */
import { fillDisc, fillPath, strokePath, write, type Brush } from '../../canvas/brush.ts';
import { boxAbout, diamond, distance, type Label, type Point } from '../../canvas/geometry.ts';
import type { Palette } from '../../canvas/palette.ts';
import type { Drawing, ShownRace } from '../sheet/drawing.ts';
import type { LegendEntry } from '../sheet/legend-entry.ts';
import type { Row, Sheet } from '../sheet/sheet.ts';

export interface RaceMarks {
  readonly diamonds: readonly Point[];
  readonly brackets: readonly Bracket[];
}

interface Bracket {
  readonly race: ShownRace;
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
    const diamonds = [...new Set(shown.flatMap(eventsOf))].flatMap((event) => {
      const [x, row] = [plot.xOf(event), plot.rowOf(event)];
      return row && left <= x && x <= right ? [{ x, y: row.y }] : [];
    });
    const brackets: Bracket[] = [];
    for (const race of shown) brackets.push(...bracketOf(plot, race, brackets));
    for (const spot of [...diamonds, ...brackets.map(({ badge }) => badge)]) {
      placer.block(boxAbout(spot, 2 * BADGE, 2 * BADGE));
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
      write(brush, badge, { face: 'value', color: palette.paper });
    }
  },

  /** Returns the race whose letter is at the point. */
  raceAt({ races: { brackets } }: Races, point: Point): ShownRace | null {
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
      findEvents: (_survey, shown) => shown.races.flatMap(eventsOf),
    },
  ] satisfies readonly LegendEntry<Races>[],
};

/** Radii of a diamond and of a letter badge. */
const DIAMOND = 6.5;
const BADGE = 9;
/** Distance from a lane's edge to the first bracket, and between brackets. */
const STOREY = 2 * BADGE + 1;

function eventsOf({ first, second }: ShownRace): readonly number[] {
  return [first, second];
}

/** Places a bracket at the nearest free level above or below its lane. */
function bracketOf(sheet: Sheet, race: ShownRace, others: readonly Bracket[]): Bracket[] {
  const [row, end] = [sheet.rowOf(race.first), sheet.rowOf(race.second)];
  const [from, until] = [sheet.xOf(race.first), sheet.xOf(race.second)];
  const [left, right] = [Math.max(from, sheet.area.left), Math.min(until, sheet.area.right)];
  if (race.letter === null || !row || !end || right < left) return [];
  const y = storeysOf(sheet, row).find((storey) =>
    others.every(({ path: [, start, stop] }) => {
      const isApart = stop.x + 2 * BADGE < from || until + 2 * BADGE < start.x;
      return isApart || Math.abs(start.y - storey) >= STOREY;
    }),
  );
  if (y === undefined) return [];
  const path = [
    { x: from, y: row.y },
    { x: from, y },
    { x: until, y },
    { x: until, y: end.y },
  ] as const;
  const badge = { text: race.letter, x: (left + right) / 2, y, align: 'center', turn: 0 } as const;
  return [{ race, path, badge }];
}

/** Returns the candidate levels, trying the side without operation bars first. */
function storeysOf({ area, rows }: Sheet, { y, half, row, bars }: Row): readonly number[] {
  const isLast = row > 0 && row === rows.length - 1;
  const side = bars > 0 && !isLast ? 1 : -1;
  return [1, 2, 3, 4]
    .flatMap((storey) => [side, -side].map((way) => y + way * (half + storey * STOREY)))
    .filter((storey) => BADGE <= storey && storey <= area.bottom + BADGE);
}
