/** Contents of the menu of actions: the few most useful edits of a target, and all of them. */
import type { OpenRun } from '../../../model/run/open-run.ts';
import type { Edit, EditGroup } from './edit.ts';
import { resolveTarget, type EditTarget } from './edit-context.ts';
import { formatSide, gapGroups, splitAtGap } from './link-edits.ts';
import { flattenEdits, getEditGroups } from './offers.ts';

export interface MenuEdits {
  readonly common: readonly Edit[];
  /** The most specific group is first. */
  readonly groups: readonly EditGroup[];
}

/** Ids of the most useful edits, by the subject of the first group. */
const COMMON: Readonly<Record<EditGroup['about'], readonly string[]>> = {
  message: ['drop', 'delay', 'duplicate'],
  node: ['crash', 'restart', 'pause', 'resume', 'hurry', 'isolate'],
  link: ['partition', 'temporary partition'],
  network: [],
};

/** A node can have many timers. The others are among all its edits. */
const MAX_OF_KIND = 2;

/** @param order lanes in drawing order, from the top */
export function getMenuEdits(
  run: OpenRun,
  target: EditTarget,
  order: readonly number[],
): MenuEdits {
  const all = getEditGroups(run, target, order);
  const about = all[0]?.about ?? 'network';
  const own = flattenEdits(all.filter((group) => group.about === about));
  const common = COMMON[about].flatMap((kind) => {
    return own.filter(({ id }) => id === kind).slice(0, MAX_OF_KIND);
  });
  if (about === 'message') return { common, groups: all };
  const heal = flattenEdits(all).filter(({ id }) => id === 'heal');
  const below = about === 'node' ? getEditsBelow(run, target, order) : NO_EDITS;
  const local = all.filter((group) => group.about !== 'network');
  // Once the run has gone quiet, the network's edits apply from the start, unlike a node's.
  const timed = target.on === 'lane' ? getEditGroups(run, { on: 'network', at: target.at }) : all;
  const global = timed.filter((group) => group.about === 'network');
  return {
    common: [...common, ...below.common, ...heal],
    groups: [...local, ...below.groups, ...global],
  };
}

const NO_EDITS: MenuEdits = { common: [], groups: [] };

/** Returns the edits of the gap below a node's lane, so that they need no secondary click. */
function getEditsBelow(run: OpenRun, target: EditTarget, order: readonly number[]): MenuEdits {
  const context = resolveTarget(run, target);
  const sides = splitAtGap(context, order);
  if (!sides || sides[1].length === 0) return NO_EDITS;
  const groups = gapGroups(context, sides);
  const short = `Partition ${sides.map(formatSide).join(' from ')}`;
  // Below the first lane, the partition would repeat *Isolate*.
  const partitions = flattenEdits(groups).filter(({ id }) => id === 'partition');
  return {
    groups,
    common: sides[0].length > 1 ? partitions.map((one) => ({ ...one, short })) : [],
  };
}
