/**
 * Absent nodes. Many claims about progress expect nothing of a crashed node. A node that a user has
 * paused for good can do no more, and neither can a worker that is cut off from its coordinator.
 * A violated claim is therefore judged again on the same run, with those nodes shown as crashed.
 */
import { formatList } from '../base/text/format.ts';
import { canonical } from '../base/json.ts';
import type { NodeId } from '../base/names.ts';
import type { Micros } from '../base/time.ts';
import { holds, type Claim, type Monitor, type Verdict } from '../checkers/claims/claim.ts';
import { isJudgedAtEnd } from '../checkers/claims/memory.ts';
import { isHoldReason, isLeftOpen, type TraceEvent } from '../kernel/events/event.ts';
import type { Recorder } from '../kernel/events/recorder.ts';
import type { SystemView } from '../kernel/events/system-view.ts';
import type { Cluster } from '../lesson/scenario.ts';
import type { Fault } from '../network/faults.ts';
import type { Intervention, RunSpec } from '../spec/spec.ts';
import { Reachability } from '../trace/faults/reachability.ts';
import { isRepair, listDueFaults, listEffectiveEdits } from './early-end.ts';
import { findSteps } from '../spec/steps.ts';

interface JudgedRun {
  readonly spec: RunSpec;
  readonly verdicts: readonly Verdict[];
  readonly ends: Micros;
  readonly notApplied: readonly Intervention[];
}

/** Runs the same cluster with other claims. */
type Judge = (spec: RunSpec, claims: readonly Claim[], recorder?: Recorder) => readonly Verdict[];

/** Changes a violation to "not exercised" if it only concerns absent nodes. */
export function excuseAbsentNodes(
  run: JudgedRun,
  { claims, nodes }: Cluster,
  judge: Judge,
): readonly Verdict[] {
  const { spec, verdicts, ends } = run;
  if (spec.interventions.length === 0 || findSteps(spec)) return verdicts;
  const faults = listLastingFaults(spec);
  const lasting = faults.map(({ type }) => type);
  const suspects = claims.filter((claim, index) => {
    const mayCutOff = lasting.some(isHoldReason);
    const mayApply = lasting.includes('pause') || (mayCutOff && claim.coordinator !== undefined);
    return mayApply && verdicts[index]?.outcome === 'violated' && isJudgedAtEnd(claim);
  });
  if (suspects.length === 0) return verdicts;
  const end = new Reachability();
  const stores = new Set<NodeId>();
  judge(spec, [], {
    event(event) {
      end.see(event);
      if (event.kind === 'fact' && event.type === 'committed') stores.add(event.node);
    },
  });
  for (const { fault } of listDueFaults({ spec, ends }).filter(isRepair)) end.add(fault);
  // The crash of a store would also erase the writes that other nodes still wait for.
  const names = nodes.map(({ name }) => name).filter((name) => !stores.has(name));
  return verdicts.map((verdict) => {
    const claim = suspects.find(({ name }) => name === verdict.claim);
    const absent = claim ? listAbsent(claim, claim.mayBeAbsent ?? names, end) : [];
    if (!claim || absent.length === 0) return verdict;
    const monitor = () => showAsCrashed(claim.monitor(), absent);
    const [again] = judge(spec, [{ ...claim, monitor }]);
    if (again?.outcome !== 'holds') return verdict;
    // A node that is stuck already stays stuck if it is paused too.
    const [anyway] = judge(omitOutages(run, faults), [claim]);
    if (anyway?.outcome === 'violated' && anyway.sentence === verdict.sentence) return verdict;
    const states = absent.map((node) => {
      return `${node} is ${end.isPaused(node) ? 'paused' : `cut off from ${claim.coordinator}`}`;
    });
    const sentence = `${formatList(states)}, and the claim expects nothing of such a node.`;
    return { claim: claim.name, kind: claim.kind, ...holds(sentence, 0), code: 'node-absent' };
  });
}

/** Lists the user's faults that no timed edit ends. */
function listLastingFaults({ interventions }: RunSpec): readonly Fault[] {
  const planned = new Reachability();
  const timed = interventions.filter((one) => one.do === 'fault').toSorted((a, b) => a.at - b.at);
  const triggered = interventions.filter((one) => one.do === 'when');
  for (const { fault } of [...triggered, ...timed]) planned.add(fault);
  return planned.standing;
}

function omitOutages(run: JudgedRun, lasting: readonly Fault[]): RunSpec {
  const outages = lasting.filter(({ type }) => type === 'pause' || isHoldReason(type));
  const interventions = listEffectiveEdits(run).filter((one) => {
    return !('fault' in one && outages.includes(one.fault));
  });
  return { ...run.spec, interventions };
}

function listAbsent({ coordinator }: Claim, nodes: readonly NodeId[], end: Reachability): NodeId[] {
  const paused = nodes.filter((node) => end.isPaused(node) && node !== coordinator);
  if (coordinator === undefined) return paused;
  const others = nodes.filter((node) => end.isRunning(node) && node !== coordinator);
  const cutOff = others.filter((node) => !end.isConnected(node, coordinator));
  // If the coordinator reaches no node, the whole system has stalled.
  return cutOff.length < others.length ? [...paused, ...cutOff] : paused;
}

const CRASHED = { error: 'crashed' };

/** The nodes crash when the run ends, so everything that they did still counts. */
function showAsCrashed(monitor: Monitor, absent: readonly NodeId[]): Monitor {
  let last: TraceEvent | null = null;
  const left = [...absent];
  const crashAll = (): void => {
    for (const node of left.splice(0))
      if (last) monitor.see({ ...last, ...NO_DETAILS, kind: 'crash', node });
  };
  return {
    see(event) {
      const isAborted = isLeftOpen(event) && absent.includes(event.node);
      if (isLeftOpen(event)) crashAll();
      monitor.see(isAborted ? { ...event, data: CRASHED, text: canonical(CRASHED) } : event);
      last = event;
    },
    seeSystem: (event, system) => monitor.seeSystem?.(event, showAsDown(system, absent)),
    verdict(run) {
      crashAll();
      return monitor.verdict(run);
    },
  };
}

const NO_DETAILS = { part: '', peer: '', type: '', request: '', why: '', data: null, text: '' };

function showAsDown(system: SystemView, absent: readonly NodeId[]): SystemView {
  return {
    listMessages: () => system.listMessages(),
    getTime: () => system.getTime(),
    getNode(index) {
      const node = system.getNode(index);
      return absent.includes(node.name) ? { ...node, status: 'down' } : node;
    },
  };
}
