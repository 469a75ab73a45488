/** A search with sorting finds what a search with exact states finds. */
import { expect, it } from 'vitest';
import { searchAll } from '../../../explore/exhaustive/search.ts';
import { createBelow } from '../../../testing/below.ts';
import { byDepth } from '../../../testing/depth.ts';
import { getVerdict, loadBody } from '../../../testing/authoring/user-protocol.ts';

const ON_VOTE = [
  's.seen.add(from)',
  's.seen.delete(from); s.seen.add(from)',
  's.seen.add(from); s.table[from] = s.row',
  's.seen.add(from); s.table[from] = { ...s.row }',
  's.seen.add(from); s.table[from] = s.seen.size === 1 ? s.row : { n: 0 }',
];

const ON_FLUSH = [
  's.out = s.seen.size',
  's.out = [...s.seen].sort().join()',
  's.out = [...s.seen].at(-1) ?? 0',
  `if (s.seen.size === 3) s.out = [...s.seen][1]`,
  `s.row.n = 1`,
  `for (const one of s.seen) me.send(one, 'ack')`,
  `me.send(hub, 'copy', { seen: s.seen })`,
  `s.out = me.choose([0, ...s.seen])`,
  `s.out = Object.keys(s.table)[0] ?? 0`,
];

const CLAIMS = [
  `hub.state.out !== 'B'`,
  `hub.state.out !== 3`,
  `hub.state.seen.size <= 3`,
  `[...hub.state.seen].join() !== 'C,A,B'`,
  `!hub.state.table.A?.n || !hub.state.table.B || hub.state.table.B.n === 1`,
  `sim.inFlight.every(({ body }) => !body.seen || [...body.seen].join() !== 'C,B')`,
];

function writeProtocol(seed) {
  const below = createBelow(seed);
  const choose = (list) => list[below(list.length)];
  return `
    const hub = sim.role('hub', { durable: ['seen'],
      state: { seen: new Set(), table: {}, row: { n: 0 }, out: 0 } });
    const voter = sim.role('voter', { names: ['A', 'B', 'C'] });
    voter.onStart((me) => me.send(hub, 'vote'));
    voter.on('ack', () => {});
    hub.onStart((me) => me.send(hub, 'flush'));
    hub.on('vote', (me, _, { from }) => { const s = me.state; ${choose(ON_VOTE)}; });
    hub.on('flush', (me) => { const s = me.state; ${choose(ON_FLUSH)}; });
    hub.on('copy', (me, { seen }) =>
      void (me.state.out = ${choose(['seen.size', '[...seen][1] ?? 0'])}));
    ${choose(['', '', 'sim.crash(hub, { at: [1, 9], for: 5 });'])}
    sim.${choose(['always', 'atEnd'])}('claim', () => ${choose(CLAIMS)});`;
}

it('gives the verdicts of exact states, often with fewer states', () => {
  const seeds = byDepth(80, 500);
  const seen = { smaller: 0, violated: 0 };
  for (let seed = 1; seed <= seeds; seed++) {
    const protocol = loadBody(writeProtocol(seed));
    const { derived, ...model } = protocol.model;
    const exact = searchAll({ ...model, derived: { ...derived, sorting: undefined } });
    const sorted = protocol.search();
    const listOutcomes = ({ findings }) => findings.map(({ outcome }) => outcome);
    expect(listOutcomes(sorted), `seed ${seed}`).toEqual(listOutcomes(exact));
    if (protocol.search({ symmetry: false }).states < exact.states) seen.smaller++;
    const finding = sorted.findings.find(({ claim }) => claim === 'claim');
    if (finding.outcome !== 'violated') continue;
    seen.violated++;
    const replay = protocol.replayCounterexample('claim', finding);
    expect(getVerdict(replay, 'claim').outcome, `seed ${seed}`).toBe('violated');
  }
  expect(seen.smaller).toBeGreaterThan(seeds / 5);
  expect(seen.violated).toBeGreaterThan(seeds / 10);
});
