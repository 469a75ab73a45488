/** The cuts of a diagram: a bar in every row, or a row that names each process's last event. */
import { getItem } from '../../base/checked.ts';
import { quoted } from '../../base/text/quoted.ts';
import { accept, reject, type Row, type SketchResult } from '../notation/rows.ts';
import type { Cut, DiagramEvent } from '../notation/diagram.ts';
import { rejectUnknownEvent } from './messages.ts';
import type { Lane } from './read-lanes.ts';
import { findLabel, readTokens, rejectLabel, type Label } from './tokens.ts';

const MAX_CUTS = 6;

interface TypedCut extends Cut {
  readonly label: Label;
}

const CUT_ROW = /^cut(?:\s+|(?=\d)|$)(.*)$/i;

export function isCutRow({ name }: Row): boolean {
  return CUT_ROW.test(name);
}

export function readCuts(
  lanes: readonly Lane[],
  rows: readonly Row[],
  events: readonly DiagramEvent[],
): SketchResult<Cut[]> {
  const bars = readBars(lanes);
  if (!bars.ok) return bars;
  const typed = bars.value;
  for (const row of rows) {
    const cut = readFrontier(row, lanes.length, events);
    if (!cut.ok) return cut;
    typed.push(cut.value);
  }
  const excess = typed[MAX_CUTS];
  if (excess) return rejectLabel(excess.label, `A diagram can have ${MAX_CUTS} cuts.`);
  const cuts: Cut[] = [];
  for (const [position, { name: given, counts, label }] of typed.entries()) {
    const name = given === '' && typed.length > 1 ? String(position + 1) : given;
    if (cuts.some((cut) => cut.name === name)) {
      return rejectLabel(label, `Two cuts are named ${quoted(name)}. Rename one.`);
    }
    cuts.push({ name, counts });
  }
  return accept(cuts);
}

/** The nth bar of a name belongs to the same cut in every row. */
function readBars(lanes: readonly Lane[]): SketchResult<TypedCut[]> {
  const cuts = new Map<string, { label: Label; counts: Map<number, number> }>();
  for (const [process, { tokens }] of lanes.entries()) {
    const bars = tokens.filter((token) => token.is === 'bar');
    for (const [position, bar] of bars.entries()) {
      const earlier = bars.slice(0, position).filter(({ name }) => name === bar.name);
      const id = `${bar.name} ${earlier.length}`;
      const cut = cuts.get(id) ?? { label: bar, counts: new Map<number, number>() };
      cut.counts.set(process, tokens.indexOf(bar) - position);
      cuts.set(id, cut);
    }
  }
  const typed: TypedCut[] = [];
  for (const { label, counts } of cuts.values()) {
    const missed = lanes.find((_, process) => !counts.has(process))?.row;
    if (missed) {
      const problem = `The cut in row ${label.row.line} does not cross ${missed.name}.`;
      const advice = `Put ${quoted(`|${label.name}`)} in every process’s row.`;
      return reject(missed, missed.text.trimEnd().length, `${problem} ${advice}`);
    }
    typed.push({ name: label.name, counts: [...counts.values()], label });
  }
  return accept(typed);
}

function readFrontier(
  row: Row,
  processes: number,
  events: readonly DiagramEvent[],
): SketchResult<TypedCut> {
  const tokens = readTokens(row, () => false);
  if (!tokens.ok) return tokens;
  const counts = Array.from({ length: processes }, () => 0);
  for (const token of tokens.value) {
    if (token.name === '' || token.is === 'bar' || token.arrows.length > 0) {
      return rejectLabel(token, 'This row names the last event of each process, as in “cut: b e”.');
    }
    const event = events[findLabel(events, token.name)];
    if (!event) return rejectUnknownEvent(token);
    const { process, vector } = event;
    counts[process] = Math.max(getItem(counts, process), getItem(vector, process));
  }
  const name = CUT_ROW.exec(row.name)?.[1] ?? '';
  return accept({ name, counts, label: { name, row, index: 0 } });
}
