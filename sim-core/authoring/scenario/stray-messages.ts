/**
 * Stray messages. If a role computes the types of its waits, its text may not show whether anything
 * can take a message (`runtime/waits.ts`). `no-errors` is then unknown for a type that stays in a
 * mailbox, if the role's code does not mention it and no wait of the role has listed it.
 */
import type { Json } from '../../base/json.ts';
import { unknown, type Claim, type Monitor } from '../../checkers/claim.ts';
import { listMailbox, listWaits } from '../../trace/user-script.ts';
import type { Declaration, RoleDeclaration } from '../program/declaration.ts';
import { RUNTIME_FIELD, type Build } from '../program/program.ts';

/** Returns the claim `no-errors`, which a run that rests with a stray message leaves unknown. */
export function watchStrays(noErrors: Claim, declaration: Declaration): Claim {
  if (!declaration.roles.some(({ mentions }) => mentions)) return noErrors;
  return { ...noErrors, monitor: () => createMonitor(noErrors.monitor(), declaration) };
}

/** Returns the build, and a function that describes a stray message in any of its steps so far. */
export function collectStrays(build: Build): { build: Build; describe?: () => string | null } {
  if (!build.declaration.roles.some(({ mentions }) => mentions)) return { build };
  const mailboxes = new Mailboxes(build.declaration);
  const stored = new Map<string, Set<string>>();
  const step: Build['step'] = (request) => {
    const [reply, { node, context }] = [build.step(request), request];
    const after = reply.changes?.[RUNTIME_FIELD];
    if (after === undefined) return reply;
    mailboxes.see(node, context[RUNTIME_FIELD] ?? null, after);
    const types = stored.get(node) ?? new Set();
    for (const type of listTypes(after)) stored.set(node, types.add(type));
    return reply;
  };
  const describe = () => mailboxes.describeStray((node) => [...(stored.get(node) ?? [])]);
  return { build: { ...build, step }, describe };
}

function createMonitor(errors: Monitor, declaration: Declaration): Monitor {
  const mailboxes = new Mailboxes(declaration);
  const nodeCount = declaration.roles.flatMap(({ nodes }) => nodes).length;
  const runtimes = new Map<string, Json>();
  return {
    ...errors,
    seeSystem(event, system) {
      errors.seeSystem?.(event, system);
      for (let index = 0; index < nodeCount; index++) {
        const { name, fields } = system.getNode(index);
        const [before, after] = [runtimes.get(name) ?? null, fields[RUNTIME_FIELD] ?? null];
        if (after !== before) mailboxes.see(name, before, after);
        runtimes.set(name, after);
      }
    },
    verdict(run) {
      const judgement = errors.verdict(run);
      if (judgement.outcome !== 'holds' || !run.isAtRest) return judgement;
      const stray = mailboxes.describeStray((node) => listTypes(runtimes.get(node) ?? null));
      return stray === null ? judgement : unknown(stray);
    },
  };
}

class Mailboxes {
  /** The roles that compute types, each with the types that its waits have listed. */
  private readonly roles: readonly (readonly [RoleDeclaration, Set<string>])[];

  constructor({ roles }: Declaration) {
    this.roles = roles.filter(({ mentions }) => mentions).map((role) => [role, new Set()]);
  }

  see(node: string, before: Json, after: Json): void {
    const [, listed] = this.roles.find(([{ nodes }]) => nodes.includes(node)) ?? [];
    if (!listed) return;
    const waits = listWaits(after);
    for (const [, { types }] of waits) for (const type of [types].flat()) listed.add(String(type));
    // A wait that ends at once shows only in the mailbox. A script that ends drops its mailbox.
    const [old, left] = [listTypes(before), listTypes(after)];
    if (waits.length + left.length === 0) return;
    const count = (types: string[], type: string) => types.filter((one) => one === type).length;
    for (const type of new Set(old)) if (count(left, type) < count(old, type)) listed.add(type);
  }

  describeStray(listStored: (node: string) => string[]): string | null {
    for (const [{ name, nodes, mentions = [] }, listed] of this.roles) {
      const isMentioned = (type: string): boolean =>
        mentions.some((one) =>
          one.endsWith('*') ? type.includes(one.slice(0, -1)) : one === type,
        );
      const types = nodes.flatMap(listStored).sort();
      const stray = types.find((type) => !listed.has(type) && !isMentioned(type));
      if (stray === undefined) continue;
      return (
        `“${stray}” stays in a mailbox of the role “${name}”, and no wait of that role has listed ` +
        'it. Lightcone cannot tell whether one ever would. Check the type and the recipient, or ' +
        'add a handler.'
      );
    }
    return null;
  }
}

function listTypes(runtime: Json): string[] {
  return listMailbox(runtime).map(({ type }) => String(type));
}
