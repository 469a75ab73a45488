/**
 * The claim that every operation returns. A history in which nothing returns is linearizable, and
 * would pass unnoticed. A fault or the end of a busy run can explain an open operation, so the
 * claim is an observation. If neither does, its verdict has the code `stuck`, which is a failure.
 */
import { CALLS_RETURN } from '../../../conventions/calls-return.ts';
import { getFields } from '../../../base/text/fields.ts';
import { count } from '../../../base/text/format.ts';
import {
  holds,
  unknown,
  violated,
  type Claim,
  type Monitor,
} from '../../../checkers/claims/claim.ts';
import { NEEDS_TIME } from '../../../checkers/claims/memory.ts';
import type { Cluster } from '../../../lesson/scenario.ts';
import { isLeftOpen, type NodeView, type TraceEvent } from '../../../trace/event.ts';
import { RUNTIME_FIELD, type Build } from '../../program/program.ts';
import { RestWatcher, testAtRest } from './at-rest.ts';
import { describeWaitingScripts } from './explain-result.ts';
import { watchIdleness } from './idle.ts';

export function createOperationsReturn(nodeCount: number): Claim {
  return {
    name: CALLS_RETURN,
    kind: 'eventually',
    sentence: 'Every operation returns before the run ends.',
    source: 'Lightcone',
    memory: NEEDS_TIME,
    monitor: () => createMonitor(nodeCount),
  };
}

/** Returns the claim for a search, in which only a stuck operation violates it. */
export function toStuckClaim(claim: Claim, nodeCount: number): Claim {
  const forgetful = () => ({ see() {}, state: () => null, verdict: () => holds('', 1) });
  return {
    ...claim,
    memory: { eventKinds: [], isAboutTheEnd: true, monitor: forgetful },
    predicate: testAtRest(nodeCount, (nodes) => nodes.some(hasOpenOperation)),
    monitor() {
      const monitor = claim.monitor();
      return {
        ...monitor,
        verdict(run) {
          const judgement = monitor.verdict(run);
          return judgement.code === 'stuck' ? judgement : holds('No operation is stuck.', 1);
        },
      };
    },
  };
}

/** Adds the claim for `check`, if no claim about the history has brought it. Links lack it. */
export function watchOperations<Watched extends Cluster>(cluster: Watched, build: Build): Watched {
  const { claims, nodes } = cluster;
  if (build.declaration.expectsWaits || claims.some(({ name }) => name === CALLS_RETURN))
    return cluster;
  const claim = toStuckClaim(createOperationsReturn(nodes.length), nodes.length);
  return { ...cluster, claims: [...claims, ...watchIdleness([claim], build)] };
}

function hasOpenOperation({ fields }: NodeView): boolean {
  return 'operation' in getFields(fields[RUNTIME_FIELD] ?? null);
}

function createMonitor(nodeCount: number): Monitor {
  const open: TraceEvent[] = [];
  const watcher = new RestWatcher(nodeCount);
  let begun = 0;
  let ended = 0;
  return {
    seeSystem: (_, system) => watcher.seeSystem(system),
    see(event) {
      watcher.see(event);
      if (event.kind === 'begin') begun++;
      if (event.kind === 'end') ended++;
      if (isLeftOpen(event)) open.push(event);
    },
    verdict(run) {
      if (run.isOpen && ended < begun) return unknown('An operation is still open.');
      if (run.isOpen) return holds('No operation is open.', begun);
      if (run.cut) return holds('The run stopped early.', 0);
      const [first] = open;
      if (!first) return holds('No operation is left open.', begun);
      const which =
        open.length === 1 ? `${first.node}’s ${first.type}` : count(open.length, 'operation');
      const judgement = violated(
        `${which} never returned.${describeWaitingScripts(watcher.nodes)}`,
        open.map(({ cause }) => cause).sort((a, b) => a - b),
      );
      return watcher.restsWithoutFault(run) ? { ...judgement, code: 'stuck' } : judgement;
    },
  };
}
