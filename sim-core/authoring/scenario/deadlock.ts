/**
 * Deadlocks: runs that come to rest without a fault while scripts still wait. A server also waits
 * forever, so a script that waits for its next request is *idle*, and any other is *blocked*. One
 * blocked script is a deadlock. Idle scripts are one only if there is no client: no script has
 * ended, and no command or role without a script can start any work. A served request that waits is
 * always blocked.
 */
import { CALLS_RETURN } from '../../base/calls-return.ts';
import { getFields, isObject } from '../../base/fields.ts';
import { count, formatList } from '../../base/format.ts';
import { holds, violated, type Claim } from '../../checkers/claim.ts';
import { DEADLOCK, type Cluster } from '../../lesson/scenario.ts';
import type { NodeView } from '../../trace/event.ts';
import { describeScript, getScript, listRequests } from '../../trace/user-script.ts';
import type { RoleDeclaration, ScriptDeclaration } from '../program/declaration.ts';
import { inLine } from '../program/errors.ts';
import { PROBE, RUNTIME_FIELD, type Build, type StepReply } from '../program/program.ts';
import { RestWatcher, searchAtRest } from './at-rest.ts';
import { createOperationsReturn, toStuckClaim } from './operations-return.ts';

const MAX_SENTENCES = 6;

/**
 * Adds the claims that only `check` has, unless the variant declares that it gets stuck: one for
 * scripts, and one for operations that no claim about the history covers. Links have neither.
 * @param mayInvoke false if the code is known to have no operations
 */
export function watchDeadlocks<Watched extends Cluster>(
  cluster: Watched,
  build: Build,
  { broken, mayInvoke }: { readonly broken: readonly string[]; readonly mayInvoke: boolean },
): Watched {
  if (expectsWaits(build, broken)) return cluster;
  const { length } = cluster.nodes;
  const claims = [...cluster.claims];
  if (mayInvoke && claims.every(({ name }) => name !== CALLS_RETURN))
    claims.push(toStuckClaim(createOperationsReturn(length), length));
  if (build.declaration.roles.some(({ script, serves }) => script || serves))
    claims.push(createClaim(build, length));
  return claims.length === cluster.claims.length ? cluster : { ...cluster, claims };
}

/** @param broken the claims that the variant declares to be false */
export function expectsWaits(
  { declaration: { claims } }: Build,
  broken: readonly string[],
): boolean {
  return broken.some(
    (name) =>
      name === CALLS_RETURN || claims.some(({ id, kind }) => id === name && kind === 'atEnd'),
  );
}

/**
 * Returns what the scripts wait for, or null if they are not deadlocked.
 * @param hasWork true if the run has shown that handlers may start work
 */
export function describeDeadlock(
  build: Build,
  nodes: readonly NodeView[],
  hasWork: boolean,
): string | null {
  const { roles } = build.declaration;
  const hasClients = roles.some((role) => (hasWork ? canStartWork(role) : role.commands));
  const waiting = findDeadlock(build, nodes, hasClients);
  return waiting.length === 0 ? null : describeWaits(build, waiting);
}

function createClaim(build: Build, nodeCount: number): Claim {
  const hasClients = build.declaration.roles.some(canStartWork);
  return {
    name: DEADLOCK,
    kind: 'eventually',
    sentence: 'No run ends in a deadlock.',
    source: 'Lightcone',
    ...searchAtRest(nodeCount, (nodes) => findDeadlock(build, nodes, hasClients).length > 0),
    monitor() {
      const watcher = new RestWatcher(nodeCount);
      let hasWork = false;
      return {
        seeSystem: (_, system) => watcher.seeSystem(system),
        see(event) {
          watcher.see(event);
          hasWork ||= event.kind === 'send' || event.kind === 'timerFired';
        },
        verdict(run) {
          const nodes = watcher.restsWithoutFault(run) ? watcher.nodes : [];
          const waits = describeDeadlock(build, nodes, hasWork);
          return waits === null ? holds('', 1) : violated(waits, []);
        },
      };
    },
  };
}

/** A role whose script waits is no client, whatever its handlers start. */
function canStartWork({ script, hasOnStart, timers, commands, machine }: RoleDeclaration): boolean {
  if (commands) return true;
  return script === null && (Boolean(hasOnStart || machine) || timers.length > 0);
}

/** Returns the waiting nodes, the blocked ones first, or none if they are not deadlocked. */
function findDeadlock(
  build: Build,
  nodes: readonly NodeView[],
  hasHandlerClients: boolean,
): NodeView[] {
  const { roles } = build.declaration;
  const scripts = nodes.flatMap((node) => {
    const { script, mayWaitForever } = roles.find((one) => one.nodes.includes(node.name)) ?? {};
    const state = getScript(node.fields[RUNTIME_FIELD] ?? null);
    return script ? [{ node, script, isOver: mayWaitForever ?? !('waiting' in state) }] : [];
  });
  const waiting = scripts.filter(({ isOver }) => !isOver);
  const hasEnded = waiting.length < scripts.length;
  const blocked = waiting.filter(({ node, script }) => !isIdle(build, node, script, hasEnded));
  const serving = nodes.filter(
    ({ name, fields }) =>
      listRequests(fields[RUNTIME_FIELD]).length > 0 &&
      !roles.some((one) => one.mayWaitForever && one.nodes.includes(name)),
  );
  if (blocked.length + serving.length === 0 && (hasEnded || hasHandlerClients)) return [];
  return [...new Set([...serving, ...[...blocked, ...waiting].map(({ node }) => node)])];
}

/** True for the first wait of an endless `repeat` or loop. */
function isIdle(
  build: Build,
  node: NodeView,
  script: ScriptDeclaration,
  hasEnded: boolean,
): boolean {
  // This is a `ScriptState` (`runtime/script.ts`).
  const state = getScript(node.fields[RUNTIME_FIELD] ?? null);
  const { types, received = null, callId } = getFields(state['waiting'] ?? null);
  // A worker may ask for its next job with a call.
  if (Object.keys(getFields(received)).length > 0 || (callId !== undefined && !hasEnded))
    return false;
  const journal = Array.isArray(state['journal']) ? state['journal'] : [];
  const earlier = journal.filter(isObject).filter((entry) => Object.keys(entry).length > 0);
  if (script.rounds === 'endless' && earlier.length === 0) return true;
  const { isAtLoopStart } = probe(build, node, false);
  if (isAtLoopStart !== undefined) return isAtLoopStart;
  // An imported module has no guards in its loops, so its text and its journal must do.
  const hasServed = earlier
    .flatMap((entry) => Object.values(getFields(entry['received'] ?? null)))
    .some((message) => Array.isArray(types) && types.includes(getFields(message)['type']));
  return callId === undefined && (script.hasLoop === true || hasServed);
}

function probe(
  build: Build,
  { name, fields }: NodeView,
  tracesLines: boolean,
  key = '',
): StepReply {
  return build.step({ node: name, context: fields, input: { type: PROBE, key }, tracesLines });
}

/** "A1 and A2 are waiting in line 5 for m." */
function describeWaits(build: Build, waiting: readonly NodeView[]): string {
  const waits = waiting.map((view) => {
    const { name: node, fields: context } = view;
    const findPlace = (key: string) => inLine(probe(build, view, true, key).lines?.[0] ?? 0);
    return { node, text: describeScript(context[RUNTIME_FIELD], findPlace) };
  });
  const texts = [...new Set(waits.map(({ text }) => text))];
  const sentences = texts.slice(0, MAX_SENTENCES).map((text) => {
    const nodes = waits.filter((one) => one.text === text).map(({ node }) => node);
    return `${formatList(nodes)} ${nodes.length === 1 ? 'is' : 'are'} ${text}.`;
  });
  const rest = waits.filter(({ text }) => texts.indexOf(text) >= MAX_SENTENCES).length;
  const others = `${count(rest, 'other script')} ${rest === 1 ? 'is' : 'are'} waiting too.`;
  return [...sentences, ...(rest > 0 ? [others] : [])].join(' ');
}
