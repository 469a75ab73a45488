/**
 * Combines an assignment with a submission. The submission supplies only the state and the code of
 * the roles under test. The assignment supplies the nodes, faults, claims and all the rest.
 */
import { getFields } from '../../base/text/fields.ts';
import type { Json } from '../../base/json.ts';
import type { NodeView } from '../../kernel/events/system-view.ts';
import { formatList } from '../../base/text/format.ts';
import { formatKey } from '../../conventions/packed.ts';
import { err, ok, type Result } from '../../base/result.ts';
import { combineCopies } from './combine-copies.ts';
import type { Declaration, RoleDeclaration } from './declaration.ts';
import { suggestName } from './errors.ts';
import { CHANGED, EXACT_FIELD, HELD, KEYS, mapObjects } from './fidelity.ts';
import {
  failStep,
  type Build,
  type ClaimSource,
  type KeepingCopy,
  type ForeignRole,
  type Program,
} from './program.ts';

/**
 * Returns the named roles. The default is those of `sim.assignment`, or else the roles without a
 * script, or else all of them.
 */
export function selectRoles(declaration: Declaration, given: readonly string[]): Result<string[]> {
  const { roles, assignment } = declaration;
  const named = given.length > 0 ? given : (assignment?.roles ?? []);
  const all = roles.map(({ name }) => name);
  const unknown = named.find((name) => !all.includes(name));
  if (unknown !== undefined) {
    return err(`The assignment has no role “${unknown}”. ${suggestName(unknown, all)}`);
  }
  const servers = roles.filter(({ script }) => script === null).map(({ name }) => name);
  return ok(named.length > 0 ? [...named] : servers.length > 0 ? servers : all);
}

/**
 * The result has only the assignment's default variant, in which every claim should hold.
 * @param assignmentListsKeys a setup tells only whether the submission does
 */
export function combinePrograms(
  assignment: Program,
  submission: Program,
  testedRoles: readonly string[],
  assignmentListsKeys: boolean,
): Program {
  return {
    title: assignment.title,
    build(asked) {
      const listsKeys = assignmentListsKeys || (asked.listsKeys ?? true);
      const setup = { ...asked, listsKeys };
      const given = assignment.build({ ...setup, variant: null });
      if (!given.ok) return given;
      const values = given.value.declaration.parameters.map(({ id, value }) => [id, value]);
      const own = submission.build({
        variant: null,
        listsKeys,
        parameters: Object.fromEntries(values),
        foreignRoles: listForeignRoles(given.value, (role) => !testedRoles.includes(role)),
      });
      if (!own.ok) return own;
      const misfit = findMisfit(given.value.declaration, own.value.declaration, testedRoles);
      if (misfit !== null) return err(misfit);
      const foreignRoles = listForeignRoles(own.value, (role) => testedRoles.includes(role));
      const linked = assignment.build({ ...setup, variant: null, foreignRoles });
      return linked.ok ? ok(combineBuilds(linked.value, own.value, testedRoles)) : linked;
    },
  };
}

/** A sender must check its message against the file that supplies the receiver's code. */
function listForeignRoles(
  { declaration }: Build,
  isSupplied: (role: string) => boolean,
): ForeignRole[] {
  return declaration.roles
    .filter(({ name }) => isSupplied(name))
    .map(({ name, nodes, script, serves, machine, messages, waitsFor }) => {
      const others = waitsFor ?? (script || serves || machine ? ['*'] : []);
      return { name, nodes, types: [...messages.map((one) => one.name), ...others] };
    });
}

const FORGED_OPERATION = 'Only the assignment’s clients may record operations. Remove me.invoke.';

function combineBuilds(given: Build, own: Build, tested: readonly string[]): Build {
  const { lesson: _, question: __, steps: ___, ...untaught } = given.declaration;
  // An assignment keeps its deadline, even the default one.
  const { isOpenEnded: _open, expectsWaits: _waits, ...declaration } = untaught;
  const ownRoles = own.declaration.roles.filter(({ name }) => tested.includes(name));
  const ownNodes = new Set(ownRoles.flatMap(({ nodes }) => nodes));
  const clients = new Set(listTestedClients(declaration, tested).flatMap(({ nodes }) => nodes));
  const roles = declaration.roles.map((role) => {
    const replacement = ownRoles.find(({ name }) => name === role.name);
    if (!replacement) return role;
    return { ...replacement, symmetric: role.symmetric && replacement.symmetric };
  });
  const evaluate = requireFields(given, ownRoles);
  const createKeepingCopy = (): KeepingCopy =>
    combineCopies([given, own], (one, other) => combineBuilds(one, other, tested));
  const variants = declaration.variants.slice(0, 1).map((one) => ({ ...one, breaks: [] }));
  return {
    declaration: { ...declaration, roles, variants, isGraded: true },
    step(request) {
      if (!ownNodes.has(request.node)) return given.step(request);
      const reply = own.step(request);
      const records = reply.effects.some(({ type }) => type === 'begin' || type === 'end');
      return records && !clients.has(request.node) ? failStep(FORGED_OPERATION) : reply;
    },
    callMachine: (request) => (ownNodes.has(request.node) ? own : given).callMachine(request),
    evaluate: (claim, source, explains) => evaluate(claim, asForeign(source, ownNodes), explains),
    ...((given.createKeepingCopy || own.createKeepingCopy) && { createKeepingCopy }),
  };
}

/** The submission's constants have other numbers than the assignment's, so claims get copies. */
function asForeign(source: ClaimSource, nodes: ReadonlySet<string>): ClaimSource {
  const copy = (exact: Json): Json =>
    mapObjects(exact, (status, id) =>
      typeof status === 'number' && status !== 0
        ? [0, FIRST_CONSTANT + Math.abs(status)]
        : [status, id],
    );
  const convert = (view: NodeView): NodeView => {
    const exact = Object.entries(getFields(view.fields[EXACT_FIELD] ?? null));
    if (!nodes.has(view.name) || exact.length === 0) return view;
    const copies = exact.flatMap(([field, one]) =>
      field === HELD || field === CHANGED ? [] : [[field, field === KEYS ? one : copy(one)]],
    );
    return { ...view, fields: { ...view.fields, [EXACT_FIELD]: Object.fromEntries(copies) } };
  };
  return {
    ...source,
    getNode: (name) => convert(source.getNode(name)),
    getChange() {
      const [before, after] = source.getChange();
      return [convert(before), convert(after)];
    },
  };
}

/** Above all ids of ordinary objects. */
const FIRST_CONSTANT = 1e9;

/** A submission may rename or drop a state field, unless a claim reads it. */
function requireFields(given: Build, ownRoles: readonly RoleDeclaration[]): Build['evaluate'] {
  const missing = ownRoles.flatMap(({ name, nodes, state }) =>
    Object.keys(given.declaration.roles.find((one) => one.name === name)?.state ?? {})
      .filter((field) => !Object.hasOwn(state, field))
      .map((field) => ({ name, nodes, field })),
  );
  if (missing.length === 0) return (...args) => given.evaluate(...args);
  return (claim, source) => {
    const evaluation = given.evaluate(claim, source, true);
    const reads = (evaluation.type === 'value' && evaluation.reads) || [];
    const read = missing.find(({ nodes, field }) =>
      reads.some((one) => nodes.includes(one[0]) && one[1] === field),
    );
    if (!read) return evaluation;
    const problem = `The state of “${read.name}” has no field “${formatKey(read.field)}”`;
    return { type: 'error', error: `${problem}, which the claim reads. Add it.` };
  };
}

/** Any other role could make a wrong read look right, by recording a false write. */
function listTestedClients({ roles }: Declaration, tested: readonly string[]): RoleDeclaration[] {
  const isAllTested = roles.every(({ name }) => tested.includes(name));
  return roles.filter(({ name, script }) => isAllTested || (script && tested.includes(name)));
}

function findMisfit(
  given: Declaration,
  own: Declaration,
  tested: readonly string[],
): string | null {
  // A traitor lies in the build that runs its code, and the claims do not cover it.
  const isTested = (node: string): boolean =>
    given.roles.some(({ name, nodes }) => tested.includes(name) && nodes.includes(node));
  if (given.byzantine?.nodes.some(isTested))
    return 'A role under test cannot be Byzantine. Name the other roles with --role.';
  if (own.byzantine?.nodes.some(isTested))
    return 'A role under test cannot be Byzantine. Remove sim.byzantine.';
  const extra = own.roles.find(({ name }) => !given.roles.some((one) => one.name === name));
  if (extra) return `The assignment has no role “${extra.name}”. Use the assignment’s roles.`;
  for (const { name, nodes, machine } of given.roles.filter((one) => tested.includes(one.name))) {
    const role = own.roles.find((one) => one.name === name);
    if (!role) return `The role “${name}” is missing. Declare it as the assignment does.`;
    if (role.nodes.join() !== nodes.join()) {
      const problem = `“${name}” should have the nodes ${formatList(nodes)}`;
      return `${problem}, not ${formatList(role.nodes)}. Declare it as the assignment does.`;
    }
    if (machine && !role.machine) return `“${name}” should be a machine. Use sim.machine.`;
  }
  const model = given.linearizable?.model;
  const needsModel = model !== undefined && listTestedClients(given, tested).length > 0;
  if (!needsModel || own.linearizable?.model === model) return null;
  return `The operations should be those of a ${model}. Add sim.linearizable('${model}').`;
}
