/**
 * Random protocols of two nodes, whose behaviour is a table. Each has an `always` claim and an
 * `atEnd` claim for every pair of values, so its verdicts list the states that it can reach.
 */
import { createPicker, type Picker } from '../../../scenarios/testing/random/pick.ts';

/** A node's reaction: its next value, the kinds of messages that it sends, and its timers. */
interface Action {
  readonly value: number;
  readonly sends: readonly number[];
  readonly timers: readonly ('short' | 'long')[];
}

/** The options for each input and each value. The inputs are two kinds of message, then timers. */
type Table = readonly (readonly (readonly Action[])[])[];

export interface RandomProtocol {
  readonly link: 'unordered' | 'fifo' | 'tcp';
  readonly tables: readonly Table[];
  readonly isDurable: boolean;
  readonly loses: boolean;
  readonly duplicates: boolean;
  readonly crash: 'stops' | 'restarts' | null;
  /** Declarations that the enumeration does not model. */
  readonly extras: readonly string[];
}

const VALUES = [0, 1, 2, 3];

/** A node has at most one crash or pause, because some of them exclude each other. */
const OF_FIRST_NODE = [
  "sim.pause('N1', { at: [0, 20], for: [5, 40] });",
  "sim.crash('N1', { afterSending: 'm' });",
  "sim.crash('N1', { at: [0, 25], for: [1, 9] });",
];

const EXTRAS = [
  "sim.crash('N2', { midStep: true, for: [1, 9] });",
  "sim.partition('N1', { at: [0, 20], for: [5, 40] });",
  "sim.partition('N1', { at: [0, 20] });",
  'sim.disk({ syncLatency: [1, 8] });',
  'sim.drift(nodes, [-0.2, 0.2]);',
  `nodes.on('query', (me) => me.reply('value', { value: me.state.value }));
  nodes.run((me) => {
    if (me.index > 0) return;
    const reply = me.call(me.peers[0], 'query', {}, { reply: 'value', timeout: [12, 30] });
    me.state.value = (me.state.value + (reply ? reply.body.value : 1)) % 4;
  });`,
];

/** A protocol with an odd number has extras. */
export function generateProtocol(number: number): RandomProtocol {
  const pick = createPicker(number, 'protocol');
  const hasExtras = number % 2 === 1;
  const link = pick(['unordered', 'fifo', hasExtras ? 'tcp' : 'unordered'] as const);
  const first = generateTable(pick);
  return {
    link,
    tables: [first, pick.below(2) === 0 ? first : generateTable(pick)],
    isDurable: pick.below(2) === 0,
    loses: link !== 'tcp' && pick.below(3) === 0,
    duplicates: !hasExtras && link === 'unordered' && pick.below(3) === 0,
    crash: hasExtras ? null : pick([null, 'stops', 'restarts'] as const),
    extras: hasExtras
      ? [...new Set([pick([...OF_FIRST_NODE, '']), pick(EXTRAS), pick(EXTRAS)])]
      : [],
  };
}

function generateTable(pick: Picker): Table {
  const generateAction = (): Action => ({
    value: pick(VALUES),
    sends: pick([[], [0], [1], [0], [1], [0, 1]]),
    timers: pick.below(3) > 0 ? [] : pick([['short'], ['long'], ['long', 'short']] as const),
  });
  const generateOptions = () => Array.from({ length: pick.below(6) > 0 ? 1 : 2 }, generateAction);
  return [0, 1, 2, 3].map(() => VALUES.map(generateOptions));
}

/** The tables are a string, because the guard on shared variables is slow for a large object. */
export function toSource(protocol: RandomProtocol): string {
  const { link, tables, isDurable, loses, duplicates, crash, extras } = protocol;
  const rates = { ...(loses && { lossRate: 0.2 }), ...(duplicates && { duplicationRate: 0.2 }) };
  const budgets = { ...(loses && { maxLosses: 20 }), ...(duplicates && { maxDuplicates: 1 }) };
  const outage = { count: 1, at: [0, 30], ...(crash === 'restarts' && { for: [1, 10] }) };
  return `import { protocol } from 'lightcone';
const TABLES = '${JSON.stringify(tables)}';
const TIMES = { short: [1, 12], long: [13, 20] };
export default protocol('Random', (sim) => {
  const durable = ${JSON.stringify(isDurable ? ['value'] : [])};
  const nodes = sim.role('node', { count: 2, state: { value: 0 }, durable });
  function act(me, input, hops) {
    const options = JSON.parse(TABLES)[me.index][input][me.state.value];
    const action = options[options.length > 1 ? me.choose([0, 1]) : 0];
    me.state.value = action.value;
    if (hops === 0) return;
    for (const kind of action.sends) me.broadcast('m', { kind, hops: hops - 1 });
    for (const timer of action.timers) me.setTimer(timer, TIMES[timer]);
  }
  nodes.onStart((me) => me.setTimer('go', [1, 10]));
  nodes.onRestart(() => {});
  nodes.onTimer('go', (me) => me.broadcast('m', { kind: 0, hops: 1 }));
  nodes.on('m', (me, { kind, hops }) => act(me, kind, hops));
  nodes.onTimer('short', (me) => act(me, 2, 0));
  nodes.onTimer('long', (me) => act(me, 3, 0));
  sim.network(${JSON.stringify({ link, latency: [1, 15], ...rates })});
  sim.explore(${JSON.stringify({ maxTimeouts: 9, ...budgets })});
  ${[...(crash ? [`sim.crash(nodes, ${JSON.stringify(outage)});`] : []), ...extras].join('\n  ')}
  for (const a of [0, 1, 2, 3]) for (const b of [0, 1, 2, 3]) {
    const differs = () => nodes.states[0].value !== a || nodes.states[1].value !== b;
    sim.always('never ' + a + b, differs);
    sim.atEnd('end ' + a + b, differs);
  }
});
`;
}
