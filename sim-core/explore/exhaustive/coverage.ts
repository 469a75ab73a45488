/**
 * State coverage of sampled runs. Counts the states that runs visit as a search would, but without
 * the claims' memory. If another thousand runs find no new state, more seeds will not help. If all
 * states are known, the count also shows how many are never reached by random runs.
 */
import { canonical } from '../../base/json.ts';
import { listLinks, listInFlight, type Flight } from '../../kernel/world/links.ts';
import { getActionName } from '../../kernel/world/perform.ts';
import type { Recorder } from '../../kernel/events/recorder.ts';
import { describeSearchedNode } from '../../kernel/saved/timer-order.ts';
import { describeMessage } from '../../kernel/saved/message.ts';
import { getOwner } from '../../kernel/saved/node.ts';
import { describeEnvironment, isEnvironmentAction } from '../../kernel/saved/environment.ts';
import { standardStepper } from '../../kernel/parts/stepper.ts';
import type { World } from '../../kernel/world/world.ts';
import { buildCluster, getParameters, runCluster } from '../../run/run.ts';
import type { Cluster, Scenario, MinimalModel } from '../../lesson/scenario.ts';
import type { RunSpec } from '../../spec/spec.ts';
import { getLimits, type Limits } from '../states/limits.ts';
import { MEGABYTE, RUNS_PER_POINT, type CoverageReport } from '../../reports/search.ts';
import { HashSet } from '../states/rows.ts';
import { searchStates } from './search.ts';
import { hash64, combineHashes, type Hash } from '../states/values.ts';

interface Coverage {
  /** Runs this many more seeds. Returns false if the memory limit is reached. */
  advance(seeds: number): boolean;
  report(): CoverageReport;
}

/**
 * Memory limit, both for the search that enumerates all states and for the states that seeds visit.
 */
const MAX_BYTES = 64 * MEGABYTE;

/**
 * Measures the variant's minimal model or, if it has none, the lesson as the spec configures it.
 */
export function measureCoverage(scenario: Scenario, spec: Pick<RunSpec, 'variant' | 'parameters'>) {
  const model = scenario.minimalModel?.(spec.variant, getParameters(scenario, spec));
  return model ? measureModelCoverage(model) : trackCoverage(buildCluster(scenario, spec), null);
}

export function measureModelCoverage(config: MinimalModel): Coverage {
  const states = enumerateStates(config);
  return trackCoverage(config, states && { states, limits: getLimits(config), config });
}

interface KnownStates {
  readonly states: HashSet;
  readonly limits: Limits;
  readonly config: MinimalModel;
}

/**
 * A run is abandoned after this many successive unknown states. A timer that the model disables,
 * such as a heartbeat, would otherwise keep it going until its bounds.
 */
const MAX_DETOUR = 200;

const EMPTY_SPEC = { scenario: '', variant: '', parameters: {}, interventions: [] };

function trackCoverage(cluster: Cluster, known: KnownStates | null): Coverage {
  const seen = new HashSet();
  const counts: number[] = [];
  const stepper = standardStepper();
  const withoutClaims = { ...cluster, claims: [], measures: [] };
  let seeds = 0;
  let isFull = false;
  let detour = 0;
  const visit = (hash: Hash): boolean => {
    // The state is unknown. Usually the run has exceeded a budget and is abandoned. With
    // `keepsEager`, it may only have postponed an eager step and will return to known states.
    if (known && !known.states.has(hash)) {
      return known.config.keepsEager === true && ++detour <= MAX_DETOUR;
    }
    detour = 0;
    isFull ||= !seen.add(hash, MAX_BYTES);
    return !isFull;
  };
  return {
    advance(more) {
      for (const last = seeds + more; seeds < last && !isFull; seeds++) {
        detour = 0;
        const hooks = createHooks(known?.limits ?? null, visit);
        runCluster(
          withoutClaims,
          { ...EMPTY_SPEC, seed: seeds + 1 },
          { stepper, skipFingerprint: true, ...hooks },
        );
        counts[Math.floor(seeds / RUNS_PER_POINT)] = seen.count;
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
 * Enumerates the states that are reachable without crashes or losses, since no seed produces those
 * faults. Returns null if there are too many states, or if they depend on random choices.
 */
function enumerateStates(config: MinimalModel): HashSet | null {
  const budgets = { crashes: 0, losses: 0, duplicates: 0, partitions: 0 };
  // A depth limit keeps the call ids exact, as they are in a run.
  const search = searchStates(config, {
    claims: [],
    budgets,
    mostBytes: MAX_BYTES,
    depth: Infinity,
  });
  search.advance(Infinity);
  const { reach, hasReadings } = search.report();
  if (reach !== 'all' || hasReadings || config.messages === 'kept') return null;
  const { space, rows } = search;
  const states = new HashSet();
  rows.forEach(({ values, length }) => {
    const world = values.subarray(0, space.surroundings + 1);
    const pieces = [...world, ...values.subarray(space.messages, length)];
    states.add(combineHashes(pieces.map((value) => space.values.hash64(value))));
  });
  return states;
}

/** Hashes the world after each step. Only the nodes that had an event are hashed again. */
function createHooks(limits: Limits | null, visit: (hash: Hash) => boolean) {
  const nodes = new Map<string, { readonly hash: Hash; readonly entries: number }>();
  const messages = new Map<Flight, Hash>();
  const hashMessage = (flight: Flight): Hash => {
    const hash =
      (!flight.held && messages.get(flight)) || hash64(canonical(describeMessage(flight)));
    if (!flight.held) messages.set(flight, hash);
    return hash;
  };
  const afterStep = (world: World): boolean => {
    const pending = world.queue.pending();
    if (pending.some(({ action }) => action.happens === 'start')) return true;
    const pieces = world.nodes.map((node) => {
      const nodeEntries = pending.filter(({ action }) => getOwner(action) === node);
      const known = nodes.get(node.name);
      // Entries from before a restart disappear without an event.
      if (known?.entries === nodeEntries.length) return known.hash;
      const hash = hash64(canonical(describeSearchedNode(world, node, nodeEntries)));
      nodes.set(node.name, { hash, entries: nodeEntries.length });
      return hash;
    });
    const planned = pending.filter(({ action }) => isEnvironmentAction(action));
    pieces.push(hash64(canonical(describeEnvironment(world, planned))));
    const flights = listLinks(world).flatMap(listInFlight);
    if (world.spec.network.links !== 'unordered') pieces.push(...flights.map(hashMessage));
    else {
      const arriving = flights.filter(
        (flight) => !limits?.disabled({ name: getActionName(flight) }),
      );
      pieces.push(...arriving.map(hashMessage).sort((a, b) => a[0] - b[0]));
    }
    return visit(combineHashes(pieces));
  };
  const recorder: Recorder = { event: ({ node }) => void nodes.delete(node) };
  return { recorder, afterStep };
}
