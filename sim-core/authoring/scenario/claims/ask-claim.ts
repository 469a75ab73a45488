/** Evaluates a claim's condition, and records what it read. */
import { assert } from '../../../base/assert.ts';
import { canonical } from '../../../base/json.ts';
import { CLASS, isOwnKey } from '../../../conventions/packed.ts';
import { isReordered } from '../../../conventions/plain-order.ts';
import { readMachine } from '../../program/machine.ts';
import type { NodeView, SystemView } from '../../../trace/event.ts';
import type { ClaimDeclaration, RoleDeclaration } from '../../program/declaration.ts';
import type { Build, Evaluation, HistoryData } from '../../program/program.ts';

/** One of a build's claims. */
export interface UserClaim extends ClaimDeclaration {
  readonly build: Build;
  readonly index: number;
  /** All nodes, sorted by name. */
  readonly allNodes: readonly string[];
}

export interface Subject {
  readonly system: SystemView | null;
  readonly history: HistoryData | null;
  readonly change?: readonly [NodeView, NodeView];
}

/** Stands for the history in a list of node indexes. */
export const HISTORY = -1;

export interface Answer {
  readonly evaluation: Evaluation;
  /** The indexes of the nodes that the condition read, in the order of their first reads. */
  readonly reads: readonly number[];
  readonly readsMessages: boolean;
  readonly readsTime: boolean;
}

export function askClaim(claim: UserClaim, subject: Subject, explains = false): Answer {
  const { system, history, change } = subject;
  const reads: number[] = [];
  let readsMessages = false;
  let readsTime = false;
  const note = (index: number): void => void (reads.includes(index) || reads.push(index));
  const source = {
    getNode(name: string): NodeView {
      const index = claim.allNodes.indexOf(name);
      assert(system !== null && index >= 0, 'a claim reads only existing nodes');
      note(index);
      return system.getNode(index);
    },
    listMessages() {
      readsMessages = true;
      return system?.listMessages() ?? [];
    },
    getHistory(): HistoryData {
      note(HISTORY);
      return history ?? { operations: {}, marks: {} };
    },
    getTime() {
      readsTime = true;
      return system?.getTime() ?? null;
    },
    getChange() {
      assert(change !== undefined, 'only a claim about steps reads a change');
      return change;
    },
  };
  const evaluation = claim.build.evaluate(claim.index, source, explains);
  return { evaluation, reads, readsMessages, readsTime };
}

/** True if the claim's monitor must report this result. For `possible`, that is a witness. */
export function isReported({ kind }: UserClaim, evaluation: Evaluation): boolean {
  return evaluation.type !== 'value' || evaluation.value === (kind === 'possible');
}

/** True if an `everyStep` claim applies to this change of a node. */
export function isRelevantChange(claim: UserClaim, before: NodeView, after: NodeView): boolean {
  if (before.status === 'not started' || !claim.nodes.includes(after.name)) return false;
  // A step that changes nothing leaves no trace in a search, so it does not count in a run either.
  if (describeState(claim, before) !== describeState(claim, after)) return true;
  const areUp = before.status === 'up' && after.status === 'up';
  return (
    areUp && isReordered(before.fields, after.fields, Object.keys(after.fields).filter(isOwnKey))
  );
}

/** Returns the state's fields among a claim's reads of a node, or null if it depends on all. */
export function selectFields(
  { build }: UserClaim,
  node: string,
  reads: readonly string[],
): string[] | null {
  const role = build.declaration.roles.find(({ nodes }) => nodes.includes(node));
  const fields = reads.filter(isOwnKey);
  return role?.machine === null && !(CLASS in role.state) && fields.length > 0 ? fields : null;
}

/**
 * True if a node's views all have the state with which its role declares it.
 * @param only the fields that count, or null for all
 */
export function hasInitialState(
  claim: UserClaim,
  views: readonly NodeView[],
  only: readonly string[] | null,
): boolean {
  const started = views.filter(({ status }) => status === 'up');
  const [first] = started;
  if (!first) return true;
  const declared = findRole(claim, first)?.machine ? first : { ...first, fields: {} };
  const initial = describeState(claim, declared, only);
  return started.every((view) => describeState(claim, view, only) === initial);
}

function describeState(claim: UserClaim, view: NodeView, only?: readonly string[] | null): string {
  const role = findRole(claim, view);
  const { value, fields, children } = role?.machine
    ? readMachine(role.machine, view)
    : { value: null, children: null, fields: { ...role?.state, ...view.fields } };
  const keys = [...(only ?? Object.keys(fields).filter((key) => isOwnKey(key) || key === CLASS))];
  return canonical([value, children, keys.sort().map((key) => [key, fields[key] ?? null])]);
}

function findRole({ build }: UserClaim, { name }: NodeView): RoleDeclaration | undefined {
  return build.declaration.roles.find(({ nodes }) => nodes.includes(name));
}
