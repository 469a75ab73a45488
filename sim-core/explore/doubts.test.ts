/** Searches that finish, but prove nothing. */
import { expect, it } from 'vitest';
import { loadBody } from '../testing/authoring/user-protocol.ts';

const ROLE = `const a = sim.role('a', { count: 2, state: { n: 0 } });
  sim.always('small', () => a.states.every(({ n }) => n < 2));`;
const getRow = (protocol) => protocol.check(3).find(({ claim }) => claim === 'small');

it('fails a step that changes a private field outside the nodes', () => {
  const protocol = loadBody(`${ROLE} class Ids { #n = 0; next() { return ++this.#n; } }
    const ids = new Ids(); a.onStart((me) => void (me.state.n = ids.next()));`);
  expect(getRow(protocol)).toMatchObject({ ok: true, unchecked: 'not judged' });
  expect(protocol.runJob('explore', { options: {} }).report.findings[0].outcome).toBe('violated');
  expect(protocol.run().verdicts[0]).toMatchObject({ outcome: 'violated', line: 2 });
});

it('claims no proof if a node stops on an error that the variant does not declare', () => {
  const body = `${ROLE} sim.variant('bug', { breaks: 'no-errors' });
    a.onStart((me) => me.broadcast('m')); a.on('m', () => { throw new Error('boom'); });`;
  expect(getRow(loadBody(body)).search.why).toContain('A node stops on an error');
  expect(getRow(loadBody(body, 'bug')).search.outcome).toBe('holds');
  for (const options of [{}, { claims: ['small'] }]) {
    const explore = (variant) => loadBody(body, variant).runJob('explore', { options }).report;
    expect(explore().findings.at(-1).why).toContain('A node stops on an error');
    expect(explore('bug').findings.at(-1).outcome).toBe('holds');
  }
});

it.each(['always', 'atEnd'])('claims no proof of an %s claim that a seed violates', (kind) => {
  const explore = (limit, more = '') =>
    loadBody(`const a = sim.role('a', { state: { n: 0 } }), tick = (me) => me.setTimer('t', 100);
      a.onStart(tick); a.onTimer('t', (me) => { me.state.n = Math.min(me.state.n + 1, 10);
        tick(me); });
      sim.${kind}('small', () => a.state.n < ${limit}); ${more}`)
      .runJob('explore', { options: {}, growth: { states: 1000, fixed: [] } })
      .report.findings.find(({ claim }) => claim === 'small');
  expect(explore(11).outcome).toBe('holds');
  if (kind === 'always')
    expect(explore(10, 'sim.explore({ maxTimeouts: 2 })').outcome).toBe('holds');
  expect(explore(10)).toMatchObject({ outcome: 'not judged', violatingSeed: 1 });
});
