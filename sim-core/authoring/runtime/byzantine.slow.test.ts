/** Shared choices and traitors, in seeded runs, searches, links and shrunk runs. */
import { describe, expect, it } from 'vitest';
import { finish } from '../../base/computation.ts';
import { shrinkProtocol } from '../../explore/shrink-protocol.ts';
import { getVerdict, listEvents, loadBody, unwrap } from '../../testing/authoring/user-protocol.ts';

const coin = (settings, options = "['x', 'y', 'z']") => `
  const a = sim.role('a', { count: 3, state: { got: null } });
  a.run((me) => {
    me.sleep([1, 9]);
    me.state.got = me.choose(${options}, ${settings});
    me.sleep(1);
  });
  const results = () => a.states.flatMap(({ got }) => got ?? []);
  sim.always('same', () => new Set(results()).size <= 1);
  sim.always('not all z', () => results().join('') !== 'zzz');`;

describe('a shared choice', () => {
  const shared = loadBody(coin("{ shared: 'coin', weights: [1, 1, 2] }"));

  it('has one result per run, drawn by weight', () => {
    expect(shared.countViolations('same', 400)).toBe(0);
    expect(shared.countViolations('not-all-z', 400) / 400).toBeCloseTo(0.5, 1);
  });

  it.each([true, false])('has one result in a search, with symmetry %s', (symmetry) => {
    expect(shared.find('same', { symmetry }).outcome).toBe('holds');
    expect(loadBody(coin('{}')).find('same', { symmetry }).outcome).toBe('violated');
  });

  it('is replayed by a link, and kept by shrinking', () => {
    expect(getVerdict(shared.replayCounterexample('not-all-z'), 'not-all-z').outcome).toBe(
      'violated',
    );
    const failing = shared
      .runSeeds(20)
      .find((run) => getVerdict(run, 'not-all-z').outcome === 'violated');
    const { steps } = unwrap(finish(shrinkProtocol(shared.scenario, { seed: failing.spec.seed })));
    expect(steps.flatMap(({ choices }) => choices ?? [])).toEqual(['z', 'z', 'z']);
  });

  it('does not depend on who asks first, or on the order of the options', () => {
    const list = (options) =>
      loadBody(coin("{ shared: 'coin' }", options))
        .runSeeds(30)
        .map((run) => getVerdict(run, 'not-all-z').outcome);
    expect(list("me.index ? ['z', 'y', 'x'] : ['y', 'z', 'x']")).toEqual(list("['x', 'y', 'z']"));
  });

  it('rejects different options for one key, and a key that is not text', () => {
    const differing = loadBody(coin("{ shared: 'coin' }", "['x', me.name]"));
    expect(() => differing.listNotes()).toThrow('“coin” had other options or weights');
    expect(getVerdict(differing.replayCounterexample('no-errors'), 'no-errors').outcome).toBe(
      'violated',
    );
    expect(() => loadBody(coin('{ shared: true }')).listNotes()).toThrow('key of a shared choice');
  });
});

const army = (options, rest = '') => `
  const a = sim.role('a', { count: 3 });
  const b = sim.role('b', { state: { heard: {} } });
  a.onStart((me) => me.send(b, 'say', { n: 1 }));
  b.on('say', (me, { n }, { from }) => { me.state.heard[from] = n; });
  sim.byzantine(a, ${options});
  const traitors = () => a.nodes.filter((one) => one.isTraitor).map(({ name }) => name);
  ${rest}`;

describe('sim.byzantine', () => {
  it.each([
    [1, ['A1', 'A2', 'A3']],
    [2, ['A1,A2', 'A1,A3', 'A2,A3']],
  ])('tries every set of %i traitors, and only they lie', (count, sets) => {
    const protocol = loadBody(
      army(
        `{ count: ${count}, lies: { say: ({ n }) => [{ n: n + 1 }, null] } }`,
        `
      sim.crash(a, { count: 1, at: 20, for: 5 });
      sim.always('count', () => traitors().length === ${count});
      sim.atEnd('loyal', () =>
        a.nodes.every((one) => one.isTraitor || (b.state.heard[one.name] ?? 1) === 1));
      ${JSON.stringify(sets)}.forEach((set, n) =>
        sim.always('set ' + n, () => traitors().join() !== set));`,
      ),
    );
    const { findings } = protocol.search();
    const broken = findings.filter(({ outcome }) => outcome !== 'holds');
    expect(broken.map(({ claim, outcome }) => `${claim} ${outcome}`)).toEqual(
      sets.map((_, n) => `set-${n} violated`),
    );
    expect(protocol.countViolations('count', 50) + protocol.countViolations('loyal', 50)).toBe(0);
  });

  it('draws the traitor once, and a lie just before its message', () => {
    const protocol = loadBody(
      army(
        '{ lies: { say: [{ n: 2 }] } }',
        "sim.always('true', () => b.state.heard.A2 !== 2 || !a.nodes[1].isTraitor);",
      ),
    );
    const run = protocol.replayCounterexample('true');
    expect(getVerdict(run, 'true').sentence).toContain('A2 is a traitor');
    const events = listEvents(run, 'fact', 'send').filter(({ node }) => node === 'A2');
    expect(events.map(({ kind, data }) => (kind === 'send' ? data.n : data.shape))).toEqual([
      'traitor',
      'lie',
      2,
    ]);
  });

  it.each([
    ['[null]', 'violated'],
    ['[{ n: 2 }]', 'holds'],
  ])('with the lies %s, “all are heard” is %s', (lies, outcome) => {
    const claim = "sim.atEnd('heard', () => Object.keys(b.state.heard).length === 3);";
    expect(loadBody(army(`{ lies: { say: ${lies} } }`, claim)).find('heard').outcome).toBe(outcome);
  });

  it.each([
    ['{}', '', 'needs “lies”'],
    ['{ lies: { sya: [null] } }', '', 'No role receives “sya”'],
    ['{ lies: { say: [] } }', '', 'is empty'],
    ['{ lies: { say: [2] } }', '', 'should be an object'],
    ['{ lies: { say: () => 2 } }', '', 'should be an array'],
    ['{ count: 4, lies: { say: [null] } }', '', 'from 0 to 3'],
    ['{ lies: { say: [null] } }', 'sim.byzantine(b, {});', 'only once'],
  ])('rejects %s %s', (options, rest, error) => {
    expect(() => loadBody(army(options, rest)).listNotes()).toThrow(error);
  });
});
