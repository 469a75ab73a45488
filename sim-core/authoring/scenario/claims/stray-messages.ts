/**
 * Stray messages. If a role computes the types of its waits, its text may not show whether anything
 * can take a message (`runtime/waits.ts`). `no-errors` is then unknown for a type that no wait of
 * the role has listed. One run may skip a wait, so there a type that the code mentions is no stray.
 */
import type { Json } from '../../../base/json.ts';
import { unknown, type Claim, type Monitor } from '../../../checkers/claims/claim.ts';
import { listMailbox, listWaits } from '../../../trace/words/user-script.ts';
import type { Declaration, RoleDeclaration } from '../../program/declaration.ts';
import { isReplyToCall } from '../../program/payload.ts';
import { RUNTIME_FIELD, type Build } from '../../program/program.ts';

/** Returns the claim `no-errors`, which a run that rests with a stray message leaves unknown. */
export function watchStrays(noErrors: Claim, declaration: Declaration): Claim {
  if (!declaration.roles.some(({ mentions }) => mentions)) return noErrors;
  return {
    ...noErrors,
    monitor: (onBreach) => createMonitor(noErrors.monitor(onBreach), declaration),
  };
}

/** Returns the build, and a function that describes a stray message in any of its steps so far. */
export function collectStrays(build: Build): { build: Build; describe?: () => string | null } {
  if (!build.declaration.roles.some(({ mentions }) => mentions)) return { build };
  const listed = new ListedTypes(build.declaration);
  const arrived = new Map<string, Set<string>>();
  const step: Build['step'] = (request) => {
    const reply = build.step(request);
    const { node, input } = request;
    listed.add(node, reply.listed ?? []);
    if (input.from !== undefined && !isReplyToCall(node, input))
      arrived.set(node, (arrived.get(node) ?? new Set<string>()).add(input.type));
    return reply;
  };
  const describe = () => listed.describeStray((node) => [...(arrived.get(node) ?? [])]);
  return { build: { ...build, step }, describe };
}

function createMonitor(errors: Monitor, declaration: Declaration): Monitor {
  const listed = new ListedTypes(declaration);
  const nodeCount = declaration.roles.flatMap(({ nodes }) => nodes).length;
  const runtimes = new Map<string, Json>();
  return {
    ...errors,
    seeSystem(event, system) {
      errors.seeSystem?.(event, system);
      for (let index = 0; index < nodeCount; index++) {
        const { name, fields } = system.getNode(index);
        const before = runtimes.get(name) ?? null;
        const after = fields[RUNTIME_FIELD] ?? null;
        if (after !== before) listed.add(name, listAwaited(before, after));
        runtimes.set(name, after);
      }
    },
    verdict(run) {
      const judgement = errors.verdict(run);
      if (judgement.outcome !== 'holds' || !run.isAtRest) return judgement;
      const stray = listed.describeStray((node, role) =>
        listTypes(runtimes.get(node) ?? null).filter((type) => !isMentioned(role, type)),
      );
      return stray === null ? judgement : unknown(stray);
    },
  };
}

class ListedTypes {
  /** The roles that compute types, each with the types that its waits have listed. */
  private readonly roles: readonly (readonly [RoleDeclaration, Set<string>])[];

  constructor({ roles }: Declaration) {
    this.roles = roles.filter(({ mentions }) => mentions).map((role) => [role, new Set()]);
  }

  add(node: string, types: readonly string[]): void {
    const [, listed] = this.roles.find(([{ nodes }]) => nodes.includes(node)) ?? [];
    for (const type of types) listed?.add(type);
  }

  describeStray(listStored: (node: string, role: RoleDeclaration) => string[]): string | null {
    for (const [role, listed] of this.roles) {
      const { name, nodes, messages } = role;
      const isHandled = (type: string): boolean => messages.some((one) => one.name === type);
      const types = nodes.flatMap((node) => listStored(node, role)).sort();
      const stray = types.find((type) => !listed.has(type) && !isHandled(type));
      if (stray === undefined) continue;
      return (
        `The role “${name}” gets “${stray}”, but has no handler for it, and no wait has ` +
        'listed it. Lightcone cannot tell whether one would. Check the type and the recipient.'
      );
    }
    return null;
  }
}

function isMentioned({ mentions = [] }: RoleDeclaration, type: string): boolean {
  return mentions.some((one) =>
    one.endsWith('*') ? type.includes(one.slice(0, -1)) : one === type,
  );
}

/** A wait that ends at once shows only in the mailbox, which a script drops when it ends. */
function listAwaited(before: Json, after: Json): string[] {
  const waits = listWaits(after);
  const old = listTypes(before);
  const left = listTypes(after);
  if (waits.length + left.length === 0) return [];
  const count = (types: string[], type: string) => types.filter((one) => one === type).length;
  const taken = [...new Set(old)].filter((type) => count(left, type) < count(old, type));
  return [...taken, ...waits.flatMap(([, { types }]) => [types].flat().map(String))];
}

function listTypes(runtime: Json): string[] {
  return listMailbox(runtime).map(({ type }) => String(type));
}
