/** Steps and claims that have a `Fidelity`. Each runs as usual, while a `Keeper` is current. */
import { getFields, type Fields } from '../../../base/fields.ts';
import { canonical } from '../../../base/json.ts';
import type { NodeView } from '../../../kernel/system-view.ts';
import { isCollection, listEntries } from './entries.ts';
import { findLine } from '../../program/errors.ts';
import { EXACT_FIELD, type Fidelity } from '../../program/fidelity.ts';
import { withoutIdentities, type Constants } from './heap.ts';
import type { MachineReply } from '../../program/machine.ts';
import { GHOST_FIELD, START } from '../../program/program.ts';
import type { ClaimSource, Evaluation, StepReply, StepRequest } from '../../program/program.ts';
import type { Site } from '../activation.ts';
import { cloning } from '../clone.ts';
import type { Definition } from '../definition.ts';
import { hasFields, type Variable } from '../snapshot.ts';
import { current, Keeper } from './keeper.ts';

type Request = Pick<StepRequest, 'context' | 'input' | 'fidelity'>;

export function stepWithFidelity<Asked extends Request, Reply extends StepReply | MachineReply>(
  site: Site,
  request: Asked,
  variables: readonly Variable[],
  step: (site: Site, request: Asked) => Reply,
): Reply {
  const { fidelity, context, input } = request;
  if (!fidelity) return step(site, request);
  const keeper = new Keeper(fidelity, findConstants(variables), false);
  // An invoked actor has neither the role's initial state nor its disk.
  const isActor = 'actor' in request;
  const isFirst = fidelity.isFaithful ? !(EXACT_FIELD in context) : input.type === START;
  const exact = isFirst && !isActor ? keeper.findInitial(site.role, site.node, context) : null;
  const added = exact && fidelity.isFaithful ? { [EXACT_FIELD]: exact } : null;
  const asked = added ? { ...request, context: { ...context, ...added } } : request;
  const reply = runWith(keeper, site.definition, () => step(site, asked));
  if ('error' in reply) return reply;
  const losses = keeper.losses.size > 0 && { losses: [...keeper.losses.values()] };
  const hasEnded = !reply.effects.some(({ type }) => type === 'request' || type === 'exit');
  const changes = added && hasEnded ? { ...added, ...reply.changes } : reply.changes;
  const withDisk = changes && !isActor ? addDisk(site, context, changes) : changes;
  return { ...reply, changes: withDisk, ...losses };
}

/** A disk holds copies of the durable fields, so only their order survives a crash. */
function addDisk({ role }: Site, context: Fields, changes: Fields): Fields {
  const exact = changes[EXACT_FIELD];
  if (exact === undefined) return changes;
  const disk = Object.fromEntries(
    Object.entries(getFields(exact))
      .filter(([field]) => role.durable.includes(field))
      .map(([field, value]) => [field, withoutIdentities(value)]),
  );
  const ghost = getFields(changes[GHOST_FIELD] ?? context[GHOST_FIELD] ?? null);
  if (canonical(disk) === canonical(ghost[EXACT_FIELD] ?? {})) return changes;
  return { ...changes, [GHOST_FIELD]: { ...ghost, [EXACT_FIELD]: disk } };
}

export function evaluateWithFidelity(
  { definition, variables }: { definition: Definition; variables: readonly Variable[] },
  source: ClaimSource,
  fidelity: Fidelity | undefined,
  evaluate: (source: ClaimSource) => Evaluation,
): Evaluation {
  if (!fidelity?.isFaithful) return evaluate(source);
  const keeper = new Keeper(fidelity, findConstants(variables), true);
  const complete = (view: NodeView): NodeView => {
    const role = definition.roleByNode.get(view.name);
    if (!role || EXACT_FIELD in view.fields) return view;
    const exact = keeper.findInitial(role, view.name, view.fields);
    return { ...view, fields: { ...view.fields, [EXACT_FIELD]: exact } };
  };
  const views = new Map<string, NodeView>();
  const getNode = (name: string): NodeView => {
    const view = views.get(name) ?? complete(source.getNode(name));
    views.set(name, view);
    return view;
  };
  const getChange = (): [NodeView, NodeView] => {
    const [before, after] = source.getChange();
    return [complete(before), complete(after)];
  };
  return runWith(keeper, definition, () => evaluate({ ...source, getNode, getChange }));
}

function runWith<Value>(keeper: Keeper, { file }: Definition, code: () => Value): Value {
  current.keeper = keeper;
  cloning.keepsAlias = () => keeper.keepCloned(() => findLine(file));
  try {
    return code();
  } finally {
    current.keeper = cloning.keepsAlias = null;
    keeper.close();
  }
}

const CONSTANTS = new WeakMap<readonly Variable[], Constants>();

/** Numbers the objects that the variables lead to. Every engine finds them in the same order. */
function findConstants(variables: readonly Variable[]): Constants {
  const known = CONSTANTS.get(variables);
  if (known) return known;
  const [objects, numbers] = [new Array<object>(), new Map<object, number>()];
  const add = (value: unknown): void => {
    if (hasFields(value) && !numbers.has(value)) numbers.set(value, objects.push(value));
  };
  for (const { read } of variables) add(read());
  for (const object of objects) {
    if (isCollection(object)) for (const entry of listEntries(object)) entry.forEach(add);
    // A getter is the user's code, so it is not called.
    for (const key of Object.keys(object)) add(Object.getOwnPropertyDescriptor(object, key)?.value);
  }
  CONSTANTS.set(variables, { objects, numbers });
  return { objects, numbers };
}
