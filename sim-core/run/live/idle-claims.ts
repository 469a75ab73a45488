/**
 * Claims of a user's protocol that nothing exercised: what they read never changes, and no code
 * that could have changed it has run.
 */
import { assert } from '../../base/assert.ts';
import { formatList } from '../../base/text/format.ts';
import { NO_ERRORS } from '../../conventions/no-errors.ts';
import type { Subjects } from '../../checkers/claims/claim.ts';
import type { Inputs } from '../../lesson/scenario.ts';
import type { EventKind } from '../../trace/event.ts';
import { openTrace, type Trace } from '../../trace/trace.ts';
import type { PreparedRun } from '../prepare.ts';
import { runCluster, type RunResult } from '../run.ts';

/**
 * Returns those of the claims that are idle, each with the reason.
 * @param ended a recorded run that is not open
 */
export function findIdleClaims(
  { scenario, cluster }: PreparedRun,
  ended: RunResult,
  names: readonly string[],
): Map<string, string> {
  assert(ended.trace !== null, 'the run was recorded');
  const trace = openTrace(ended.trace);
  const { idle, addressed } = readActivity(trace);
  const found = new Map<string, string>();
  if (names.includes(NO_ERRORS) && idle.length === cluster.nodes.length)
    found.set(NO_ERRORS, describeIdle(idle));
  const watched = cluster.claims
    .filter(({ name }) => names.includes(name))
    .map((claim) => ({ claim, monitor: claim.monitor() }))
    .filter(({ monitor }) => monitor.findUnchangedSubjects);
  if (watched.length === 0) return found;
  const claims = watched.map(({ claim, monitor }) => ({ ...claim, monitor: () => monitor }));
  runCluster({ ...cluster, claims }, ended.spec, { skipFingerprint: true });
  for (const { claim, monitor } of watched) {
    const subjects = monitor.findUnchangedSubjects?.();
    if (!subjects) continue;
    const { nodes, fields } = subjects;
    // A test may lose a message just to show that an event needs it.
    const isEvent = claim.kind === 'never';
    if (nodes.every((node) => idle.includes(node) && !(isEvent && addressed.includes(node))))
      found.set(claim.name, describeIdle(nodes));
    else if (fields && !isEvent && !isAffected(trace, subjects, scenario.readInputs?.(ended.spec)))
      found.set(claim.name, describeUnaffected(nodes));
  }
  return found;
}

function describeIdle(nodes: readonly string[]): string {
  return `Nothing happens at ${formatList(nodes)}: no input is handled, and no state changes.`;
}

function describeUnaffected(nodes: readonly string[]): string {
  const unchanged = `What it reads at ${formatList(nodes)} never changes`;
  return `${unchanged}, and no handler that could change it runs.`;
}

/** Lists the nodes that do nothing, and those to which a message is sent. */
function readActivity(trace: Trace): Record<'idle' | 'addressed', string[]> {
  const active = new Set<number>();
  const addressed = new Set<number>();
  for (let index = 0; index < trace.length; index++) {
    const kind = trace.kind(index);
    if (isInput(trace, index) || OUTPUTS.includes(kind)) active.add(trace.lane(index));
    if (kind === 'send') addressed.add(trace.peerLane(index));
  }
  const names = trace.nodes.map(({ name }) => name);
  return {
    idle: names.filter((_, lane) => !active.has(lane)),
    addressed: names.filter((_, lane) => addressed.has(lane)),
  };
}

/**
 * True if a subject handles an input that could change its fields. So is a subject whose message
 * leads to a decision elsewhere, because a request that a server refuses gets no reply.
 */
function isAffected(trace: Trace, { nodes, fields }: Subjects, inputs?: Inputs | null): boolean {
  const names = trace.nodes.map(({ name }) => name);
  const known = new Map<string, boolean>();
  const followsSubject = new Uint8Array(trace.length);
  for (let index = 0; index < trace.length; index++) {
    const node = names[trace.lane(index)] ?? '';
    const isSubject = nodes.includes(node);
    const isOwnSend = isSubject && trace.kind(index) === 'send';
    followsSubject[index] = isOwnSend ? 1 : (followsSubject[trace.cause(index)] ?? 0);
    if (!isInput(trace, index) || !(isSubject || followsSubject[index])) continue;
    const type = trace.type(index);
    const key = `${node} ${trace.type(index)}`;
    const read = isSubject ? (fields?.get(node) ?? null) : [];
    if (!known.has(key)) known.set(key, inputs?.canAffect(node, type, read) ?? true);
    if (known.get(key)) return true;
  }
  return false;
}

/** True if a node's code handles a message, a timer or a command in this event. */
function isInput(trace: Trace, index: number): boolean {
  return trace.kind(index) === 'step' && !STARTS.includes(trace.kind(trace.cause(index)));
}

const STARTS: readonly EventKind[] = ['start', 'restart'];
const OUTPUTS: readonly EventKind[] = ['send', 'begin', 'fact'];
