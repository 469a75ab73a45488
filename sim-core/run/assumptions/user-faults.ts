/**
 * Classification of a user's edits by the kinds of fault in a fault model. The run decides some of
 * them: a crash is a restart only if the node comes back, and a trigger picks its own node.
 */
import { unreachable } from '../../base/assert.ts';
import { formatList } from '../../base/format.ts';
import type { NodeId } from '../../base/names.ts';
import { keyedRng } from '../../base/rng.ts';
import { formatTime, type Micros } from '../../base/time.ts';
import type { Step } from '../../kernel/interventions.ts';
import type { Recorder } from '../../kernel/recorder.ts';
import type { TimedFault } from '../../kernel/script.ts';
import { describeTimer } from '../../lesson/describe-fault.ts';
import type { FaultKind } from '../../lesson/fault-model.ts';
import { THAT_NODE, THAT_PEER, type Fault } from '../../network/faults.ts';
import { describeMessage, isFlightEdit, messageKey } from '../../network/interventions.ts';
import type { FlightEdit, MessageIntervention } from '../../network/interventions.ts';
import { separates } from '../../network/partitions.ts';
import { matchesLink, type LinkFilter, type Rule } from '../../network/rules.ts';
import { drawSwarm } from '../../network/swarm.ts';
import type { Intervention, RunSpec } from '../../spec/spec.ts';
import { readDrawing } from '../../trace/drawings.ts';
import { getDescriptor, readFault } from '../../trace/faults/descriptors.ts';
import type { RunResult } from '../run.ts';

export interface UserFault {
  readonly kinds: readonly FaultKind[];
  /** What the user did: "restarted Redis". */
  readonly action: string;
  /** The edit that injects the fault. */
  readonly edit: Intervention;
  /** For a fault of one node. */
  readonly node?: NodeId;
  /** For a fault of the network: the affected links, among those that the run uses. */
  readonly links?: readonly Link[];
  /** For an edit of one message: its type. */
  readonly message?: string;
  /** True for a loss that can hit any number of messages. */
  readonly isRepeated?: true;
  /** True for a loss that breaks no connection, even on TCP. */
  readonly isSilent?: true;
  /** True if the fault affects only a traitor, or only messages from or to a traitor. */
  readonly isOnTraitor?: boolean;
  /** `Infinity` if the fault never ends. Omitted if it has no known duration. */
  readonly lasts?: Micros;
}

type Link = Required<LinkFilter>;
type Classified = Omit<UserFault, 'edit' | 'isOnTraitor'>;

/** The nodes of a run, the links that it used and all of its faults, including the lesson's. */
export interface FaultLog {
  readonly nodes: NodeId[];
  readonly traitors: NodeId[];
  readonly links: Map<string, Link>;
  readonly faults: TimedFault[];
}

/** Also keeps the time of each event. */
export function recordFaults(): FaultLog & Recorder & { readonly times: readonly Micros[] } {
  const times: Micros[] = [];
  const log: FaultLog = { nodes: [], traitors: [], links: new Map(), faults: [] };
  return {
    ...log,
    times,
    ignoresPayloadText: true,
    event(event) {
      const { kind, at, node, peer } = event;
      times.push(at);
      if (kind === 'start' && !log.nodes.includes(node)) log.nodes.push(node);
      if (kind === 'send') log.links.set(`${node}>${peer}`, { from: node, to: peer });
      if (readDrawing(event)?.shape === 'traitor') log.traitors.push(node);
      const fault = readFault(event);
      if (fault) log.faults.push({ at, fault });
    },
  };
}

/** Lists the faults that the edits of a run caused. An edit that ends a fault causes none. */
export function listUserFaults(
  { spec, notApplied, ends }: Pick<RunResult, 'spec' | 'notApplied' | 'ends'>,
  log: FaultLog,
): UserFault[] {
  // A restart or a heal may be due after the end of the run.
  const due = spec.interventions.filter((one) => one.do === 'fault').filter(({ at }) => at > ends);
  const whole = { ...log, faults: [...log.faults, ...due.toSorted((a, b) => a.at - b.at)] };
  return spec.interventions
    .filter((edit) => !notApplied.includes(edit))
    .flatMap((edit) => classifyEdit(edit, spec, whole).map((fault) => ({ ...fault, edit })))
    .map((fault) => ({ ...fault, isOnTraitor: isOnTraitor(fault, log) }));
}

function isOnTraitor({ node, links }: Classified, { traitors }: FaultLog): boolean {
  if (node !== undefined) return traitors.includes(node);
  return links?.every(({ from, to }) => traitors.includes(from) || traitors.includes(to)) ?? false;
}

function classifyEdit(edit: Intervention, spec: RunSpec, log: FaultLog): Classified[] {
  switch (edit.do) {
    case 'fault':
      return endsOwnCrash(edit, spec) ? [] : classifyFault(edit, log);
    case 'command':
    case 'release':
      return [];
    case 'hold':
      return [classifyHold(edit, spec)];
    case 'when':
      return classifyTriggered(edit.fault, log);
    case 'crashAfter': {
      const { node, effect } = edit.crashAfter;
      const crashes = classifyTriggered({ type: 'crash', node }, log);
      if (effect !== 'send') return crashes;
      // The rest of a broadcast is lost.
      const links = selectLinks(log, ({ from }) => from === node);
      const action = `crashed ${node} between two sends`;
      return [...crashes, { kinds: ['loss'], links, isRepeated: true, action }];
    }
    case 'swarm': {
      const { rules, faults } = drawSwarm(edit, keyedRng(spec.seed), log.nodes);
      const starts = faults.filter(({ fault }) => fault.type !== 'restart');
      const whole = { ...log, faults: [...log.faults, ...faults] };
      return [
        ...starts.flatMap((one) => classifyFault(one, whole)),
        ...rules.map((rule) => classifyRule(rule, log)),
      ];
    }
    case 'hurry':
    case 'collide':
      return (edit.do === 'hurry' ? [edit] : edit.timers).map((timer) => {
        return {
          kinds: ['clock'],
          node: timer.node,
          action: `fired ${describeTimer(timer)} early`,
        };
      });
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
      return [classifyMessageEdit(edit)];
  }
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

function classifyMessageEdit(edit: MessageIntervention): Classified {
  const [kind, verb] = MESSAGE_EDITS[edit.do];
  const { from, to, type: message } = edit;
  const action = `${verb} ${describeMessage(edit)}`;
  const fault = { kinds: [kind], links: [{ from, to }], message, action };
  if (edit.do !== 'delay') return fault;
  return { ...fault, lasts: edit.by, action: `${action} by ${formatTime(edit.by)}` };
}

function classifyHold(hold: FlightEdit, { interventions }: RunSpec): Classified {
  const end = interventions
    .filter(isFlightEdit)
    .find((one) => one.at > hold.at && messageKey(one) === messageKey(hold));
  const [fault, lasts] = [classifyMessageEdit(hold), end ? end.at - hold.at : Infinity];
  return { ...fault, lasts, action: `${fault.action} for ${end ? formatTime(lasts) : 'good'}` };
}

/** Reads the key that `messageKey` writes. */
const MESSAGE_KEY = /^(.+?)>(.+?):(.+)#(\d+)~(\d+)$/;

function classifyStep(step: Step, log: FaultLog): Classified[] {
  if ('fault' in step) return classifyTriggered(step.fault, log);
  const [, from, to, type, n, copy] = MESSAGE_KEY.exec(step.take) ?? [];
  if (!from || !to || !type || !step.fate || step.fate === 'deliver') return [];
  const message = { from, to, type, n: Number(n), copy: Number(copy) };
  return [classifyMessageEdit({ do: step.fate === 'lose' ? 'drop' : 'duplicate', ...message })];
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

/** Classifies each occurrence of a fault whose time, and perhaps whose node, the run decided. */
function classifyTriggered(fault: Fault, log: FaultLog): Classified[] {
  if (fault.type === 'swizzle') return classifyFault({ at: 0, fault }, log);
  const listNodes = (one: Fault) => getDescriptor(one).listNodes(one);
  const named = listNodes(fault);
  const isOpen = named.includes(THAT_NODE) || named.includes(THAT_PEER);
  return log.faults
    .filter((one) => one.fault.type === fault.type)
    .filter((one) => isOpen || listNodes(one.fault).every((node) => named.includes(node)))
    .flatMap((one) => classifyFault(one, log));
}

function classifyFault({ at, fault }: TimedFault, log: FaultLog): Classified[] {
  const end = findEnd({ at, fault }, log);
  const lasts = end ? end.at - at : Infinity;
  const span = end ? `for ${formatTime(lasts)}` : 'for good';
  // Even a short change of conditions can cause a long delay, so only an endless one has `lasts`.
  const extend = (one: Classified): Classified =>
    end ? one : { ...one, lasts, action: `${one.action} ${span}` };
  switch (fault.type) {
    case 'crash':
      if (end) return classifyFault(end, log).map((restart) => ({ ...restart, lasts }));
      return [
        { kinds: ['crash'], node: fault.node, lasts, action: `crashed ${fault.node} ${span}` },
      ];
    case 'restart': {
      const { node, disk } = fault;
      const action = `restarted ${node}${disk ? ' with an empty disk' : ''}`;
      return [{ kinds: disk ? ['restart', 'disk-loss'] : ['restart'], node, action }];
    }
    case 'pause': {
      const kinds: FaultKind[] = end ? ['pause'] : ['pause', 'crash'];
      return [{ kinds, node: fault.node, lasts, action: `paused ${fault.node} ${span}` }];
    }
    case 'clockStep':
    case 'clockDrift':
      return [{ kinds: ['clock'], node: fault.node, action: `changed ${fault.node}’s clock` }];
    case 'slowSync': {
      const { node, range } = fault;
      if (range.high === 0) return [];
      return [extend({ kinds: ['delay'], node, action: `slowed ${node}’s disk` })];
    }
    case 'partition': {
      const { wall } = fault;
      const isCut = ({ from, to }: Link) => wall.type === 'drawn' || separates(wall, from, to);
      const action = wall.type === 'isolate' ? `isolated ${wall.node}` : 'partitioned the network';
      const links = selectLinks(log, isCut);
      return [{ kinds: ['partition'], links, lasts, action: `${action} ${span}` }];
    }
    case 'clog': {
      const links = selectLinks(log, (link) => matchesLink(fault, link));
      return [{ kinds: ['delay'], links, lasts, action: `held messages ${span}` }];
    }
    case 'swizzle': {
      const { nodes, over } = fault;
      const links = selectLinks(log, ({ from, to }) => nodes.includes(from) || nodes.includes(to));
      return [{ kinds: ['delay'], links, lasts: over, action: `clogged ${formatList(nodes)}` }];
    }
    case 'reset': {
      const { between } = fault;
      const links = selectLinks(
        log,
        ({ from, to }) => between.includes(from) && between.includes(to),
      );
      return [{ kinds: ['loss'], links, action: `disconnected ${formatList(between)}` }];
    }
    case 'weather':
      return fault.rules.map((rule) => extend(classifyRule(rule, log)));
    case 'heal':
    case 'unclog':
    case 'resume':
    case 'liveness':
    case 'command':
      return [];
    default:
      return unreachable(fault);
  }
}

function classifyRule(rule: Rule, log: FaultLog): Classified {
  const links = selectLinks(log, (link) => matchesLink(rule, link));
  if (rule.type === 'duplication')
    return { kinds: ['duplication'], links, action: 'made the network duplicate messages' };
  // TCP turns a lost packet into a delay.
  const lossy = { kinds: ['loss', 'delay'], links, isRepeated: true } as const;
  if (rule.type === 'capacity' && rule.whenFull !== 'block sender')
    return { ...lossy, isSilent: true, action: 'made full links discard messages' };
  return rule.type === 'loss' || rule.type === 'connection'
    ? { ...lossy, action: 'made the network lose messages' }
    : { kinds: ['delay'], links, action: 'slowed the network' };
}

function selectLinks({ links }: FaultLog, isAffected: (link: Link) => boolean): Link[] {
  return [...links.values()].filter(isAffected);
}
