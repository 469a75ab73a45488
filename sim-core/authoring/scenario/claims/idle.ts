/**
 * Idle protocols: no code runs until a user gives a command or a node restarts. A claim about such
 * a run holds only because nothing happens, so it is not exercised.
 */
import { getOwn } from '../../../base/text/fields.ts';
import { holds, type Claim, type Monitor } from '../../../checkers/claims/claim.ts';
import { getScript } from '../../../trace/words/user-script.ts';
import type { Declaration, RoleDeclaration } from '../../program/declaration.ts';
import type { StateDeclaration } from '../../program/machine.ts';
import { RUNTIME_FIELD, START, type Build } from '../../program/program.ts';

const NOTHING_RAN = 'No handler, script or command ran.';

const results = new WeakMap<Declaration, boolean>();

/** Returns the claims themselves if some code runs at the start. */
export function watchIdleness(claims: Claim[], build: Build): Claim[] {
  const { roles, faults, budgets, hasOldRules } = build.declaration;
  if (hasOldRules || !startsIdle(build)) return claims;
  const restarting = roles.flatMap((role) => (role.restartLine === undefined ? [] : role.nodes));
  const mayRestart = faults.some(
    ({ type, nodes, lasts }) =>
      type === 'crash' && lasts !== null && nodes.some((node) => restarting.includes(node)),
  );
  return claims.map((claim) => ({
    ...claim,
    ...((!mayRestart || budgets.maxCrashes === 0) && { isIdleInSearch: true }),
    monitor: (onBreach) => watchMonitor(claim.monitor(onBreach), restarting),
  }));
}

function startsIdle(build: Build): boolean {
  const { declaration } = build;
  const { roles } = declaration;
  if (roles.some(hasStartCode)) return false;
  // Without a command to wait for, a script that only waits is for the test of deadlocks.
  if (roles.every(({ commands }) => !commands?.length)) return roles.every(({ script }) => !script);
  const isIdle =
    results.get(declaration) ??
    roles.every((role) => role.nodes.every((node) => onlyWaits(build, role, node)));
  results.set(declaration, isIdle);
  return isIdle;
}

function hasStartCode({ hasOnStart, machine }: RoleDeclaration): boolean {
  if (machine === null) return hasOnStart === true;
  return machine.context !== null || actsOnEntry(machine.root);
}

/** A script that begins to wait at once, as a server does, has done nothing yet. */
function onlyWaits(build: Build, { script, state }: RoleDeclaration, node: string): boolean {
  if (script === null) return true;
  const request = { node, context: state, input: { type: START }, tracesLines: false };
  const { changes, effects } = build.step(request);
  const isWaiting = 'waiting' in getScript(changes?.[RUNTIME_FIELD] ?? null);
  const isChanged = Object.keys(changes ?? {}).some((field) => !field.startsWith('$'));
  return isWaiting && !isChanged && effects.every(({ type }) => type === 'note');
}

/** True if in doubt. A final state raises an event, and a history state leads to another state. */
function actsOnEntry(state: StateDeclaration): boolean {
  const { entry, always, invoke, after, initial, type, states } = state;
  const work = [...entry, ...always, ...invoke, ...Object.keys(after), ...(initial?.actions ?? [])];
  if (work.length > 0 || type === 'final' || type === 'history') return true;
  const first = type === 'parallel' ? undefined : getOwn(states, initial?.target[0] ?? '');
  return (first ? [first] : Object.values(states)).some(actsOnEntry);
}

/** @param restarting the nodes that have an `onRestart` */
function watchMonitor(monitor: Monitor, restarting: readonly string[]): Monitor {
  const { seeSystem, state, listReads, findHistoryChange, findUnchangedSubjects } = monitor;
  let hasRun = false;
  return {
    ...(seeSystem && { seeSystem: seeSystem.bind(monitor) }),
    ...(state && { state: state.bind(monitor) }),
    ...(listReads && { listReads: listReads.bind(monitor) }),
    ...(findHistoryChange && { findHistoryChange: findHistoryChange.bind(monitor) }),
    ...(findUnchangedSubjects && { findUnchangedSubjects: findUnchangedSubjects.bind(monitor) }),
    see(event) {
      const { kind, node } = event;
      hasRun ||= kind === 'command' || (kind === 'restart' && restarting.includes(node));
      monitor.see(event);
    },
    verdict(run) {
      const judgement = monitor.verdict(run);
      return hasRun || judgement.outcome !== 'holds' ? judgement : holds(NOTHING_RAN, 0);
    },
  };
}
