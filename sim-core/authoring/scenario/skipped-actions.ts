/** The plain functions among a machine's actions. They never run, so no claim covers them. */
import { formatList } from '../../base/format.ts';
import type { Declaration, RoleDeclaration } from '../program/declaration.ts';
import type { Build } from '../program/program.ts';

export class SkippedActions {
  private readonly byRole: ReadonlyMap<RoleDeclaration, Set<string>>;

  constructor({ roles }: Declaration) {
    this.byRole = new Map(roles.map((role) => [role, new Set(role.machine?.skipped)]));
  }

  /** Only a run shows the functions that `enqueueActions` adds. */
  watch(build: Build): Build {
    const callMachine: Build['callMachine'] = (request) => {
      const reply = build.callMachine(request);
      if ('error' in reply || !reply.skipped) return reply;
      for (const [{ nodes }, names] of this.byRole)
        if (nodes.includes(request.node)) reply.skipped.forEach((name) => names.add(name));
      return reply;
    };
    return { ...build, callMachine };
  }

  describe(): string[] {
    return [...this.byRole].flatMap(([role, skipped]) => {
      const names = [...skipped];
      if (names.length === 0) return [];
      const [actions, them] = names.length === 1 ? ['action', 'it'] : ['actions', 'them'];
      const list = formatList(names.map((name) => `“${name}”`));
      const option = `ignore: [${names.map((name) => `'${name}'`).join(', ')}]`;
      return [
        `The machine “${role.name}” skips the ${actions} ${list}, because a plain function never ` +
          `runs. If no claim depends on ${them}, add ${option}.`,
      ];
    });
  }
}
