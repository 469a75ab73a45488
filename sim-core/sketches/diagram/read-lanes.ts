/** The rows of a diagram that are processes, and those that list messages between their events. */
import { accept, findRepeatedName, isSetting, nameByFirstWord, reject } from '../notation/rows.ts';
import type { Row, SketchResult } from '../notation/rows.ts';
import { NAME, readTokens, type EventToken, type Token } from './tokens.ts';

const MAX_PROCESSES = 10;

export interface Lane {
  readonly row: Row;
  readonly tokens: readonly Token[];
}

/** Arrows between events, such as `a->b->c`. */
export interface Chain extends EventToken {
  /** The name in `m1: a->b`, or ''. */
  readonly message: string;
}

export function readLanes(rows: readonly Row[]): SketchResult<{ lanes: Lane[]; listed: Chain[] }> {
  const isCutName = createCutNameTest(rows);
  const lanes: Lane[] = [];
  const listed: Chain[] = [];
  for (const row of rows.map(nameProcess)) {
    const start = row.text.search(/\S/);
    if (isSetting(row, 'initial', 'initially')) {
      return reject(row, start, 'The clocks of a diagram start at 0. Delete this row.');
    }
    if (row.name === '' && !isList(row)) return reject(row, start, NAMELESS);
    const tokens = readTokens(row, isCutName);
    if (!tokens.ok) return tokens;
    const events = tokens.value.filter((token) => token.is === 'event');
    const message = isOneMessage(events, lanes) && !isList(row) ? row.name : '';
    if (message !== '' || isList(row)) listed.push(...events.map((one) => ({ ...one, message })));
    else lanes.push({ row, tokens: tokens.value });
  }
  if (lanes.length === 0) return reject({ line: 1 }, 0, NAMELESS);
  const excess = lanes[MAX_PROCESSES];
  if (excess) return reject(excess.row, 0, `A diagram can have ${MAX_PROCESSES} processes.`);
  return findRepeatedName(lanes.map(({ row }) => row)) ?? accept({ lanes, listed });
}

const NAMELESS = 'Start the row with a name and a colon, as in “P: a b c”.';

/** A name such as `A` or `p1` needs no colon. Any other first word may be an event. */
function nameProcess(row: Row): Row {
  const named = nameByFirstWord(row);
  return /^(?:[A-Z]|[PpNn]\d+)$/.test(named.name) && !isList(row) ? named : row;
}

function isList(row: Row): boolean {
  if (row.name !== '') return isSetting(row, 'message', 'messages');
  return /^\s*[^\s<>]+?\s*(?:-+>|<-|[→←])/.test(row.text);
}

/** True for the one arrow of `m1: a->b`, whose first event an earlier row has. */
function isOneMessage([first, second]: readonly EventToken[], lanes: readonly Lane[]): boolean {
  if (!first || second || first.name === '' || first.arrows.length !== 1) return false;
  return lanes.some(({ tokens }) => tokens.some(({ name }) => name === first.name));
}

/** In `a |b`, b is an event. It names the cut if it is a number, or if another row has it too. */
function createCutNameTest(rows: readonly Row[]): (name: string) => boolean {
  const afterBar = new RegExp(String.raw`(?<=\|)${NAME}`, 'gu');
  const words = rows.flatMap(({ text }) => [...new Set(text.match(afterBar))]);
  return (name) => /^\d+$/.test(name) || words.indexOf(name) !== words.lastIndexOf(name);
}
