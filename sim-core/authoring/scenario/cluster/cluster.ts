/** The cluster of a build, for seeded runs. */
import { getFields } from '../../../base/text/fields.ts';
import type { Json } from '../../../base/json.ts';
import { MAX_RUN_TIME, ms } from '../../../base/time.ts';
import type { Claim } from '../../../checkers/claims/claim.ts';
import { defineNode, type CrashPoints, type NodeSpec } from '../../../kernel/parts/part.ts';
import type { Cluster, OpenEnd } from '../../../lesson/scenario.ts';
import { Growth } from '../../../run/growth/growth.ts';
import { OpenRun } from '../../../run/open-end/open-run.ts';
import { getScript } from '../../../trace/words/user-script.ts';
import type { Declaration } from '../../program/declaration.ts';
import { isOutage } from '../../program/fault-rounds.ts';
import { RUNTIME_FIELD, type Build, type StepReply } from '../../program/program.ts';
import { createStuckClaim } from './busy-deadlock.ts';
import { watchRuns } from './call-log.ts';
import { createClaims } from '../claims/claims.ts';
import { mayDeadlock } from '../claims/deadlock.ts';
import { hasDeclaredClocks } from './declared-clocks.ts';
import { drawFaults } from './draw-faults.ts';
import { WORDS } from './lesson.ts';
import { createUserMachine } from '../../xstate/machine.ts';
import { createNetwork, DEFAULT_LATENCY, getLinkSettings } from './network.ts';
import { createPart, createRoleMachine, type NodeStep } from '../../program/part.ts';

/** A flood of messages is cut off here, long before it fills the memory. */
const BOUNDS = { events: 100_000, bytes: 20_000_000, time: MAX_RUN_TIME };

/** A script fails at 1,000 waits (`runtime/script.ts`), which a longer run must not cause. */
const LONG_JOURNAL = 700;

const MIN_PACE = ms(1);

/** Receives the reply to each step, with its source lines. */
export type LineTracer = (reply: StepReply) => void;

export function createCluster(build: Build, tracer: LineTracer | null): Cluster {
  const { declaration } = build;
  const { faults, clocks, duration, syncLatency } = declaration;
  const { low, high } = getLinkSettings(declaration, '', '').latency ?? DEFAULT_LATENCY;
  const { build: watched, findUndone } = watchRuns(build);
  const claims = createClaims(watched);
  const { readTests } = build;
  const looksBeyondEnd = mayDeadlock(declaration) && !declaration.isGraded;
  return {
    nodes: createNodes(watched, tracer),
    network: createNetwork(declaration),
    script: [],
    ...(faults.length + clocks.length > 0 && {
      drawFaults: (choices) => drawFaults(declaration, choices),
    }),
    mayStop: faults.filter(isOutage).flatMap(({ nodes }) => nodes),
    downLimits: declaration.downLimits,
    ...(clocks.length > 0 && {
      hasDeclaredClocks: (steps) => hasDeclaredClocks(declaration, steps),
    }),
    claims,
    guide: { words: WORDS },
    bounds: BOUNDS,
    ...(findUndone && { findUndone }),
    ends: duration,
    ...(declaration.isOpenEnded
      ? { openEnd: createOpenEnd(build, claims) }
      : looksBeyondEnd && { beyondEnd: createOpenEnd(build, []) }),
    ...(readTests &&
      !declaration.hasOldRules && { watchGrowth: (judged) => new Growth(readTests, judged) }),
    // A typical message then takes half a second.
    live: { pace: Math.max(low + high, MIN_PACE), settles: duration },
    ...(syncLatency && { disks: syncLatency }),
  };
}

function createOpenEnd(build: Build, claims: readonly Claim[]): OpenEnd {
  const { declaration } = build;
  const ids = declaration.claims.flatMap(({ id, kind }) => (kind === 'atEnd' ? id : []));
  const stuck = createStuckClaim(build);
  return {
    claims: [...claims.filter(({ name }) => ids.includes(name)), ...(stuck ? [stuck] : [])],
    measureScripts: ({ fields }) => countWaits(fields[RUNTIME_FIELD] ?? null) / LONG_JOURNAL,
    // A machine's step takes many calls, which are slow in a sandbox.
    maxEventsToRest: declaration.roles.some(({ machine }) => machine) ? 2000 : 10_000,
    createCluster: () => createCluster(build, null),
    key: declaration,
    start: (cluster, createWorld, isTrial) => new OpenRun(cluster, createWorld, isTrial),
  };
}

function countWaits(runtime: Json): number {
  const requests = Object.values(getFields(getFields(runtime)['requests'] ?? null));
  const scripts = [getScript(runtime), ...requests.map(getFields)];
  return Math.max(...scripts.map(({ journal }) => (Array.isArray(journal) ? journal.length : 0)));
}

function createNodes(build: Build, tracer: LineTracer | null): NodeSpec[] {
  const { declaration } = build;
  return declaration.roles.flatMap((role) =>
    role.nodes.map((node) => {
      const step: NodeStep = (context, input) => {
        const reply = build.step({ node, context, input, tracesLines: tracer !== null });
        tracer?.(reply);
        return reply;
      };
      const machine = role.machine
        ? createUserMachine({ build, role, node, tracer }, role.machine)
        : createRoleMachine(role, step);
      return defineNode(node, role.name, [
        // An error in the code ends the process.
        { ...createPart(role, machine, getCrashPoints(declaration, node)), exits: true },
      ]);
    }),
  );
}

function getCrashPoints({ faults }: Declaration, node: string): CrashPoints {
  const fault = faults.find(({ at, nodes }) => at === null && nodes.includes(node));
  if (!fault) return {};
  const { chance, afterSending } = fault;
  return afterSending === null ? { chance } : { chance, afterSending };
}
