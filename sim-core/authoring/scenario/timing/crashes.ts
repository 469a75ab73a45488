/** Matches the crashes of a timeline with the declared ones, and gives the rules of each match. */
import type { TimingConflict } from '../../../lesson/timed-run.ts';
import { crash, restart } from '../../../network/faults.ts';
import type { Declaration, FaultDeclaration } from '../../program/declaration.ts';
import { atLeast, atMost, before, type Requirements, type WaitRules } from './rules.ts';
import type { Outage, Timeline } from './timeline.ts';
import { describeMissingCrash, describeMovedCrash, describeRestart } from './wording.ts';

/** A crash beyond the declared ones, which a larger budget allows, has no entry. */
export type Matching = readonly { readonly outage: Outage; readonly fault: FaultDeclaration }[];

export const MAX_MATCHINGS = 60;

export function listCrashes({ faults }: Declaration): FaultDeclaration[] {
  return faults
    .filter(({ type, chance }) => type === 'crash' && chance.num > 0)
    .sort((a, b) => (a.at?.low ?? 0) - (b.at?.low ?? 0));
}

/** The first matching gives the earliest declarations to the first crashes. */
export function listMatchings(
  crashes: readonly FaultDeclaration[],
  { outages }: Timeline,
): Matching[] {
  let matchings: Matching[] = [[]];
  for (const outage of outages) {
    const longer = matchings.flatMap((matching) => {
      const free = crashes.filter((fault) => listSpared(fault, matching).includes(outage.node));
      return free.length > 0 ? free.map((fault) => [...matching, { outage, fault }]) : [matching];
    });
    const most = Math.max(...longer.map(({ length }) => length));
    matchings = longer.filter(({ length }) => length === most).slice(0, MAX_MATCHINGS);
  }
  return matchings;
}

/** Lists the nodes that this declaration can still crash. */
function listSpared(fault: FaultDeclaration, matching: Matching): string[] {
  const used = matching.filter((one) => one.fault === fault).map(({ outage }) => outage.node);
  return used.length < fault.count ? fault.nodes.filter((node) => !used.includes(node)) : [];
}

/** Finds a crash that no choice of times can make a declared one. */
export function findMismatch(matching: Matching, { outputs }: Timeline): TimingConflict | null {
  for (const { outage, fault } of matching) {
    const { node, send, isMidStep } = outage;
    if (outage.restart !== null && fault.lasts === null) return describeRestart(node, fault);
    if (fault.at !== null) continue;
    const sends = outputs.filter(
      ({ event, at }) => isNamedSend(event, node, fault) && at <= outage.from,
    );
    const isAfterSend = send?.type === fault.afterSending && (!isCertain(fault) || !sends[1]);
    if (!(fault.afterSending === null ? isMidStep : isAfterSend)) {
      return describeMovedCrash(node, fault);
    }
  }
  return null;
}

/** Finds a node that survives the message after which it must crash. */
export function findMissingCrash(
  crashes: readonly FaultDeclaration[],
  { outputs, outages }: Timeline,
): TimingConflict | null {
  for (const fault of crashes.filter(isCertain)) {
    const survivor = fault.nodes.find(
      (node) =>
        outputs.some(({ event }) => isNamedSend(event, node, fault)) &&
        outages.every((outage) => outage.node !== node),
    );
    if (survivor !== undefined) return describeMissingCrash(survivor, fault);
  }
  return null;
}

export function getCrashRequirements(
  crashes: readonly FaultDeclaration[],
  matching: Matching,
  { end, outages }: Timeline,
  waits: WaitRules,
): Requirements {
  const { rules, omissions }: Requirements = { rules: [], omissions: [] };
  for (const { outage, fault } of matching) {
    const { node, from, send } = outage;
    const { at, lasts, line } = fault;
    if (at) {
      const declared = { kind: 'crash', node, range: at, line } as const;
      const earlier = outages.slice(0, outages.indexOf(outage));
      const postponed = listBlockers(node, earlier, waits).flatMap((moment) =>
        moment === null ? [] : [[before(from, moment, -1)]],
      );
      rules.push([[atLeast(0, from, declared)]], [[atMost(0, from, declared)], ...postponed]);
    } else if (send && fault.afterSending !== null) rules.push([[before(from, send.at)]]);
    if (!lasts) continue;
    const declared = { kind: 'downtime', node, range: lasts, line } as const;
    const until = outage.restart ?? end;
    const bound = atMost(from, until, declared);
    if (outage.restart !== null) rules.push([[atLeast(from, until, declared), bound]]);
    else {
      const steps = [{ fault: restart(node) }];
      omissions.push({ from, within: lasts.high, until, rules: [[[bound]]], steps });
    }
  }
  for (const fault of crashes.filter(isCertain)) {
    const spared = listSpared(fault, matching);
    const mayWait = spared.some((one) => listBlockers(one, outages, waits).length > 0);
    if (!fault.at || spared.length === 0 || mayWait) continue;
    const node = spared.join(' or ');
    const bound = atMost(0, end, { kind: 'crash', node, range: fault.at, line: fault.line });
    const steps = spared.map((one) => ({ fault: crash(one) }));
    omissions.push({ from: 0, within: fault.at.high, until: end, rules: [[[bound]]], steps });
  }
  return { rules, omissions };
}

/** Lists the ends of the crashes and pauses for which a crash of this node may have to wait. */
function listBlockers(node: string, outages: readonly Outage[], waits: WaitRules) {
  const limits = waits.declaration.downLimits?.filter(({ nodes }) => nodes.includes(node)) ?? [];
  const rivals = [node, ...limits.flatMap(({ nodes }) => nodes)];
  return [
    ...outages.filter((one) => rivals.includes(one.node)).map((one) => one.restart),
    ...waits.listPauses(node).map(({ end }) => end),
  ];
}

function isCertain({ chance }: FaultDeclaration): boolean {
  return chance.num === chance.of;
}

function isNamedSend(
  event: Timeline['outputs'][number]['event'],
  node: string,
  { afterSending }: FaultDeclaration,
): boolean {
  return event.kind === 'send' && event.node === node && event.type === afterSending;
}
