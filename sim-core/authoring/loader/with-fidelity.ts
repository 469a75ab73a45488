/** Runs steps and claims while a `Keeper` is current, unless the protocol has the old rules. */
import type { Fields } from '../../base/text/fields.ts';
import type { Effect } from '../../kernel/parts/effects.ts';
import type { NodeView } from '../../kernel/events/system-view.ts';
import { describeError, UsageError } from '../program/errors.ts';
import { EXACT_FIELD } from '../program/fidelity.ts';
import type { MachineReply } from '../program/machine.ts';
import { RESTART } from '../program/program.ts';
import type { ClaimSource, Evaluation, StepReply, StepRequest } from '../program/program.ts';
import type { Site } from '../runtime/activation.ts';
import type { Definition, RoleDefinition } from '../runtime/definition.ts';
import type { Variable } from '../runtime/memory/snapshot.ts';
import { Constants } from '../runtime/faithful/constants.ts';
import type { HeapOptions } from '../runtime/faithful/heap.ts';
import { current, Keeper, toImage } from '../runtime/keeper.ts';

type Request = Pick<StepRequest, 'context' | 'input'>;

export function stepWithFidelity<Asked extends Request, Reply extends StepReply | MachineReply>(
  site: Site,
  request: Asked,
  variables: readonly Variable[],
  step: (site: Site, request: Asked) => Reply,
): Reply {
  const { definition } = site;
  if (definition.hasOldRules) return step(site, request);
  const options = getOptions(definition, variables);
  const take = (): Reply => keepStep(new Keeper(options, false), site, request, step);
  return definition.isImported && options.constants ? options.constants.discover(take) : take();
}

function keepStep<Asked extends Request, Reply extends StepReply | MachineReply>(
  keeper: Keeper,
  site: Site,
  request: Asked,
  step: (site: Site, request: Asked) => Reply,
): Reply {
  const { role, node } = site;
  const { context, input } = request;
  // An invoked actor has neither the role's initial state nor its disk.
  const isActor = 'actor' in request;
  const isFirst =
    !isActor && (!(EXACT_FIELD in context) || (!role.machine && input.type === RESTART));
  const added = isFirst ? { [EXACT_FIELD]: keeper.findInitial(role, node, context) } : null;
  const asked = added ? { ...request, context: { ...context, ...added } } : request;
  const reply = runWith(keeper, () => step(site, asked));
  if ('error' in reply) return reply;
  const hasEnded = !reply.effects.some(({ type }) => type === 'request' || type === 'exit');
  const changes = added && hasEnded ? { ...added, ...reply.changes } : reply.changes;
  if (changes === null || role.machine || role.durable.length === 0) return { ...reply, changes };
  const after = { ...context, ...changes };
  const effects = reply.effects.map((effect) => addToWrite(role, after, effect));
  return { ...reply, changes, effects };
}

/** Throws if an initial state has something that no exact value can hold. */
export function checkInitialStates(definition: Definition, variables: readonly Variable[]): void {
  if (definition.hasOldRules) return;
  const keeper = new Keeper(getOptions(definition, variables), false);
  for (const role of definition.roles) {
    try {
      for (const node of role.machine ? role.nodes : role.nodes.slice(0, 1))
        keeper.findInitial(role, node, {});
    } catch (error) {
      throw new UsageError(describeError(error, definition.file).error, role.line);
    }
  }
}

/** By default, the kernel would write the durable fields without their exact values. */
function addToWrite(role: RoleDefinition, after: Fields, effect: Effect): Effect {
  if (effect.type !== 'persist' || effect.params) return effect;
  const params = toImage(role, after);
  return EXACT_FIELD in params ? { ...effect, params } : effect;
}

export function evaluateWithFidelity(
  { definition, variables }: { definition: Definition; variables: readonly Variable[] },
  source: ClaimSource,
  evaluate: (source: ClaimSource) => Evaluation,
): Evaluation {
  if (definition.hasOldRules) return evaluate(source);
  const keeper = new Keeper(getOptions(definition, variables), true);
  const complete = (view: NodeView): NodeView => {
    const role = definition.roleByNode.get(view.name);
    if (!role || (view.status === 'up' && EXACT_FIELD in view.fields)) return view;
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
  return runWith(keeper, () => evaluate({ ...source, getNode, getChange }));
}

function runWith<Value>(keeper: Keeper, code: () => Value): Value {
  current.keeper = keeper;
  try {
    return code();
  } finally {
    current.keeper = null;
    keeper.close();
  }
}

const OPTIONS = new WeakMap<Definition, HeapOptions>();

function getOptions(definition: Definition, variables: readonly Variable[]): HeapOptions {
  const options = OPTIONS.get(definition) ?? {
    constants: new Constants(variables),
    listsKeys: definition.listsKeys,
    isName: (key) => definition.roleByNode.has(key),
  };
  OPTIONS.set(definition, options);
  return options;
}
