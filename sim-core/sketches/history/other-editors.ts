/**
 * A history as other editors show it. Editors differ on the width of tabs and of some characters,
 * so they may show the calls in another order than the author saw.
 */
import { getItem } from '../../base/checked.ts';
import { formatList } from '../../base/text/format.ts';
import { quoted } from '../../base/text/quoted.ts';
import { CLUSTER } from '../notation/plain-line.ts';
import { reject } from '../notation/rows.ts';
import { nameCalls } from './call-names.ts';
import { createRuler, measureCall, precedes } from './columns.ts';
import type { History, Interval, OtherView } from '../notation/history.ts';
import type { TypedCall } from './scan-row.ts';
import { CELL_WIDTH, isEastAsian, measure, USUAL_DISPLAY, type Display } from './widths.ts';

/** One way in which an editor differs from the usual one. */
interface Difference {
  readonly change: Partial<Display>;
  /** Completes "If …". */
  readonly condition: string;
  readonly fix: string;
}

/**
 * Returns a view for each other order of the calls, those with the fewest differences first.
 * @param typed the source of each call
 */
export function listOtherViews(history: History, typed: readonly TypedCall[]): OtherView[] {
  const editors = listEditors([...new Set(typed.map(({ row }) => row.written))]);
  if (editors.length === 0) return [];
  const names = nameCalls(history);
  const pairs = listPairs(history);
  const usual = pairs.map((pair) => relate(history.calls, pair));
  const seen = new Set([usual.join()]);
  return editors.flatMap((differences) => {
    const changes = differences.map(({ change }) => change);
    const ruler = createRuler(Object.assign({}, USUAL_DISPLAY, ...changes));
    const intervals = typed.map((call) => measureCall(call, ruler));
    const relations = pairs.map((pair) => relate(intervals, pair));
    if (seen.has(relations.join())) return [];
    seen.add(relations.join());
    const at = relations.findIndex((relation, index) => relation !== usual[index]);
    const [a, b] = getItem(pairs, at);
    const { row, first } = getItem(typed, b);
    const conditions = formatList(differences.map(({ condition }) => condition));
    const message =
      `The answer depends on the editor. Lightcone reads that ${names[a]} ${usual[at]} ` +
      `${names[b]}. If ${conditions}, it ${relations[at]} that call. ` +
      differences.map(({ fix }) => fix).join(' ');
    return { history: moveCalls(history, intervals), problem: reject(row, first, message) };
  });
}

/** Returns each combination of the differences that affect these lines. */
function listEditors(lines: readonly string[]): Difference[][] {
  const text = lines.join('');
  const clusters = /[^\t -~]/.test(text) ? [...new Set(text.match(CLUSTER))] : [];
  const kinds = [
    listTabWidths(lines),
    findDifference(clusters, { hasSpacingMarks: true }),
    findDifference(clusters, { splitsEmoji: true }),
    findDifference(clusters, { widens: isEastAsian(text) ? 'all' : 'symbols' }),
  ];
  let editors: Difference[][] = [[]];
  for (const kind of kinds) {
    editors = [...editors, ...editors.flatMap((others) => kind.map((one) => [...others, one]))];
  }
  return editors.slice(1).sort((a, b) => a.length - b.length);
}

function listTabWidths(lines: readonly string[]): Difference[] {
  const tabbed = lines.filter((line) => line.includes('\t'));
  if (tabbed.length === 0) return [];
  return (tabbed.length === lines.length ? [4, 2, CELL_WIDTH] : [4, 2]).map((tab) => ({
    change: { tab },
    condition:
      tab === CELL_WIDTH
        ? 'tabs separate table cells'
        : `tabs are ${tab} columns wide instead of ${USUAL_DISPLAY.tab}`,
    fix: 'Replace the tabs with spaces.',
  }));
}

function findDifference(clusters: readonly string[], change: Partial<Display>): Difference[] {
  const other = { ...USUAL_DISPLAY, ...change };
  const cluster = clusters.find((one) => measure(one, other) !== measure(one, USUAL_DISPLAY));
  if (cluster === undefined) return [];
  const widths = `${measure(cluster, other)} instead of ${measure(cluster, USUAL_DISPLAY)}`;
  const condition = `${quoted(cluster)} has a width of ${widths}`;
  const fix = `Replace characters such as ${quoted(cluster)}, or move the calls further.`;
  return [{ change, condition, fix }];
}

type Pair = readonly [number, number];

/** Only the order of two rows' calls on one key can change whether a history is linearizable. */
function listPairs({ calls }: History): Pair[] {
  return calls.flatMap((first, a) => {
    return calls.flatMap(({ key, process }, b): Pair[] => {
      return a < b && key === first.key && process !== first.process ? [[a, b]] : [];
    });
  });
}

function relate(intervals: readonly Interval[], [a, b]: Pair): string {
  const first = getItem(intervals, a);
  const second = getItem(intervals, b);
  if (precedes(first, second)) return 'precedes';
  return precedes(second, first) ? 'follows' : 'overlaps';
}

function moveCalls(history: History, intervals: readonly Interval[]): History {
  const moved = history.calls.map((call, index) => ({ ...call, ...getItem(intervals, index) }));
  const calls = moved.toSorted((a, b) => a.start - b.start);
  const blanks = history.blanks.map((call) => calls.indexOf(getItem(moved, call)));
  return { ...history, calls, blanks };
}
