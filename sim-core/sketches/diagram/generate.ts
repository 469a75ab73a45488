/** Generator of diagrams. It plays a random run, and then looks for cuts of the wanted kind. */
import { assert } from '../../base/assert.ts';
import { getItem } from '../../base/checked.ts';
import type { Dice, Level } from '../notation/dice.ts';
import { splitRows } from '../notation/rows.ts';
import { isBefore, listConcurrent } from './clocks.ts';
import { findCrossings } from './cuts.ts';
import type { Diagram } from '../notation/diagram.ts';
import { readDiagram } from './read.ts';

interface Size {
  readonly processes: number;
  readonly messages: number;
  readonly locals: number;
  readonly cuts: number;
  readonly clocks: string;
}

const SIZES: Readonly<Record<Level, Size>> = {
  1: { processes: 2, messages: 3, locals: 1, cuts: 1, clocks: 'lamport, vector' },
  2: { processes: 3, messages: 4, locals: 2, cuts: 1, clocks: 'lamport, vector' },
  3: { processes: 4, messages: 6, locals: 2, cuts: 2, clocks: 'vector' },
};

const PROCESSES = ['P', 'Q', 'R', 'S'];
/** Without l, m and o, which look like digits or messages. */
const EVENTS = 'abcdefghijknpq';

const MAX_RUNS = 10_000;
const CUTS_PER_RUN = 24;

/** The bits of `turn` say which cuts are consistent. */
export function generateDiagram(dice: Dice, level: Level, turn: number): string {
  const size = SIZES[level];
  const wanted = [turn % 2 === 0, turn % 4 < 2].slice(0, size.cuts);
  for (let run = 0; ; run += 1) {
    assert(run < MAX_RUNS, 'some random run has cuts of the wanted kinds');
    const lanes = playRun(dice, size);
    const lengths = lanes.map((lane) => lane.length);
    if (Math.min(...lengths) < 2 || Math.max(...lengths) > Math.min(...lengths) + 2) continue;
    const diagram = read(writeLanes(lanes, []));
    const events = listInteresting(diagram);
    const cuts: number[][] = [];
    for (const isConsistent of wanted) cuts.push(...findCut(dice, diagram, isConsistent, cuts[0]));
    if (events.length === 0 || cuts.length < wanted.length) continue;
    const ask = `ask: cut, concurrent ${dice.pick(events)}, ${size.clocks}`;
    return `${writeLanes(lanes, cuts)}\n${ask}`;
  }
}

/** Returns the words of each row. Events are named row by row, so the names reveal no order. */
function playRun(dice: Dice, size: Size): string[][] {
  const lanes = Array.from({ length: size.processes }, (): string[] => []);
  const inFlight: { readonly message: number; readonly to: number }[] = [];
  let sent = 0;
  let locals = 0;
  for (;;) {
    const unsent = size.messages - sent;
    const unplaced = size.locals - locals;
    const moves = unsent + unplaced + 2 * inFlight.length;
    if (moves === 0) break;
    const move = dice.below(moves);
    const process = dice.below(size.processes);
    if (move < unsent) {
      sent += 1;
      const to = (process + 1 + dice.below(size.processes - 1)) % size.processes;
      inFlight.push({ message: sent, to });
      getItem(lanes, process).push(`>${sent}`);
    } else if (move < unsent + unplaced) {
      locals += 1;
      getItem(lanes, process).push('');
    } else {
      const { message, to } = getItem(inFlight.splice(dice.below(inFlight.length), 1), 0);
      getItem(lanes, to).push(`<${message}`);
    }
  }
  const sends = lanes.flat().filter((word) => word.startsWith('>'));
  let named = 0;
  return lanes.map((lane) =>
    lane.map((word) => {
      const message = word && `${word[0]}m${sends.indexOf(`>${word.slice(1)}`) + 1}`;
      return EVENTS.charAt(named++) + message;
    }),
  );
}

/** Lists the events that are concurrent with some events of other rows, but not with all. */
function listInteresting({ events }: Diagram): string[] {
  const interesting = events.filter((event) => {
    const others = events.filter(({ process }) => process !== event.process);
    const isOrdered = others.some((one) => isBefore(one, event) || isBefore(event, one));
    return isOrdered && listConcurrent(events, event).length > 0;
  });
  return interesting.map(({ name }) => name);
}

/**
 * Returns one cut or none. The cut leaves events on both sides in each row, and its rows end at
 * similar times, so that its slant does not give the answer away.
 * @param earlier a cut that this one follows without crossing it
 */
function findCut(
  dice: Dice,
  diagram: Diagram,
  isConsistent: boolean,
  earlier: readonly number[] = [],
): number[][] {
  const rows = diagram.processes.map((_, process) =>
    diagram.events.filter((event) => event.process === process),
  );
  for (let attempt = 0; attempt < CUTS_PER_RUN; attempt += 1) {
    const counts = rows.map((row) => 1 + dice.below(row.length - 1));
    const gaps = counts.map((count, process) => count - (earlier[process] ?? 0));
    if (Math.min(...gaps) < 0 || gaps.filter((gap) => gap > 0).length < 2) continue;
    const times = rows.map((row, process) => getItem(row, getItem(counts, process) - 1).lamport);
    const { backwards } = findCrossings(diagram, { name: '', counts });
    const isSteep = Math.max(...times) - Math.min(...times) <= 3;
    if (isSteep && backwards.length === (isConsistent ? 0 : 1)) return [counts];
  }
  return [];
}

function writeLanes(lanes: readonly string[][], cuts: readonly number[][]): string {
  const rows = lanes.map((lane, process) => {
    const words = lane.flatMap((word, position) => [
      word,
      ...cuts.flatMap((counts, cut) =>
        counts[process] === position + 1 ? `|${cuts.length > 1 ? cut + 1 : ''}` : [],
      ),
    ]);
    return `${getItem(PROCESSES, process)}: ${words.join(' ')}`;
  });
  return rows.join('\n');
}

function read(text: string): Diagram {
  const split = splitRows(text);
  const diagram = split.ok ? readDiagram(split.value.rows) : split;
  assert(diagram.ok, 'a generated diagram is valid');
  return diagram.value;
}
