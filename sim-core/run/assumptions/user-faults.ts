/**
 * Classification of a user's edits by the kinds of fault in a fault model. The run decides some of
 * them: a crash is a restart only if the node comes back, and a trigger picks its own node.
 */
import type { NodeId } from '../../base/names.ts';
import { keyedRng } from '../../base/random/rng.ts';
import { formatRoundedTime, type Micros } from '../../base/time.ts';
import { readCrash, type TraceEvent } from '../../kernel/events/event.ts';
import type { Step } from '../../kernel/schedule/interventions.ts';
import { createMatcher } from '../../kernel/events/pattern.ts';
import type { Recorder } from '../../kernel/events/recorder.ts';
import { isBound } from '../../kernel/run-world.ts';
import type { CrashAfter, TimedFault } from '../../kernel/schedule/script.ts';
import { describeTimer } from '../../lesson/words/describe-fault.ts';
import type { ObservedRun } from '../../lesson/evidence/faulty-run.ts';
import { THAT_NODE, THAT_PEER, type Fault } from '../../network/faults.ts';
import { describeMessage, isFlightEdit, messageKey } from '../../network/interventions.ts';
import type { FlightEdit, MessageIntervention } from '../../network/interventions.ts';
import { drawFaultProfile } from '../../network/random-faults.ts';
import type { Intervention, RunSpec } from '../../spec/spec.ts';
import { readDrawing } from '../../trace/drawings.ts';
import { getDescriptor, readFault } from '../../trace/faults/descriptors.ts';
import { getRuleHarm, type Harm, type Link } from '../../trace/faults/harm.ts';
import { Reachability } from '../../trace/faults/reachability.ts';
import { isRepair, listDueFaults } from '../early-end.ts';
import type { RunResult } from '../run.ts';

export interface UserFault extends Omit<Harm, 'affects' | 'lastsUntilEnd'> {
  /** The edit that injects the fault. */
  readonly edit: Intervention;
  /** For a fault of the network: the affected links, among those that the run uses. */
  readonly links?: readonly Link[];
  /** For an edit of one message: its type. */
  readonly message?: string;
  /** True if the fault affects only a traitor, or only messages from or to a traitor. */
  readonly isOnTraitor?: boolean;
  /** True for the early end of a lesson's fault, which breaks an assumption only with evidence. */
  readonly isRepair?: true;
  /** `Infinity` if the fault never ends. Omitted if it has no known duration. */
  readonly lasts?: Micros;
}

type Classified = Omit<UserFault, 'edit' | 'isOnTraitor'>;

interface EditNames {
  readonly nameMessage: typeof describeMessage;
  readonly nameTimer: typeof describeTimer;
}

/** The nodes of a run, the links that it used and all of its faults, including the lesson's. */
export interface FaultLog {
  readonly names: EditNames;
  readonly nodes: NodeId[];
  readonly traitors: NodeId[];
  readonly links: Map<string, Link>;
  readonly faults: TimedFault[];
  readonly events: TraceEvent[];
}

export function recordFaults(
  names: EditNames = { nameMessage: describeMessage, nameTimer: describeTimer },
): FaultLog & Recorder {
  const log: FaultLog = {
    names,
    nodes: [],
    traitors: [],
    links: new Map(),
    faults: [],
    events: [],
  };
  return {
    ...log,
    ignoresPayloadText: true,
    event(event) {
      const { kind, at, node, peer } = event;
      log.events.push(event);
      if (kind === 'start' && !log.nodes.includes(node)) log.nodes.push(node);
      if (kind === 'send') log.links.set(`${node}>${peer}`, { from: node, to: peer });
      if (readDrawing(event)?.shape === 'traitor') log.traitors.push(node);
      const fault = readFault(event);
      if (fault) log.faults.push({ at, fault });
    },
  };
}

/** Lists the faults that the edits of a run caused. The repair of another edit causes none. */
export function listUserFaults(
  { spec, notApplied, ends, ended }: RunResult,
  log: FaultLog,
): UserFault[] {
  const whole = { ...log, faults: [...log.faults, ...listDueFaults({ spec, ends })] };
  return spec.interventions
    .filter((edit) => !notApplied.includes(edit))
    .flatMap((edit) => classifyEdit(edit, spec, whole).map((fault) => ({ ...fault, edit })))
    .map((fault) => ({
      ...fault,
      ...(isBound(ended) && isStillActive(fault, ends) && { lasts: Infinity }),
      action: nameOwnAction(fault, spec),
      isOnTraitor: isOnTraitor(fault, log),
    }));
}

export function observeRun(result: RunResult, { nodes, events, faults }: FaultLog): ObservedRun {
  const end = new Reachability();
  for (const { fault } of [...faults, ...listDueFaults(result).filter(isRepair)]) end.add(fault);
  return { nodes, events, end };
}

/** True if the run does not reach the end of the fault. */
export function isStillActive({ edit, lasts = 0 }: UserFault, ends: Micros): boolean {
  return 'until' in edit ? edit.until > ends : 'at' in edit && edit.at + lasts > ends;
}

/** If the lesson restarts a node, the user has only crashed it. */
function nameOwnAction(fault: UserFault, { interventions }: RunSpec): string {
  const { kinds, node, edit, action } = fault;
  const hasRestart = interventions.some((one) => {
    return (
      'fault' in one && one.fault.type === 'restart' && [node, THAT_NODE].includes(one.fault.node)
    );
  });
  // A trigger may have planned a repair that the run did not reach.
  if (fault.lasts === Infinity && interventions.some((one) => one.do === 'when' && isRepair(one)))
    return action.replace(/for good$/, 'for the rest of the run');
  const isOwn = hasRestart || edit.do === 'swarm' || edit.do === 'steps';
  return kinds.includes('restart') && !isOwn ? `crashed ${node}` : action;
}

function isOnTraitor({ node, links }: Classified, { traitors }: FaultLog): boolean {
  if (node !== undefined) return traitors.includes(node);
  return links?.every(({ from, to }) => traitors.includes(from) || traitors.includes(to)) ?? false;
}

function classifyEdit(edit: Intervention, spec: RunSpec, log: FaultLog): Classified[] {
  switch (edit.do) {
    case 'fault':
      if (EARLY_ENDS.includes(edit.fault.type)) return classifyRepair(edit, spec);
      return endsOwnCrash(edit, spec) ? [] : classifyFault(edit, log);
    case 'command':
    case 'release':
    case 'draws':
    case 'noFaults':
      return [];
    case 'hold':
      return [classifyHold(edit, spec, log)];
    case 'when': {
      const matches = createMatcher(edit.when);
      const isOnce = (edit.times ?? 1) === 1;
      const trigger = isOnce ? log.events.find((event) => matches(event)) : undefined;
      return classifyTriggered(edit.fault, log, trigger && trigger.at + (edit.after ?? 0));
    }
    case 'crashAfter': {
      const { node, effect } = edit.crashAfter;
      const own = log.events.find((one) => isCrashAfter(one, edit.crashAfter));
      const crashes = classifyTriggered({ type: 'crash', node }, log, own?.at);
      if (effect !== 'send' && effect !== 'message') return crashes;
      // The rest of a broadcast is lost.
      const links = selectLinks(log, ({ from }) => from === node);
      const action = `crashed ${node} between two sends`;
      return [...crashes, { kinds: ['loss'], links, isRepeated: true, action }];
    }
    case 'swarm': {
      const { rules, faults } = drawFaultProfile(edit, keyedRng(spec.seed), log.nodes);
      const starts = faults.filter(({ fault }) => fault.type !== 'restart');
      const whole = { ...log, faults: [...log.faults, ...faults] };
      return [
        ...starts.flatMap((one) => classifyFault(one, whole)),
        ...rules.map((rule) => classifyHarm(getRuleHarm(rule), log)),
      ];
    }
    case 'hurry':
    case 'collide': {
      const timers = edit.do === 'hurry' ? [edit] : edit.timers;
      const names = timers.map((timer) => log.names.nameTimer(timer)).join(' and ');
      const action = `fired ${names} ${edit.do === 'hurry' ? 'early' : 'together'}`;
      return timers.map(({ node }) => ({ kinds: ['clock'], node, action }));
    }
    case 'loseReplies': {
      const links = selectLinks(log, ({ to }) => to === (edit.to ?? to));
      return [
        {
          kinds: ['loss'],
          links,
          isRepeated: true,
          action: `dropped the replies to ${edit.to ?? 'all'}`,
        },
      ];
    }
    case 'steps':
      return [
        ...edit.steps.flatMap((step) => classifyStep(step, log)),
        { kinds: ['delay', 'clock'], action: 'chose the order of all messages and timers' },
      ];
    default:
      return [classifyMessageEdit(edit, log)];
  }
}

const EARLY_ENDS: readonly Fault['type'][] = ['heal', 'resume', 'unclog'];

/** Ending one of the lesson's own faults changes the timing of the run, as a delay does. */
function classifyRepair({ fault }: TimedFault, { interventions }: RunSpec): Classified[] {
  if (interventions.some((one) => 'fault' in one && isEnd(one.fault, fault))) return [];
  const ended = 'node' in fault ? `${fault.node}’s pause` : 'the lesson’s outage';
  return [{ kinds: ['delay'], isRepair: true, action: `ended ${ended} early` }];
}

function isCrashAfter({ kind, node, data }: TraceEvent, point: CrashAfter['crashAfter']): boolean {
  const { after } = kind === 'crash' && node === point.node ? readCrash(data) : {};
  return after?.effect === point.effect && after.n === point.n;
}

const MESSAGE_EDITS = {
  drop: ['loss', 'dropped'],
  dropAt: ['loss', 'dropped'],
  hold: ['delay', 'held'],
  release: ['delay', 'released'],
  duplicate: ['duplication', 'duplicated'],
  delay: ['delay', 'delayed'],
  last: ['delay', 'delayed'],
  deliver: ['delay', 'moved'],
} as const;

function classifyMessageEdit(edit: MessageIntervention, log: FaultLog): Classified {
  const [kind, verb] = MESSAGE_EDITS[edit.do];
  const { from, to, type: message } = edit;
  const action = `${verb} ${log.names.nameMessage(edit)}`;
  const fault = { kinds: [kind], links: [{ from, to }], message, action };
  if (edit.do !== 'delay') return fault;
  return { ...fault, lasts: edit.by, action: `${action} by ${formatRoundedTime(edit.by)}` };
}

function classifyHold(hold: FlightEdit, { interventions }: RunSpec, log: FaultLog): Classified {
  const end = interventions
    .filter(isFlightEdit)
    .find((one) => one.at > hold.at && messageKey(one) === messageKey(hold));
  const fault = classifyMessageEdit(hold, log);
  const lasts = end ? end.at - hold.at : Infinity;
  return {
    ...fault,
    lasts,
    action: `${fault.action} for ${end ? formatRoundedTime(lasts) : 'good'}`,
  };
}

/** Reads the key that `messageKey` writes. */
const MESSAGE_KEY = /^(.+?)>(.+?):(.+)#(\d+)~(\d+)$/;

function classifyStep(step: Step, log: FaultLog): Classified[] {
  if ('fault' in step) return classifyTriggered(step.fault, log);
  const [, from, to, type, n, copy] = MESSAGE_KEY.exec(step.take) ?? [];
  if (!from || !to || !type || !step.fate || step.fate === 'deliver') return [];
  const message = { from, to, type, n: Number(n), copy: Number(copy) };
  return [
    classifyMessageEdit({ do: step.fate === 'lose' ? 'drop' : 'duplicate', ...message }, log),
  ];
}

/** The crash stands for both edits. A restart after the lesson's own crash stands alone. */
function endsOwnCrash({ at, fault }: TimedFault, { interventions }: RunSpec): boolean {
  return interventions.some((one) => {
    return (
      one.do === 'fault' && one.fault.type === 'crash' && one.at <= at && isEnd(one.fault, fault)
    );
  });
}

function isEnd(fault: Fault, later: Fault): boolean {
  return getDescriptor(fault).isEndedBy?.(fault, later) ?? false;
}

/** Among the faults of one instant, only those that follow a fault can end it. */
function findEnd({ at, fault }: TimedFault, { faults }: FaultLog): TimedFault | undefined {
  const identify = (one: Fault) => [one.type, ...getDescriptor(one).listNodes(one)].join();
  const own = faults.findLastIndex(
    (one) => one.at === at && identify(one.fault) === identify(fault),
  );
  return faults.find((later, index) => index > own && later.at >= at && isEnd(fault, later.fault));
}

/**
 * Classifies each occurrence of a fault whose time, and perhaps whose node, the run decided.
 * @param due if known, selects the first occurrence from then on; the others are the lesson's
 */
function classifyTriggered(fault: Fault, log: FaultLog, due?: Micros): Classified[] {
  // The log has only the steps of a fault with a duration.
  if (getDescriptor(fault).getDuration) return classifyFault({ at: 0, fault }, log);
  const listNodes = (one: Fault) => getDescriptor(one).listNodes(one);
  const named = listNodes(fault);
  const isOpen = named.includes(THAT_NODE) || named.includes(THAT_PEER);
  return log.faults
    .filter((one) => one.fault.type === fault.type && one.at >= (due ?? 0))
    .filter((one) => isOpen || listNodes(one.fault).every((node) => named.includes(node)))
    .slice(0, due === undefined ? undefined : 1)
    .flatMap((one) => classifyFault(one, log));
}

function classifyFault({ at, fault }: TimedFault, log: FaultLog): Classified[] {
  const end = findEnd({ at, fault }, log);
  const lasts = end ? end.at - at : Infinity;
  if (fault.type === 'crash' && end)
    return classifyFault(end, log).map((restart) => ({ ...restart, lasts }));
  const span = end ? `for ${formatRoundedTime(lasts)}` : 'for good';
  const descriptor = getDescriptor(fault);
  const duration = descriptor.getDuration?.(fault);
  return descriptor.listHarms(fault, !end).map(({ lastsUntilEnd, ...harm }) => {
    const one = classifyHarm(harm, log);
    if (lastsUntilEnd) return { ...one, lasts, action: `${one.action} ${span}` };
    return duration === undefined ? one : { ...one, lasts: duration };
  });
}

function classifyHarm({ affects, ...harm }: Harm, log: FaultLog): Classified {
  return affects ? { ...harm, links: selectLinks(log, affects) } : harm;
}

function selectLinks({ links }: FaultLog, isAffected: (link: Link) => boolean): Link[] {
  return [...links.values()].filter(isAffected);
}
