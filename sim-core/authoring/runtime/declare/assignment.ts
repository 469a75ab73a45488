/** `sim.assignment`: declares the part of a protocol that is left to the student. */
import {
  FEATURES,
  MAX_TASK_LENGTH,
  type Assignment,
  type Feature,
} from '../../../conventions/assignment.ts';
import { suggestName, UsageError } from '../../program/errors.ts';
import { toList, toEventType, toOptions, toText, toTitle } from '../arguments.ts';
import { show } from '../environment/show.ts';
import { resolveNodes, type Definition } from '../definition.ts';

const OPTIONS = ['role', 'task', 'source', 'sends', 'forbids'];

export function declareAssignment(definition: Definition, given: unknown): Assignment {
  const { role = [], task, source, sends, forbids } = toOptions(given, 'sim.assignment', OPTIONS);
  const nodes = resolveNodes(definition, role);
  const roles = definition.roles.filter((one) => one.nodes.some((node) => nodes.includes(node)));
  if (roles.length === 0) {
    throw new UsageError('sim.assignment needs “role”: the role that the student writes.');
  }
  const forbidden = toList(forbids ?? []).map(toFeature);
  const types = toList(sends ?? []).map((type) => toEventType(type, 'A message type'));
  if (sends !== undefined && types.length === 0) {
    throw new UsageError('“sends” should list at least one message type.');
  }
  if (roles.some(({ machine }) => machine) && types.length + forbidden.length > 0) {
    throw new UsageError('“sends” and “forbids” do not apply to a machine. Use sim.role.');
  }
  return {
    roles: roles.map(({ name }) => name),
    task: toText(task, '“task”', MAX_TASK_LENGTH),
    source: source === undefined ? '' : toTitle(source, '“source”'),
    sends: sends === undefined ? null : types,
    forbids: FEATURES.filter((one) => forbidden.includes(one)),
  };
}

function toFeature(name: unknown): Feature {
  const feature = FEATURES.find((one) => one === name);
  if (feature) return feature;
  const hint = suggestName(String(name), FEATURES);
  throw new UsageError(`An assignment cannot forbid ${show(name)}. ${hint}`);
}
