/** The reverse of `resolveAction`: the actions that give a spec's interventions again. */
import { canonical, type LooseJson } from '../../base/json.ts';
import type { Micros } from '../../base/time.ts';
import type { Fault, Intervention, TimedAction } from '../../spec/spec.ts';
import { readNetwork, resolveNetwork, type LiveAction } from './actions.ts';

export interface SplitInterventions {
  /** The interventions that the run must start with. */
  readonly given: readonly Intervention[];
  /** In time order. Each is done one microsecond before its `at`. */
  readonly actions: readonly { readonly at: Micros; readonly action: LiveAction }[];
}

/**
 * An action joins the end of the list, and takes a microsecond of its own. A timed intervention
 * therefore becomes an action only if it is later than all those before it in the list, and if all
 * those after it become actions too.
 * @param unmatched interventions without an effect, whose actions would be refused
 */
export function splitActions(
  interventions: readonly Intervention[],
  unmatched: readonly Intervention[],
): SplitInterventions {
  const timed = interventions.filter((one): one is TimedAction => 'at' in one);
  let actions: SplitInterventions['actions'][number][] = [];
  let latest = 0;
  for (const [index, one] of timed.entries()) {
    const isPossible = one.at > latest && !unmatched.includes(one);
    const action = isPossible ? toAction(one, timed.slice(0, index)) : null;
    if (action) actions.push({ at: one.at, action });
    else actions = [];
    latest = Math.max(latest, one.at);
  }
  const done = new Set<Intervention>(timed.slice(timed.length - actions.length));
  return { given: interventions.filter((one) => !done.has(one)), actions };
}

function toAction(one: TimedAction, earlier: readonly TimedAction[]): LiveAction | null {
  if (one.do === 'deliver') return null;
  if (one.do === 'command')
    return { type: 'command', node: one.node, name: one.name, args: one.args };
  if (one.do === 'hurry')
    return { type: 'timeout', node: one.node, timer: one.timer, key: one.key };
  if (one.do === 'fault')
    return one.fault.type === 'weather' ? toNetwork(one, earlier) : toFaultAction(one.fault);
  const { from, to, type: message, n, copy } = one;
  const type = one.do === 'dropAt' ? 'drop' : one.do;
  return { type, from, to, message, number: n + 1, ...(copy > 0 && { copy }) };
}

function toFaultAction(fault: Fault): LiveAction | null {
  if (fault.type === 'heal') return fault;
  if (fault.type === 'partition') {
    const { wall } = fault;
    if (wall.type === 'isolate') return wall;
    return wall.type === 'groups' ? { type: 'partition', groups: wall.groups } : null;
  }
  if (fault.type === 'crash') return fault.unsynced ? null : { type: 'crash', node: fault.node };
  if (fault.type === 'restart') return fault.disk ? null : { type: 'restart', node: fault.node };
  return fault.type === 'pause' || fault.type === 'resume' ? fault : null;
}

/** Names only the settings that change. Returns null if an action cannot give these rules. */
function toNetwork(
  one: TimedAction & { readonly do: 'fault' },
  earlier: readonly TimedAction[],
): LiveAction | null {
  const before = readNetwork(earlier, one.at);
  const { loss, latency } = readNetwork([one], one.at);
  const changesLatency = !isSame(latency, before.latency);
  const action = {
    type: 'network' as const,
    ...((loss !== before.loss || !changesLatency) && { loss }),
    ...(changesLatency && { latency }),
  };
  const fault = resolveNetwork(action, before);
  return fault.ok && isSame(fault.value, one.fault) ? action : null;
}

/** A spec is plain data. */
function isSame(a: unknown, b: unknown): boolean {
  return canonical(a as LooseJson) === canonical(b as LooseJson);
}
