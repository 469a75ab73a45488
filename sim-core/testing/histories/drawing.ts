/**
 * ASCII notation for histories, as in papers. Each line is a client and each column is a moment.
 *
 *     A  |--- w1 ---|   |- y:w2 -|        the key is x, or the name before the colon
 *     B       |-- r1 --|     |- r2? -|    ?  its outcome is unknown
 *     C  |- c1>2! -|    |- w3* -|         !  the object rejected it    *  it failed, without effect
 *
 *     register   w1    writes 1             set      a1    adds 1
 *                r1    reads 1                       x1    removes 1
 *                r     reads nothing                 s1+   finds 1 in it
 *                c1>2  swaps 1 for 2                 s1-   does not
 *     queue      e1    enqueues 1                    m1,2  reads all of it
 *                d1    dequeues 1           entry    P1    puts 1, where there is nothing yet
 *                d-    finds it empty                G1    gets 1
 *     mutex      L     acquires it                   U1    updates it to 1
 *                Lme   acquires it by name           X     removes it
 *                Z     releases it          text     p1    puts 1
 *     counter    +1    adds 1                        t1    appends 1
 *                +1=3  and returns 3                 g1    gets 1
 *                =3    reads 3
 *
 * Values are strings, except for a counter's. Two operations that touch in a column are concurrent.
 */
import type { Json } from '../../base/json.ts';
import type { HistoryOperation } from '../../checkers/histories/history.ts';

/** Parses the text after an operation's letter into the fields that a model sees. */
type OperationParser = (text: string) => Partial<HistoryOperation>;

const PARSERS: { readonly [letter: string]: OperationParser } = {
  w: (value) => ({ name: 'write', args: { value } }),
  r: (value) => ({ name: 'read', value: value === '' ? null : value }),
  c: (text) => ({ name: 'cas', args: parseSwap(text), error: 'mismatch' }),
  e: (value) => ({ name: 'enqueue', args: { value } }),
  d: (value) => ({ name: 'dequeue', value, error: 'empty' }),
  a: (element) => ({ name: 'add', args: { element } }),
  x: (element) => ({ name: 'remove', args: { element } }),
  s: (text) => ({
    name: 'contains',
    args: { element: text.replace('+', '') },
    value: text.endsWith('+'),
  }),
  m: (text) => ({ name: 'read', value: text.split(',').filter((element) => element !== '') }),
  L: (owner) => ({ name: 'acquire', args: ownerArgs(owner), error: 'held' }),
  Z: (owner) => ({ name: 'release', args: ownerArgs(owner), error: 'not_held' }),
  '+': (text) => {
    const [by = '', sum] = text.split('=');
    return { name: 'add', args: { by: Number(by) }, value: sum === undefined ? null : Number(sum) };
  },
  '=': (text) => ({ name: 'read', value: Number(text) }),
  p: (value) => ({ name: 'put', args: { value } }),
  t: (value) => ({ name: 'append', args: { value } }),
  g: (value) => ({ name: 'get', value }),
  P: (content) => ({ name: 'put', args: { content }, error: 'alias_already_exists' }),
  G: (value) => ({ name: 'get', value, error: 'alias_not_found' }),
  U: (content) => ({ name: 'update', args: { content } }),
  X: () => ({ name: 'remove', error: 'alias_not_found' }),
};

const OPERATION = /\|[- ]*(?:(\w+):)?([a-zA-Z+=])([^|\s?!*]*?)([?!*]?)[- ]*\|/g;

/** Parses a drawing into a history, in order of invocation. */
export function parseDrawing(drawing: string): HistoryOperation[] {
  const lines = drawing.split('\n').filter((line) => line.trim() !== '');
  return assignEventIndexes(lines.flatMap(parseLine));
}

/** An operation between two moments, which it may share with other operations. */
export interface TimedOperation {
  readonly operation: HistoryOperation;
  readonly from: number;
  readonly until: number;
  /** The moment at which it takes effect, or `null` if it does not or that is unknown. */
  readonly at: number | null;
}

/** Replaces the operations' moments with distinct event indexes. */
export function assignEventIndexes(operations: readonly TimedOperation[]): HistoryOperation[] {
  const moments = operations.flatMap(({ from, at, until }, index) => [
    { place: index, moment: from, turn: 0 },
    ...(at === null ? [] : [{ place: index, moment: at, turn: 1 }]),
    { place: index, moment: until, turn: 2 },
  ]);
  moments.sort((a, b) => a.moment - b.moment || a.turn - b.turn || a.place - b.place);
  const numbers = new Map(moments.map(({ place, turn }, number) => [`${place} ${turn}`, number]));
  const done = operations.map(({ operation }, index) => ({
    ...operation,
    begun: numbers.get(`${index} 0`) ?? -1,
    point: numbers.get(`${index} 1`) ?? -1,
    ended: operation.outcome === 'info' ? Infinity : (numbers.get(`${index} 2`) ?? -1),
  }));
  return done.toSorted((a, b) => a.begun - b.begun);
}

/** Creates an operation. By default, A runs it on x, and it succeeds and returns null. */
export function createOperation(fields: Partial<HistoryOperation>): HistoryOperation {
  return {
    node: 'A',
    process: 0,
    name: '',
    key: 'x',
    args: {},
    request: '',
    begun: -1,
    ended: Infinity,
    outcome: 'ok',
    value: null,
    error: '',
    point: -1,
    ...fields,
  };
}

function parseLine(line: string): TimedOperation[] {
  const node = line.trim().charAt(0);
  let process = 0;
  return [...line.matchAll(OPERATION)].map((match) => {
    const [whole, key = 'x', letter = '', text = '', mark = ''] = match;
    const read = PARSERS[letter];
    if (!read) throw new Error(`Unknown operation ${letter} in a drawing.`);
    const isRejected = mark === '!' || (letter === 'd' && text === '' && mark === '');
    const operation = withOutcome(
      createOperation({ node, process, key, ...read(text) }),
      mark,
      isRejected,
    );
    // After an operation with an unknown outcome, the client continues as a new process.
    if (operation.outcome === 'info') process++;
    return { operation, from: match.index, until: match.index + whole.length - 1, at: null };
  });
}

function withOutcome(
  operation: HistoryOperation,
  mark: string,
  isRejected: boolean,
): HistoryOperation {
  if (isRejected) return { ...operation, outcome: 'fail', value: null };
  if (mark === '?') return { ...operation, outcome: 'info', value: null, error: '' };
  if (mark === '*') return { ...operation, outcome: 'fail', value: null, error: 'unreachable' };
  return { ...operation, error: '' };
}

function parseSwap(text: string): { readonly from: Json; readonly to: Json } {
  const [from = '', to = ''] = text.split('>');
  return { from, to };
}

function ownerArgs(owner: string): HistoryOperation['args'] {
  return owner === '' ? {} : { owner };
}
