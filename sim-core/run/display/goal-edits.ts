/** Checks that a run's edits are those that a lesson's task asks for. */
import type { NodeId } from '../../base/names.ts';
import type { Intervention } from '../../kernel/schedule/interventions.ts';
import type { EditKind, GoalEdits } from '../../lesson/lesson.ts';
import type { Fault } from '../../network/faults.ts';
import { separates } from '../../network/partitions.ts';

export function areEditsAllowed(
  { kinds, most = Infinity, at, spares = [], separates: apart = [] }: GoalEdits,
  interventions: readonly Intervention[],
): boolean {
  const edits = interventions.filter((one) => !isEndOfEdit(one, interventions));
  return (
    edits.length <= most &&
    apart.every((from) => apart.every((to) => from === to || isCut(from, to, edits))) &&
    edits.every((edit) => {
      const kind = findKind(edit);
      const node = findNode(edit);
      // Random faults and lost replies are many edits in one.
      if (edit.do === 'swarm' || edit.do === 'loseReplies') return !kinds && most === Infinity;
      if (kinds && (kind === null || !kinds.includes(kind))) return false;
      if (node !== null && spares.includes(node)) return false;
      return !at || at.includes(node ?? ('copy' in edit ? edit.from : ''));
    })
  );
}

const KINDS: Partial<Record<Intervention['do'] | Fault['type'], EditKind>> = {
  drop: 'drop',
  dropAt: 'drop',
  reset: 'reset',
  delay: 'delay',
  hold: 'delay',
  last: 'delay',
  deliver: 'deliver',
  hurry: 'timer',
  crash: 'crash',
  crashAfter: 'crash',
  partition: 'partition',
};

const STARTS: Partial<Record<string, readonly string[]>> = {
  restart: ['crash', 'crashAfter'],
  resume: ['pause'],
  heal: ['partition'],
  unclog: ['clog'],
  release: ['hold'],
};

function isCut(from: NodeId, to: NodeId, edits: readonly Intervention[]): boolean {
  return edits.some((one) => {
    if (!('fault' in one) || one.fault.type !== 'partition') return false;
    const { wall } = one.fault;
    return wall.type !== 'drawn' && separates(wall, from, to);
  });
}

function getType(one: Intervention): Intervention['do'] | Fault['type'] {
  return 'fault' in one ? one.fault.type : one.do;
}

function findKind(one: Intervention): EditKind | null {
  return KINDS[getType(one)] ?? null;
}

/** Returns null for an edit of a message or of the network. */
function findNode(one: Intervention): NodeId | null {
  const subject = 'fault' in one ? one.fault : one.do === 'crashAfter' ? one.crashAfter : one;
  return 'node' in subject ? subject.node : null;
}

/** True for the second half of an edit, such as the restart after the user's own crash. */
function isEndOfEdit(one: Intervention, all: readonly Intervention[]): boolean {
  const starts = STARTS[getType(one)] ?? [];
  return all.some((other) => starts.includes(getType(other)) && findNode(other) === findNode(one));
}
