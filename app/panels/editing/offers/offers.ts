/** Available edits. Lists the edits for a target, most specific first, and finds an edit by id. */
import type { OpenRun } from '../../../model/run/open-run.ts';
import type { Edit, EditGroup } from './edit.ts';
import { gapGroups, linkGroups, splitAtGap } from './link-edits.ts';
import { messageGroup } from './message-edits.ts';
import { targetedFaultGroup } from './intent-edits.ts';
import { networkGroup, randomFaultGroup, conditionsGroup } from './network-edits.ts';
import { nodeGroups } from './node-edits.ts';
import { resolveTarget, type EditContext, type EditTarget } from './edit-context.ts';

/** @param order lanes in drawing order, from the top. Defaults to the order in the run. */
export function getEditGroups(
  run: OpenRun,
  target: EditTarget,
  order?: readonly number[],
): EditGroup[] {
  const context = resolveTarget(run, target);
  return [...localGroups(context, target, order ?? allLanes(run)), ...globalGroups(context)];
}

/** Like `getEditGroups`, but without the edits of the whole network. */
export function getLocalEditGroups(run: OpenRun, target: EditTarget): EditGroup[] {
  return localGroups(resolveTarget(run, target), target, allLanes(run));
}

/** Returns the most specific edit with this id for the target, or null. */
export function findEdit(
  run: OpenRun,
  target: EditTarget,
  id: string,
  order?: readonly number[],
): Edit | null {
  const context = resolveTarget(run, target);
  const groups = localGroups(context, target, order ?? allLanes(run));
  return flattenEdits(groups).find((edit) => edit.id === id) ?? null;
}

export function flattenEdits(groups: readonly EditGroup[]): readonly Edit[] {
  return groups.flatMap(({ sections }) => sections.flat());
}

function localGroups(
  context: EditContext,
  target: EditTarget,
  order: readonly number[],
): EditGroup[] {
  const { message, lanes } = context;
  if (target.on === 'gap') {
    const sides = splitAtGap(context, order);
    return [...(sides ? gapGroups(context, sides) : []), ...groupsForLanes(context, lanes)];
  }
  const messageEdits = messageGroup(context);
  const ends = message && message.name.from !== message.name.to ? toNodePair(message.name) : null;
  return [
    ...(messageEdits ? [messageEdits] : []),
    ...groupsForLanes(context, lanes, messageEdits !== null),
    ...(ends ? linkGroups(context, ends) : []),
  ];
}

/**
 * Returns each lane's edit groups. If the menu has other targets too, a node gets only its first
 * group. A click on the node's lane offers the others.
 */
function groupsForLanes(
  context: EditContext,
  lanes: readonly number[],
  isBrief = lanes.length > 1,
) {
  return lanes.flatMap((lane) => nodeGroups(context, lane).slice(0, isBrief ? 1 : 3));
}

function globalGroups(context: EditContext): EditGroup[] {
  return [
    networkGroup(context),
    targetedFaultGroup(context),
    conditionsGroup(context),
    randomFaultGroup(context),
  ];
}

function toNodePair({ from, to }: { readonly from: string; readonly to: string }) {
  return [from, to] as const;
}

function allLanes({ trace }: OpenRun): readonly number[] {
  return trace.nodes.map((_node, lane) => lane);
}
