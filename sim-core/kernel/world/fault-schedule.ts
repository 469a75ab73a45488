/**
 * Fault scheduling. It combines the scenario's script, the random faults and the user's
 * interventions. Each is added to the event queue at a fixed time or when an event triggers it.
 * `inject-fault.ts` applies the faults.
 */
import { assert } from '../../base/assert.ts';
import { mayGoDown } from '../../conventions/down-limits.ts';
import { isDrawHit } from '../../base/random/integers.ts';
import { canonical, type LooseJson } from '../../base/json.ts';
import type { NodeId } from '../../base/names.ts';
import { later, START, type Instant, type Micros } from '../../base/time.ts';
import { THAT_NODE, THAT_PEER, toCommandFault, type Fault } from '../../network/faults.ts';
import { isFlightEdit } from '../../network/interventions.ts';
import type { Rule } from '../../network/rules.ts';
import type { EventKind, TraceEvent } from '../events/event.ts';
import type { QueueEntry } from '../schedule/event-queue.ts';
import type { PendingAction, TimedIntervention } from './perform.ts';
import type { Intervention, TimedAction } from '../schedule/interventions.ts';
import { ACTION_CLASS } from '../schedule/scheduler.ts';
import { isNextMatch, countRequiredMatches, listPatternKinds } from '../events/pattern.ts';
import { needsPayloadText, uniteEventKinds, type Recorder } from '../events/recorder.ts';
import type { CrashAfter, ScriptedFault, TimedFault, TriggeredFault } from '../schedule/script.ts';
import type { World, WorldSpec } from './world.ts';

/** The faults and interventions of a run, with their progress. */
export interface FaultSchedule {
  readonly timed: (TimedFault & Origin)[];
  readonly triggers: readonly Trigger[];
  readonly boundaries: readonly PendingCrash[];
  readonly collisions: readonly Extract<Intervention, { readonly do: 'collide' }>[];
  readonly timedInterventions: TimedEdit[];
  /** Triggers that fired in the current step. Their faults are scheduled when it ends. */
  readonly due: { readonly trigger: Trigger; readonly event: TraceEvent }[];
  /** Interventions that took effect. */
  readonly acted: Set<Intervention>;
  /** Number of draws so far for each kind of random fault. */
  readonly drawn: Map<string, number>;
  /** Wraps a recorder so that the triggers also see the events that they need. */
  wrapRecorder(recorder: Recorder | null): Recorder | null;
}

type TimedEdit = TimedIntervention['intervention'];

interface Origin {
  readonly by: Intervention | null;
}

interface Trigger extends Origin {
  readonly script: TriggeredFault;
  /** The kinds of events that its pattern can match. */
  readonly kinds: readonly EventKind[];
  /** Pattern matches since the trigger last fired. */
  counted: number;
  /** Number of times that it may still fire. */
  remaining: number;
  /** Canonical text of its pattern and fault. */
  readonly signature: string;
  /** The RNG key. `draws` is the RNG counter. */
  key: string;
  draws: number;
}

export interface PendingCrash extends Origin {
  readonly script: CrashAfter;
  /** Number of matching effects so far. */
  seen: number;
}

export function newFaultSchedule(spec: WorldSpec, drawn: readonly ScriptedFault[]): FaultSchedule {
  const scenarioFaults = [...spec.script, ...drawn].map((script) => ({ script, by: null }));
  const interventions = spec.interventions.flatMap(toScriptedFaults);
  const faults = [...scenarioFaults, ...interventions];
  const triggers = faults.flatMap(({ script, by }) =>
    'when' in script ? [newTrigger(script, by)] : [],
  );
  triggers.forEach((trigger, index) => {
    // Identical triggers get distinct RNG keys.
    const duplicates = triggers
      .slice(0, index)
      .filter(({ signature }) => signature === trigger.signature).length;
    if (duplicates > 0) trigger.key = `${trigger.signature} again ${duplicates}`;
  });
  const due: FaultSchedule['due'] = [];
  return {
    timed: faults.flatMap(({ script, by }) => ('at' in script ? [{ ...script, by }] : [])),
    triggers,
    boundaries: faults.flatMap(({ script, by }) =>
      'crashAfter' in script ? [{ script, by, seen: 0 }] : [],
    ),
    collisions: spec.interventions.flatMap((one) => (one.do === 'collide' ? [one] : [])),
    timedInterventions: spec.interventions.filter(isTimedEdit),
    due,
    // These always count as having taken effect.
    acted: new Set(spec.interventions.filter(isAboutWholeRun)),
    drawn: new Map(),
    wrapRecorder: (recorder) =>
      triggers.length === 0 ? recorder : withTriggers(recorder, triggers, due),
  };
}

function isAboutWholeRun(one: Intervention): boolean {
  return one.do === 'swarm' || one.do === 'noFaults' || one.do === 'draws';
}

function isTimedEdit(one: Intervention): one is TimedEdit {
  return one.do === 'hurry' || isFlightEdit(one);
}

function toScriptedFaults(
  one: Intervention,
): { readonly script: ScriptedFault; readonly by: Intervention }[] {
  switch (one.do) {
    case 'fault':
      return [{ script: { at: one.at, fault: one.fault }, by: one }];
    case 'command':
      return [{ script: { at: one.at, fault: toCommandFault(one) }, by: one }];
    case 'when':
    case 'crashAfter':
      return [{ script: one, by: one }];
    default:
      return [];
  }
}

function newTrigger(script: TriggeredFault, by: Intervention | null): Trigger {
  const signature = canonical({ when: script.when, fault: script.fault } as unknown as LooseJson);
  return {
    script,
    by,
    kinds: listPatternKinds(script.when),
    counted: 0,
    remaining: script.times ?? 1,
    signature,
    key: signature,
    draws: 0,
  };
}

/** Forwards every event to the recorder and matches it against the triggers. */
function withTriggers(
  recorder: Recorder | null,
  triggers: readonly Trigger[],
  due: FaultSchedule['due'],
): Recorder {
  const patterns = triggers.map(({ kinds }) => ({ eventKinds: kinds }));
  return {
    eventKinds: uniteEventKinds(recorder ? [recorder, ...patterns] : patterns),
    ignoresPayloadText: !needsPayloadText(recorder),
    event(event, entered) {
      recorder?.event(event, entered);
      for (const trigger of triggers) {
        if (trigger.remaining <= 0 || !trigger.kinds.includes(event.kind)) continue;
        const { when } = trigger.script;
        if (!isNextMatch(when, trigger.counted, event, entered)) continue;
        if (++trigger.counted < countRequiredMatches(when)) continue;
        trigger.remaining--;
        trigger.counted = 0;
        due.push({ trigger, event });
      }
    },
    draw: recorder?.draw,
    settled: recorder?.settled,
    changed: recorder?.changed,
  };
}

/** Schedules the timed faults and timed interventions. */
export function scheduleScript(world: World): void {
  const { timed, timedInterventions } = world.faultSchedule;
  timed.forEach((fault, n) => scheduleTimedFault(world, fault, n));
  timedInterventions.forEach((edit, n) => scheduleTimedEdit(world, edit, n));
}

/** Adds an intervention to a running world, as if it had been the last of its spec. */
export function addIntervention(world: World, one: TimedAction): void {
  assert(one.at > world.now, 'an added intervention is later than every event');
  const { timed, timedInterventions } = world.faultSchedule;
  if (isTimedEdit(one)) return scheduleTimedEdit(world, one, timedInterventions.push(one) - 1);
  const fault = { at: one.at, fault: 'fault' in one ? one.fault : toCommandFault(one), by: one };
  scheduleTimedFault(world, fault, timed.push(fault) - 1);
}

function scheduleTimedFault(world: World, { at, fault, by }: TimedFault & Origin, n: number): void {
  scheduleFault(world, { fault, by, cause: -1, at: later(START, at), n, name: `fault ${n}` });
}

function scheduleTimedEdit(world: World, intervention: TimedEdit, n: number): void {
  const name = `intervention ${n}`;
  const seq = world.faultSchedule.timed.length + n;
  const at = later(START, intervention.at);
  enqueue(world, { happens: 'intervention', intervention, name }, { at, seq, name: '' });
}

/** Lists the fields in the same order as other entries, so that the queue sees one object shape. */
function enqueue(
  world: World,
  action: PendingAction,
  { at, seq, name }: Pick<QueueEntry<PendingAction>, 'at' | 'seq' | 'name'>,
): void {
  world.queue.add({
    at,
    class: ACTION_CLASS.fault,
    target: 0,
    source: 0,
    seq,
    copy: 0,
    name,
    action,
    cancelled: false,
  });
}

/** False if a crash of this node would exceed a limit on the nodes that are down. */
export function isCrashAllowed({ spec, byName }: World, node: NodeId): boolean {
  if (!spec.downLimits) return true;
  return mayGoDown(spec.downLimits, node, (name) => {
    const other = byName.get(name);
    return other !== undefined && !other.running && other.lives > 0;
  });
}

/** Schedules the faults that the last step triggered. */
export function scheduleTriggered(world: World): void {
  for (const { trigger, event } of world.faultSchedule.due.splice(0)) {
    const { script, by, key } = trigger;
    const { chance, after = 0 } = script;
    const n = trigger.draws++;
    if (chance && !isDrawHit(chance, world.choices.u32('when', key, n))) continue;
    const fault = resolvePlaceholders(script.fault, event);
    const at = later(world.now, after);
    scheduleFault(world, { fault, by, cause: event.index, at, n, name: `${key} ${n}` });
  }
}

interface FaultPlan extends Origin {
  readonly fault: Fault;
  readonly cause: number;
  readonly at: Instant;
  readonly n: number;
  readonly name: string;
}

export function scheduleFault(world: World, { fault, by, cause, at, n, name }: FaultPlan): void {
  enqueue(world, { happens: 'fault', fault, by, cause, name }, { at, seq: n, name });
}

/** Replaces `THAT_NODE` and `THAT_PEER` with the nodes of the triggering event. */
function resolvePlaceholders(fault: Fault, { node, peer }: TraceEvent): Fault {
  const name = (one: NodeId): NodeId => (one === THAT_NODE ? node : one === THAT_PEER ? peer : one);
  return rename(fault, name) as Fault;
}

function rename(data: unknown, name: (one: NodeId) => NodeId): unknown {
  if (typeof data === 'string') return name(data);
  if (Array.isArray(data)) return data.map((item: unknown) => rename(item, name));
  if (typeof data !== 'object' || data === null) return data;
  return Object.fromEntries(
    Object.entries(data).map(([field, value]) => [field, rename(value, name)]),
  );
}

/** Schedules the removal of a fault profile's network rules. */
export function scheduleRandomFaultsEnd(
  world: World,
  { rules, until }: { readonly rules: readonly Rule[]; readonly until: Micros },
  n: number,
): void {
  if (rules.length === 0) return;
  const seq = world.faultSchedule.timed.length + world.faultSchedule.timedInterventions.length + n;
  const action = { happens: 'randomFaultsEnd', rules, name: `swarm end ${n}` } as const;
  enqueue(world, action, { at: later(START, until), seq, name: '' });
}
