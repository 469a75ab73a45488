import { describe, expect, it } from 'vitest';
import type { MinimalModel } from '../../lesson/scenario.ts';
import { getVerdict, loadBody } from '../../testing/authoring/user-protocol.ts';
import { MEGABYTE } from '../../reports/search.ts';
import {
  addSwarmTallies,
  concludeClaim,
  listSwarmClaims,
  NO_SEARCHES,
  SWARM_DEFAULTS,
  type SwarmOptions,
} from '../../reports/swarm.ts';
import { getSwarmLimits } from './limits.ts';
import { planSearch } from './plan.ts';
import { Swarm } from './swarm.ts';

const OPTIONS = { ...SWARM_DEFAULTS, steps: 400, seed: 0 };

/** Runs the searches in order, up to the first violation, and returns the claim's finding. */
function find(model: MinimalModel, claim: string, more: Partial<SwarmOptions> = {}) {
  const swarm = new Swarm(model, { ...OPTIONS, claims: [claim], ...more });
  let tally = NO_SEARCHES;
  for (let search = 1; search <= 24 && tally.violations.length === 0; search++) {
    tally = addSwarmTallies(tally, swarm.search(search));
  }
  return concludeClaim(listSwarmClaims(model, [claim])[0]!, tally, {
    ...model,
    isMinimalModel: true,
  });
}

/** The planted bug: sequence numbers wrap around, so the third retry repeats the first. */
const WRAPS = loadBody(`
  const client = sim.role('client', { state: { sent: 0, answers: [] } });
  const server = sim.role('server', { state: {} });
  const noise = sim.role('noise', { state: { ticks: 0 } });
  const ask = (me) => {
    me.send(server, 'ask', { n: me.state.sent++ % 3 });
    me.setTimer('retry', 30);
  };
  client.onStart(ask);
  client.onTimer('retry', ask);
  client.on('answer', (me, { n }) => void me.state.answers.push(n));
  server.on('ask', (me, { n }) => me.reply('answer', { n }));
  noise.onStart((me) => me.setTimer('tick', 5));
  noise.onTimer('tick', (me) => void me.state.ticks++);
  sim.explore({ maxTimeouts: 1 });
  sim.always('distinct', () => new Set(client.state.answers).size === client.state.answers.length);
`);

/** Every node greets the others. A lost or cut message leaves a node waiting. */
const GREETINGS = loadBody(`
  const peers = sim.role('peer', { count: 3, state: { heard: 0 } });
  peers.onStart((me) => me.broadcast('hello'));
  peers.on('hello', (me) => void me.state.heard++);
  sim.network({ link: 'unordered' });
  sim.atEnd('all heard', () => peers.states.every(({ heard }) => heard >= 2));
`);

describe('a bug beyond the model’s timer budget', () => {
  it('is missed by the exhaustive search', () => {
    expect(WRAPS.search().reach).toBe('all');
    expect(WRAPS.find('distinct').outcome).toBe('holds');
  });

  it('is found by the swarm, without its irrelevant steps, and replays from a link', () => {
    const finding = find(WRAPS.model, 'distinct');
    if (finding.outcome !== 'violated') throw new Error(finding.summary);
    expect(finding.steps).toHaveLength(7);
    expect(finding.beyondModel).toEqual([
      'client/client/retry firing 3 times (the model allows 1)',
    ]);
    expect(finding.summary).toBe('violated (counterexample: 7 steps, beyond the model’s limits)');
    const run = WRAPS.replayCounterexample('distinct', finding);
    expect(getVerdict(run, 'distinct').outcome).toBe('violated');
  });

  it.each([{ budgets: { timeouts: { 'client/retry': 2 } } }, { depth: 6 }])(
    'is not found within the user’s limit %j',
    (limit) => {
      const { summary } = find(WRAPS.model, 'distinct', limit);
      expect(summary).toBe('violation not found in 24 searches');
    },
  );
});

describe('a claim about terminal states', () => {
  it('is not violated by a cut link', () => {
    const { model } = GREETINGS;
    const plans = Array.from({ length: 24 }, (_, index) =>
      planSearch(model, getSwarmLimits(model), OPTIONS, index + 1),
    );
    expect(plans.filter(({ cutLinks }) => cutLinks.length > 0).length).toBeGreaterThan(2);
    expect(find(model, 'all-heard').outcome).toBe('not found');
  });

  it('is violated by a loss that the user allows, in a run that is still complete', () => {
    const finding = find(GREETINGS.model, 'all-heard', { budgets: { losses: 1 } });
    if (finding.outcome !== 'violated') throw new Error(finding.summary);
    expect(finding.beyondModel).toEqual(['1 message loss (the model allows 0)']);
    const all = GREETINGS.find('all-heard', { budgets: { losses: 1 } });
    expect(all).toMatchObject({ steps: { length: finding.steps.length } });
  });

  it('is not judged if no search reaches a terminal state', () => {
    expect(find(GREETINGS.model, 'all-heard', { depth: 2 }).outcome).toBe('not judged');
  });
});

describe('faults', () => {
  it('are added only if the model tolerates them, and never beyond the user’s limit', () => {
    const tolerant = { ...GREETINGS.model, tolerates: { losses: 1 } };
    expect(find(tolerant, 'all-heard').outcome).toBe('violated');
    expect(find(tolerant, 'all-heard', { budgets: { losses: 0 } }).outcome).toBe('not found');
  });

  it('include partitions if the user allows them', () => {
    const swarm = new Swarm(GREETINGS.model, {
      ...OPTIONS,
      claims: [],
      budgets: { partitions: 1 },
    });
    const environments = new Set<number | undefined>();
    for (const search of [1, 2, 3, 4]) {
      swarm.search(search, (row, space) => environments.add(row.values[space.surroundings]));
    }
    expect(environments.size).toBeGreaterThan(1);
  });
});

describe('what the model disables', () => {
  it('is enabled by some searches, and named in the violation', () => {
    const model = { ...WRAPS.model, disabled: ['server>client'] };
    expect(find(model, 'distinct')).toMatchObject({
      beyondModel: expect.arrayContaining(['the messages server>client (disabled in the model)']),
    });
  });

  it('does not violate a claim about terminal states if it is a timer', () => {
    const { model } = loadBody(`
      const node = sim.role('node', { state: { hasGivenUp: false } });
      node.onStart((me) => me.setTimer('patience', 30));
      node.onTimer('patience', (me) => void (me.state.hasGivenUp = true));
      sim.atEnd('patient', () => !node.state.hasGivenUp);
      sim.always('never impatient', () => !node.state.hasGivenUp);
    `);
    const limited = { ...model, disabled: ['node/patience'] };
    expect(find(limited, 'patient').outcome).toBe('not found');
    expect(find(limited, 'never-impatient').outcome).toBe('violated');
  });
});

it('reports no violation that a timed run does not repeat', () => {
  const { model } = loadBody(`
    const node = sim.role('node', { state: { at: -1 } });
    node.onStart((me) => me.setTimer('wait', 30));
    node.onTimer('wait', (me) => void (me.state.at = me.now()));
    sim.always('time passes', () => node.state.at !== 0);
  `);
  expect(find(model, 'time-passes').summary).toMatch(/^not judged\. .* in a timed run\.$/);
});

describe('a search', () => {
  const budgets = { timeouts: { 'client/retry': 9 } };
  const visit = (swarm: Swarm, search: number) => {
    const hashes = new Set<number>();
    const { steps, outOfMemory } = swarm.search(search, ({ values, length }, space) => {
      const pieces = [...values.subarray(0, length)].map((value) => space.values.high[value]!);
      hashes.add(pieces.reduce((sum, piece) => Math.imul(sum, 31) + piece, 0));
    });
    return { steps, outOfMemory, hashes };
  };

  it.each([128, 1.3, 0.6])('does not depend on earlier searches, with %d MB', (megabytes) => {
    const options = { ...OPTIONS, claims: [], budgets, mostBytes: megabytes * MEGABYTE };
    const shared = new Swarm(WRAPS.model, options);
    const together = [1, 2, 3, 4].map((search) => visit(shared, search));
    const alone = [1, 2, 3, 4].map((search) => visit(new Swarm(WRAPS.model, options), search));
    expect(together).toEqual(alone);
    expect(together.every(({ outOfMemory }) => outOfMemory > 0)).toBe(megabytes < 1);
  });

  it('depends on the swarm’s seed', () => {
    const [one, other] = [1, 2].map((swarmSeed) =>
      visit(new Swarm(WRAPS.model, { ...OPTIONS, claims: [], budgets, swarmSeed }), 1),
    );
    expect(one).not.toEqual(other);
  });
});
