/**
 * State coverage of sampled runs. Counts the states that runs visit as a search would, but without
 * the claims' memory. If another thousand runs find no new state, more seeds will not help. If all
 * states are known, the count also shows how many are never reached by random runs.
 */
import { canonical } from '../../base/json.ts';
import { everyLink, underwayOn, type Flight } from '../../kernel/links.ts';
import { nameOf } from '../../kernel/perform.ts';
import type { Recorder } from '../../kernel/recorder.ts';
import { describeNode } from '../../kernel/saved/describe-node.ts';
import { describeMessage } from '../../kernel/saved/message.ts';
import { ownerOf } from '../../kernel/saved/node.ts';
import { describeSurroundings, isOfSurroundings } from '../../kernel/saved/surroundings.ts';
import { standardStepper } from '../../kernel/stepper.ts';
import type { World } from '../../kernel/world.ts';
import { builtOf, runBuilt } from '../../run/run.ts';
import type { Built, Scenario, Smallest } from '../../run/scenario.ts';
import type { RunSpec } from '../../run/spec.ts';
import { limitsOf, type Limits } from '../limits.ts';
import { MEGABYTE, RUNS_A_POINT, type Coverage, type CoverageReport } from './report.ts';
import { Hashes } from './rows.ts';
import { searchStates } from './search.ts';
import { hashOf, hashOfAll, type Hash } from './values.ts';

/**
 * Memory limit, both for the search that enumerates all states and for the states that seeds visit.
 */
const MOST_BYTES = 64 * MEGABYTE;

/**
 * Measures the variant's minimal model or, if it has none, the lesson as the spec configures it.
 */
export function coverageOf(scenario: Scenario, spec: Pick<RunSpec, 'variant' | 'parameters'>) {
  const smallest = scenario.smallest?.(spec.variant);
  return smallest ? coverageOfSmallest(smallest) : seeing(builtOf(scenario, spec), null);
}

export function coverageOfSmallest(config: Smallest): Coverage {
  const states = allStatesOf(config);
  return seeing(config, states && { states, limits: limitsOf(config), config });
}

interface Known {
  readonly states: Hashes;
  readonly limits: Limits;
  readonly config: Smallest;
}

const NAMELESS = { scenario: '', variant: '', parameters: {}, interventions: [] };

function seeing(built: Built, known: Known | null): Coverage {
  const seen = new Hashes();
  const counts: number[] = [];
  const stepper = standardStepper();
  const unjudged = { ...built, claims: [], measures: [] };
  let seeds = 0;
  let isFull = false;
  const see = (hash: Hash): boolean => {
    // A run that exceeds a budget is abandoned. A run that is only ahead of its eager steps returns
    // to known states.
    if (known && !known.states.has(hash)) return known.config.keepsEager === true;
    isFull ||= !seen.add(hash, MOST_BYTES);
    return !isFull;
  };
  return {
    advance(more) {
      for (const last = seeds + more; seeds < last && !isFull; seeds++) {
        const watching = watcher(known?.limits ?? null, see);
        runBuilt(
          unjudged,
          { ...NAMELESS, seed: seeds + 1 },
          { stepper, skipFingerprint: true, ...watching },
        );
        counts[Math.floor(seeds / RUNS_A_POINT)] = seen.count;
      }
      return !isFull;
    },
    report: (): CoverageReport => ({
      seeds,
      states: seen.count,
      fresh: counts.map((count, point) => count - (counts[point - 1] ?? 0)),
      known: known && { states: known.states.count, seen: [...counts] },
      isFull,
    }),
  };
}

/**
 * Enumerates the states without crashes or losses, which no seed produces. Returns null if there
 * are too many, or if they depend on random choices.
 */
function allStatesOf(config: Smallest): Hashes | null {
  const budgets = { crashes: 0, losses: 0, duplicates: 0 };
  const search = searchStates(config, { claims: [], budgets, mostBytes: MOST_BYTES });
  search.advance(Infinity);
  const { reach, hasReadings } = search.report();
  if (reach !== 'all' || hasReadings || config.messages === 'kept') return null;
  const { space, rows } = search;
  const states = new Hashes();
  rows.forEach(({ values, length }) => {
    const world = values.subarray(0, space.surroundings + 1);
    const pieces = [...world, ...values.subarray(space.messages, length)];
    states.add(hashOfAll(pieces.map((value) => space.values.hashOf(value))));
  });
  return states;
}

/** Hashes the world after each step. Only the nodes that had an event are hashed again. */
function watcher(limits: Limits | null, see: (hash: Hash) => boolean) {
  const nodes = new Map<string, { readonly hash: Hash; readonly entries: number }>();
  const messages = new Map<Flight, Hash>();
  const hashOfMessage = (flight: Flight): Hash => {
    const hash =
      (!flight.held && messages.get(flight)) || hashOf(canonical(describeMessage(flight)));
    if (!flight.held) messages.set(flight, hash);
    return hash;
  };
  const afterStep = (world: World): boolean => {
    const pending = world.queue.pending();
    if (pending.some(({ action }) => action.happens === 'start')) return true;
    const pieces = world.nodes.map((node) => {
      const own = pending.filter(({ action }) => ownerOf(action) === node);
      const known = nodes.get(node.name);
      // Entries from before a restart disappear without an event.
      if (known?.entries === own.length) return known.hash;
      const hash = hashOf(canonical(describeNode(world, node, own)));
      nodes.set(node.name, { hash, entries: own.length });
      return hash;
    });
    const planned = pending.filter(({ action }) => isOfSurroundings(action));
    pieces.push(hashOf(canonical(describeSurroundings(world, planned))));
    const flights = everyLink(world).flatMap(underwayOn);
    if (world.spec.network.links === 'ordered') pieces.push(...flights.map(hashOfMessage));
    else {
      const arriving = flights.filter((flight) => !limits?.disabled({ name: nameOf(flight) }));
      pieces.push(...arriving.map(hashOfMessage).sort((a, b) => a[0] - b[0]));
    }
    return see(hashOfAll(pieces));
  };
  const recorder: Recorder = { event: ({ node }) => void nodes.delete(node) };
  return { recorder, afterStep };
}
