/**
 * Deadlocks: runs that come to rest without a fault while scripts still wait. A server also waits
 * forever, so a script that waits for its next request is *idle*, and any other is *blocked*. One
 * blocked script is a deadlock. Idle scripts are one only if nothing shows that they had a client
 * or may be done. A served request that waits is always blocked, and so is a machine that waits for
 * a reply. An idle script whose loop a message may end is *doubtful*, and so is a machine that
 * waits for the end of a stream. They leave the claim unknown.
 */
import { getFields, isObject } from '../../../base/text/fields.ts';
import { count, formatList } from '../../../base/text/format.ts';
import { unknown, violated, type Claim, type Monitor } from '../../../checkers/claims/claim.ts';
import type { BlockedWaits } from '../../../checkers/claims/predicate.ts';
import type { NodeView } from '../../../trace/event.ts';
import { describeProgress, describeScript, getScript } from '../../../trace/words/user-script.ts';
import { listRequests, listWaits } from '../../../trace/words/user-script.ts';
import type { Declaration, RoleDeclaration } from '../../program/declaration.ts';
import { inLine } from '../../program/errors.ts';
import { PROBE, RUNTIME_FIELD, SLEEP_TIMER, WAIT_TIMER } from '../../program/program.ts';
import type { Build, WaitReport } from '../../program/program.ts';
import { RestWatcher, testAtRest } from './at-rest.ts';
import {
  listAwaitedReplies,
  mayAwaitReply,
  type AwaitedReply,
} from '../../xstate/actors/awaited-replies.ts';

const MAX_SENTENCES = 6;

export const MAY_WAIT_FOREVER = 'If that is intended, give the role { mayWaitForever: true }.';

export function mayDeadlock({ roles, hasOldRules, expectsWaits }: Declaration): boolean {
  const mayBlock = roles.some((role) => mayWait(role) && !role.mayWaitForever);
  return mayBlock && !hasOldRules && !expectsWaits;
}

export function mayWait(role: RoleDeclaration): boolean {
  return Boolean(role.script || role.serves) || mayAwaitReply(role);
}

/** Leaves out the streams, which are only doubtful. */
export function listReplies(build: Build, node: NodeView): AwaitedReply[] {
  return listOpenRequests(build, node).filter(({ isStream }) => !isStream);
}

/** Returns none for a role that may wait forever. */
function listOpenRequests({ declaration: { roles } }: Build, node: NodeView): AwaitedReply[] {
  const role = roles.find(({ machine, nodes }) => machine && nodes.includes(node.name));
  return role && !role.mayWaitForever ? listAwaitedReplies(role, node) : [];
}

/** Returns the claim `no-errors`, which a deadlock then violates too. */
export function watchDeadlocks(noErrors: Claim, build: Build): Claim {
  if (!mayDeadlock(build.declaration)) return noErrors;
  const { roles } = build.declaration;
  const nodeCount = roles.flatMap(({ nodes }) => nodes).length;
  const hasClients = roles.some(canStartWork);
  const isDeadlocked = (nodes: readonly NodeView[]) =>
    findDeadlock(build, nodes, hasClients).length > 0;
  return {
    ...noErrors,
    sentence: `${noErrors.sentence} No run without a fault ends in a deadlock.`,
    predicate: {
      ...testAtRest(nodeCount, isDeadlocked),
      findBlocked: (node, timers) => findBlocked(build, node, timers),
    },
    monitor: (onBreach) => createMonitor(noErrors.monitor(onBreach), build, nodeCount),
  };
}

function findBlocked(build: Build, node: NodeView, timers: readonly string[]): BlockedWaits | null {
  const runtime = node.fields[RUNTIME_FIELD] ?? null;
  const doubt = { describeDoubt: () => describeDoubt(build, [node]) };
  const open = listOpenRequests(build, node).filter((one) => !one.hasTimeout || !timers.length);
  const plain = open.filter(({ isStream }) => !isStream);
  const replies = plain.length > 0 || listDoubtful(build, [node]).length === 0 ? plain : open;
  if (replies.length > 0)
    return {
      key: JSON.stringify(replies.map(({ actor }) => actor)),
      types: replies.flatMap(({ types }) => types),
      ...(plain.length === 0 && doubt),
    };
  const waits = listWaits(runtime).map(([, wait]) => wait);
  const isTimed = timers.some((label) =>
    [SLEEP_TIMER, WAIT_TIMER].some((name) => label.includes(`/${name}@`)),
  );
  if (waits.length === 0 || isTimed) return null;
  const isBlocked = listBlocked(build, [node]).length > 0;
  if (!isBlocked && listDoubtful(build, [node]).length === 0) return null;
  const types = waits.flatMap(({ types: one }) => (Array.isArray(one) ? one.map(String) : []));
  const key = JSON.stringify([describeProgress(runtime), waits]);
  return { key, types, ...(!isBlocked && doubt) };
}

/** Call this only for nodes that are not blocked. */
function listDoubtful(build: Build, nodes: readonly NodeView[]): NodeView[] {
  const { waiting } = listScripts(build, nodes);
  const isOpen = (node: NodeView): boolean =>
    waiting.some((one) => one.node === node)
      ? explainWait(build, node)?.mayEnd === true
      : listOpenRequests(build, node).some(({ isStream }) => isStream);
  return nodes.filter(isOpen);
}

function describeDoubt(build: Build, waiting: readonly NodeView[]): string {
  const doubt = 'That may be meant to end, so Lightcone cannot tell a deadlock from an idle node.';
  const advice = 'If it is only idle, give the role { mayWaitForever: true }.';
  return `${describeWaits(build, waiting)} ${doubt} ${advice}`;
}

/**
 * Returns the deadlocked nodes, the blocked ones first.
 * @param hasWork true if the run has shown that handlers may start work
 */
export function listDeadlocked(
  build: Build,
  nodes: readonly NodeView[],
  hasWork: boolean,
): NodeView[] {
  const { roles } = build.declaration;
  const hasClients = roles.some((role) => (hasWork ? canStartWork(role) : role.commands));
  return findDeadlock(build, nodes, hasClients);
}

function createMonitor(errors: Monitor, build: Build, nodeCount: number): Monitor {
  const watcher = new RestWatcher(nodeCount);
  const lastSteps = new Map<string, number>();
  let hasWork = false;
  return {
    ...errors,
    seeSystem: (_, system) => watcher.seeSystem(system),
    see(event) {
      errors.see(event);
      watcher.see(event);
      hasWork ||= event.kind === 'send' || event.kind === 'timerFired';
      if (event.kind === 'step') lastSteps.set(event.node, event.index);
    },
    verdict(run) {
      const judgement = errors.verdict(run);
      if (judgement.outcome !== 'holds' || !watcher.restsWithoutFault(run)) return judgement;
      const waiting = listDeadlocked(build, watcher.nodes, hasWork);
      if (waiting.length === 0) {
        // A later command may end any loop.
        if (build.declaration.roles.some(({ commands }) => commands)) return judgement;
        const doubtful = listDoubtful(build, watcher.nodes);
        if (doubtful.length === 0) return judgement;
        return { ...unknown(describeDoubt(build, doubtful)), code: 'maybe-deadlock' };
      }
      const steps = waiting.flatMap(({ name }) => lastSteps.get(name) ?? []);
      // Only the whole run shows that nothing else happens.
      const witness = [...new Set([...steps, run.events - 1])].sort((a, b) => a - b);
      const sentence = `The run ends in a deadlock. ${describeWaits(build, waiting)}`;
      return { ...violated(`${sentence} ${MAY_WAIT_FOREVER}`, witness), code: 'deadlock' };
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
  const { waiting, hasEnded } = listScripts(build, nodes);
  const blocked = listBlocked(build, nodes);
  const mayBeDone = hasEnded || mayEndIdle(build.declaration);
  if (blocked.length === 0 && (hasHandlerClients || (mayBeDone && mayHaveSent(build, nodes))))
    return [];
  return [...new Set([...blocked, ...waiting.map(({ node }) => node)])];
}

/**
 * Peers that have finished their work look like peers that have dropped a token. A claim about the
 * end tells them apart, and a role of handlers may have been their client.
 */
function mayEndIdle({ claims, roles }: Declaration): boolean {
  const hasHandlers = roles.some(({ script, messages }) => !script && messages.length > 0);
  return hasHandlers || claims.some(({ kind }) => kind === 'atEnd');
}

/** False if no script can have been a client, because none has sent anything. */
function mayHaveSent(build: Build, nodes: readonly NodeView[]): boolean {
  const { waiting } = listScripts(build, nodes);
  const mayHaveStarted = build.declaration.roles.some((role) => {
    const { script, hasOnStart, mayWaitForever } = role;
    if (!script) return false;
    const hasEnded = role.nodes.some((name) => waiting.every(({ node }) => node.name !== name));
    return Boolean(hasOnStart || mayWaitForever) || (hasEnded && !script.isSilent);
  });
  return mayHaveStarted || waiting.some(({ node }) => explainWait(build, node)?.hasSent);
}

/** Returns the nodes whose script, served request or machine is blocked, among the candidates. */
export function listBlocked(
  build: Build,
  nodes: readonly NodeView[],
  isCandidate: (node: NodeView) => boolean = () => true,
): NodeView[] {
  const { roles } = build.declaration;
  const blocked = listScripts(build, nodes).waiting.filter(
    ({ node }) => isCandidate(node) && !isIdle(build, node),
  );
  const serving = nodes
    .filter(isCandidate)
    .filter(
      ({ name, fields }) =>
        listRequests(fields[RUNTIME_FIELD]).length > 0 &&
        !roles.some((one) => one.mayWaitForever && one.nodes.includes(name)),
    );
  const machines = nodes.filter((node) => isCandidate(node) && listReplies(build, node).length > 0);
  return [...new Set([...serving, ...machines, ...blocked.map(({ node }) => node)])];
}

function listScripts({ declaration: { roles } }: Build, nodes: readonly NodeView[]) {
  const scripts = nodes.flatMap((node) => {
    const { script, mayWaitForever } = roles.find((one) => one.nodes.includes(node.name)) ?? {};
    const state = getScript(node.fields[RUNTIME_FIELD] ?? null);
    return script ? [{ node, isOver: mayWaitForever ?? !('waiting' in state) }] : [];
  });
  const waiting = scripts.filter(({ isOver }) => !isOver);
  return { waiting, hasEnded: waiting.length < scripts.length };
}

/** True for a server that waits for its next request. */
function isIdle(build: Build, node: NodeView): boolean {
  // This is a `ScriptState` (`runtime/script.ts`).
  const state = getScript(node.fields[RUNTIME_FIELD] ?? null);
  const { types, received = null, callId } = getFields(state['waiting'] ?? null);
  if (Object.keys(getFields(received)).length > 0 || callId !== undefined) return false;
  const wait = explainWait(build, node);
  if (!wait || wait.isMidway) return false;
  if (wait.isAtLoopStart || wait.seesLoops) return wait.isAtLoopStart;
  // Only the journal can tell whether the script has waited here before.
  const journal = Array.isArray(state['journal']) ? state['journal'] : [];
  return journal
    .filter(isObject)
    .flatMap((entry) => Object.values(getFields(entry['received'] ?? null)))
    .some((message) => Array.isArray(types) && types.includes(getFields(message)['type']));
}

function explainWait(build: Build, { name, fields }: NodeView): WaitReport | undefined {
  // A script that runs ahead may draw a number or read a clock.
  const input = { type: PROBE, explains: true, $answers: { random: 0, clock: 0, trueTime: 0 } };
  return build.step({ node: name, context: fields, input, tracesLines: false }).wait;
}

function findLine(build: Build, { name, fields }: NodeView, key: string): number {
  const input = { type: PROBE, key };
  return build.step({ node: name, context: fields, input, tracesLines: true }).lines?.[0] ?? 0;
}

/** "A1 and A2 are waiting in line 5 for m." */
export function describeWaits(build: Build, waiting: readonly NodeView[]): string {
  const waits = waiting.map((view) => {
    const { name: node, fields: context } = view;
    const actors = [...new Set(listOpenRequests(build, view).map(({ actor }) => actor))];
    if (actors.length > 0) return { node, text: `waiting for a reply to ${formatList(actors)}` };
    const findPlace = (key: string) => inLine(findLine(build, view, key));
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
