/** Warnings about what a machine does in its application, but not here: actions and data. */
import { formatList } from '../../../base/format.ts';
import type { Declaration, RoleDeclaration } from '../../program/declaration.ts';
import type { MachineRequest } from '../../program/machine.ts';
import type { Build } from '../../program/program.ts';

export class MachineWarnings {
  private readonly byRole: ReadonlyMap<RoleDeclaration, Set<string>>;
  private readonly missing = new Set<string>();

  constructor({ roles }: Declaration) {
    this.byRole = new Map(roles.map((role) => [role, new Set(role.machine?.skipped)]));
  }

  /** Only a run shows the fields that an event lacks, and all that `enqueueActions` adds. */
  watch(build: Build): Build {
    const callMachine: Build['callMachine'] = (request) => {
      const reply = build.callMachine({ ...request, watchesFields: true });
      if ('error' in reply) return reply;
      for (const field of reply.missing ?? [])
        this.missing.add(describeMissingField(request, field));
      for (const [{ nodes }, names] of this.byRole)
        if (nodes.includes(request.node)) reply.skipped?.forEach((name) => names.add(name));
      return reply;
    };
    return { ...build, callMachine };
  }

  describe(): string[] {
    const ofRoles = [...this.byRole].flatMap(([role, skipped]) => [
      ...describeSkipped(role, [...skipped]),
      ...describeMissingInput(role),
    ]);
    return [...ofRoles, ...this.missing];
  }
}

function describeSkipped(role: RoleDeclaration, names: readonly string[]): string[] {
  if (names.length === 0) return [];
  const [actions, them] = names.length === 1 ? ['action', 'it'] : ['actions', 'them'];
  const list = formatList(names.map((name) => `“${name}”`));
  const quoted = names.map((name) => `'${name.replace(/['\\]/g, '\\$&')}'`);
  const option = `ignore: [${quoted.join(', ')}]`;
  return [
    `The machine “${role.name}” skips the ${actions} ${list}, because a plain function never ` +
      `runs. If no claim depends on ${them}, add ${option}.`,
  ];
}

function describeMissingInput({ name, machine }: RoleDeclaration): string[] {
  const fields = machine?.missingInput ?? [];
  if (fields.length === 0) return [];
  const list = formatList(fields.map((field) => `input.${field}`));
  const option = `input: { ${fields.map((field) => `${field}: …`).join(', ')} }`;
  return [`The machine “${name}” gets undefined for ${list}. Add ${option}.`];
}

function describeMissingField({ node, event }: MachineRequest, field: string): string {
  const remedy = field.startsWith('output.') ? 'the actor’s result' : 'the message';
  return (
    `${node} reads event.${field}, which “${event.type}” lacks, and stores undefined or NaN. ` +
    `Add that field to ${remedy}.`
  );
}
