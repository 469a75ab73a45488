/** The handlers that never run. A claim says nothing about their code. */
import { standardStepper } from '../../../kernel/parts/stepper.ts';
import { runCluster } from '../../../run/run.ts';
import { listWaits } from '../../../trace/words/user-script.ts';
import type { Declaration, RoleDeclaration } from '../../program/declaration.ts';
import { inLine } from '../../program/errors.ts';
import { RESTART, RUNTIME_FIELD } from '../../program/program.ts';
import type { Build, StepReply, StepRequest } from '../../program/program.ts';
import { createCluster } from '../cluster/cluster.ts';

/** The names of a role's unused handlers, by the type of their input. */
interface UnusedHandlers {
  readonly messages: Map<string, string>;
  readonly others: Map<string, string>;
}

export class HandlerUsage {
  /** The nodes of a role share one entry. */
  private readonly byNode: ReadonlyMap<string, UnusedHandlers>;

  constructor({ roles }: Declaration) {
    const plain = roles.filter(({ machine }) => machine === null);
    this.byNode = new Map(
      plain.flatMap((role) => {
        const handlers = nameHandlers(role);
        return role.nodes.map((node) => [node, handlers] as const);
      }),
    );
  }

  watch(build: Build): Build {
    return { ...build, step: (request) => this.see(request, build.step(request)) };
  }

  listUnused(): string[] {
    const roles = [...new Set(this.byNode.values())];
    return roles.flatMap(({ messages, others }) => [...messages.values(), ...others.values()]);
  }

  private see(request: StepRequest, reply: StepReply): StepReply {
    const { type, from } = request.input;
    const handlers = this.byNode.get(request.node)?.[from === undefined ? 'others' : 'messages'];
    if (handlers?.has(type) && !isTakenByScript(request, reply)) handlers.delete(type);
    return reply;
  }
}

/** Returns those of the named handlers that none of the first seeds runs. */
export function findUnusedHandlers(
  build: Build,
  seeds: number,
  among?: readonly string[],
): string[] {
  const usage = new HandlerUsage(build.declaration);
  const listUnused = () => usage.listUnused().filter((name) => among?.includes(name) ?? true);
  const cluster = { ...createCluster(usage.watch(build), null), claims: [] };
  const options = { stepper: standardStepper(), skipFingerprint: true };
  for (let seed = 1; seed <= seeds && listUnused().length > 0; seed++) {
    const spec = { scenario: '', variant: '', parameters: {}, seed, interventions: [] };
    const { ended } = runCluster(cluster, spec, options);
    // A run that hits a bound is slow, and has a verdict of its own.
    if (ended !== 'quiet' && ended !== 'planned') return [];
  }
  return listUnused();
}

function nameHandlers({ name: role, messages, serves, timers, restartLine }: RoleDeclaration) {
  const describe = (call: string, line: number): string => `${role}.${call}${inLine(line)}`;
  const others = new Map(
    timers.map(({ name, line }) => [name, describe(`onTimer('${name}')`, line)]),
  );
  if (restartLine !== undefined) others.set(RESTART, describe('onRestart', restartLine));
  return {
    messages: new Map(
      messages.map(({ name, line }) => [
        name,
        describe(`${serves?.includes(name) ? 'serve' : 'on'}('${name}')`, line),
      ]),
    ),
    others,
  };
}

/** A waiting script or request gets a message before its handler does. */
function isTakenByScript(
  { context, input }: StepRequest,
  { changes, effects }: StepReply,
): boolean {
  const isAwaited = listWaits(context[RUNTIME_FIELD]).some(
    ([, { types }]) => Array.isArray(types) && types.includes(input.type),
  );
  if (input.from === undefined || !isAwaited) return false;
  // The kernel repeats a step that has asked for a choice.
  return RUNTIME_FIELD in (changes ?? {}) || effects.some(({ type }) => type === 'request');
}
