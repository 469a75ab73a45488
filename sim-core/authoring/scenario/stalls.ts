/**
 * Stalls: a heartbeat keeps a run from coming to rest, so no operation in it is certain to stay
 * open. A run without a fault has stalled if an operation is open for its whole second half.
 */
import { CALLS_RETURN } from '../../conventions/calls-return.ts';
import { NO_ERRORS } from '../../conventions/no-errors.ts';
import { holds, type Claim, type Monitor } from '../../checkers/claims/claim.ts';
import { standardStepper } from '../../kernel/parts/stepper.ts';
import { runCluster } from '../../run/run.ts';
import { isLeftOpen, type TraceEvent } from '../../trace/event.ts';
import type { Build } from '../program/program.ts';
import { RestWatcher } from './claims/at-rest.ts';
import { createCluster } from './cluster/cluster.ts';
import { describeWaitingScripts } from './claims/explain-result.ts';

/** Returns the warning for the first seed that stalls. */
export function findStall(build: Build, seeds: readonly number[]): string | null {
  const cluster = createCluster(build, null);
  const hasCalls = cluster.claims.some(({ name }) => name === CALLS_RETURN);
  if (!hasCalls || build.declaration.expectsWaits) return null;
  const options = { stepper: standardStepper(), skipFingerprint: true };
  for (const seed of seeds) {
    const watcher = new StallWatcher(cluster.nodes.length);
    const claim: Claim = {
      name: NO_ERRORS,
      kind: 'eventually',
      sentence: 'No run stalls.',
      source: 'Lightcone',
      monitor: () => watcher,
    };
    const spec = { scenario: '', variant: '', parameters: {}, seed, interventions: [] };
    const { ended } = runCluster({ ...cluster, claims: [claim] }, spec, options);
    if (ended === 'quiet') continue;
    // A run that hits a bound is slow, and has a verdict of its own.
    if (ended !== 'planned') return null;
    const stall = watcher.findOpenOperation(seed);
    if (stall) return stall;
  }
  return null;
}

const IF_SLOW = 'If it needs more time, set a longer sim.duration.';

/** Follows one run. */
class StallWatcher implements Monitor {
  private readonly rest: RestWatcher;
  private now = 0;
  /** By node: the time at which its latest operation began. */
  private readonly begunAt = new Map<string, number>();
  private readonly open: TraceEvent[] = [];

  constructor(nodeCount: number) {
    this.rest = new RestWatcher(nodeCount);
  }

  readonly seeSystem: NonNullable<Monitor['seeSystem']> = (_, system) =>
    this.rest.seeSystem(system);

  readonly verdict = () => holds('', 1);

  readonly see = (event: TraceEvent): void => {
    this.rest.see(event);
    this.now = event.at;
    if (event.kind === 'begin') this.begunAt.set(event.node, event.at);
    if (isLeftOpen(event)) this.open.push(event);
  };

  findOpenOperation(seed: number): string | null {
    const old = this.open.find(({ node }) => (this.begunAt.get(node) ?? 0) <= this.now / 2);
    if (!old || !this.rest.isFaultFree) return null;
    return (
      `With seed ${seed}, ${old.node}’s ${old.type} stays open for most of a run that has no ` +
      `fault and never comes to rest.${describeWaitingScripts(this.rest.nodes)} ${IF_SLOW}`
    );
  }
}
