/**
 * Deadlocks behind a heartbeat. Such a run never rests, so "no script is stuck" is judged like a
 * claim about its end (`run/open-end/`). A script is stuck if the run has no fault, and the script
 * has been blocked without a timeout for much longer than in any of its earlier waits.
 */
import { getFields } from '../../../base/text/fields.ts';
import type { Json } from '../../../base/json.ts';
import { compareNames } from '../../../base/names.ts';
import { ms, type Micros } from '../../../base/time.ts';
import { holds, violated, type Claim, type Monitor } from '../../../checkers/claims/claim.ts';
import { NOT_STUCK } from '../../../lesson/scenario.ts';
import type { NodeView, TraceEvent } from '../../../trace/event.ts';
import { getScript, listRequests } from '../../../trace/words/user-script.ts';
import type { RoleDeclaration } from '../../program/declaration.ts';
import { RUNTIME_FIELD, SLEEP_TIMER, WAIT_TIMER, type Build } from '../../program/program.ts';
import { RestWatcher } from '../claims/at-rest.ts';
import { describeWaits, listBlocked, listDeadlocked } from '../claims/deadlock.ts';
import { listReplies, MAY_WAIT_FOREVER, mayDeadlock, mayWait } from '../claims/deadlock.ts';

/** A shorter wait is ordinary work, and not worth a look ahead. */
const LEAST_WAIT = ms(400);

/** Returns null for a protocol that cannot deadlock. */
export function createStuckClaim(build: Build): Claim | null {
  if (!mayDeadlock(build.declaration)) return null;
  return {
    name: NOT_STUCK,
    kind: 'eventually',
    sentence: 'No script is stuck.',
    source: 'Lightcone',
    monitor: () => createMonitor(build),
  };
}

interface Progress {
  readonly index: number;
  /** The wait of the script and of each served request, or the calls of a machine. */
  waits: readonly Json[];
  movedAt: Micros;
  /** The longest wait without a timeout that has ended. */
  longest: Micros;
  lastStep: number;
  /** The keys of the sleeps and timeouts that are set. */
  readonly timers: Set<string>;
  /** For a machine: the timers that have fired and not ended its waits, so are no timeouts. */
  readonly beats: Set<string> | null;
}

function createMonitor(build: Build): Monitor {
  const { roles } = build.declaration;
  const names = roles.flatMap(({ nodes }) => nodes).sort(compareNames);
  const watcher = new RestWatcher(names.length);
  const nodes = new Map<string, Progress>();
  for (const role of roles.filter(mayWait))
    for (const node of role.nodes) nodes.set(node, createProgress(role, names.indexOf(node)));
  let now = 0;
  let hasMoved = false;
  let stepped: Progress | undefined;
  const isStill = ({ name }: NodeView): boolean => {
    const progress = nodes.get(name);
    if (progress?.timers.size !== 0) return false;
    return now - progress.movedAt > Math.min(now / 2, Math.max(LEAST_WAIT, 2 * progress.longest));
  };
  const listStuck = (): NodeView[] => {
    const blocked = listBlocked(build, watcher.nodes, isStill);
    if (hasMoved || blocked.length > 0) return blocked;
    // A heartbeat is no client of servers that have never got a request.
    const idle = listDeadlocked(build, watcher.nodes, false);
    return idle.every(isStill) ? idle : [];
  };
  return {
    see(event) {
      const { kind, node } = event;
      watcher.see(event);
      now = event.at;
      const progress = nodes.get(node);
      if (kind === 'step') stepped = progress;
      if (progress && kind.startsWith('timer')) seeTimer(progress, event);
    },
    seeSystem(event, system) {
      watcher.seeSystem(system);
      if (!stepped) return;
      const before = stepped.waits;
      const node = system.getNode(stepped.index);
      const waits = stepped.beats
        ? listReplies(build, node).map(({ callId }) => callId)
        : listWaits(node);
      const isSame = waits.length === before.length && waits.every((one, at) => one === before[at]);
      const longest = Math.max(stepped.longest, now - stepped.movedAt);
      if (!isSame) Object.assign(stepped, { waits, longest, movedAt: now, lastStep: event });
      if (!isSame) stepped.beats?.clear();
      hasMoved ||= !isSame && before.length > 0;
      stepped = undefined;
    },
    verdict() {
      const stuck = watcher.isFaultFree ? listStuck() : [];
      if (stuck.length === 0) return holds('', 1);
      const witness = stuck.map(({ name }) => nodes.get(name)?.lastStep ?? 0).sort((a, b) => a - b);
      const start = 'The run stays busy, but it has a deadlock as far as Lightcone can look ahead.';
      return violated(`${start} ${describeWaits(build, stuck)} ${MAY_WAIT_FOREVER}`, witness);
    },
  };
}

function createProgress({ machine }: RoleDeclaration, index: number): Progress {
  const beats = machine && new Set<string>();
  return { index, waits: [], movedAt: 0, longest: 0, lastStep: 0, timers: new Set(), beats };
}

function seeTimer(progress: Progress, { kind, type, peerPart, at }: TraceEvent): void {
  const { timers, beats } = progress;
  const key = beats ? `${type}/${peerPart}` : peerPart;
  if (beats ? beats.has(key) : type !== SLEEP_TIMER && type !== WAIT_TIMER) return;
  if (kind === 'timerSet') timers.add(key);
  else if (timers.delete(key)) progress.movedAt = at;
  if (kind === 'timerFired') beats?.add(key);
}

/** A message that only joins the mailbox leaves these objects as they are. */
function listWaits({ fields }: NodeView): Json[] {
  const runtime = fields[RUNTIME_FIELD] ?? null;
  const scripts = [getScript(runtime), ...listRequests(runtime).map(([, one]) => one)];
  return scripts.map((script) => getFields(script)['waiting'] ?? null);
}
