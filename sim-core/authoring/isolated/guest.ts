/**
 * The entry point of the script that runs inside the sandbox, beside the user's code. That code can
 * tamper with everything here, so the host trusts no reply (`isolated-program.ts`).
 */
import { assert } from '../../base/assert.ts';
import { realm } from '../../conventions/realm.ts';
import { err, ok, toProblem, type Result } from '../../base/result.ts';
import { listWriters } from '../engines/field-writers.ts';
import type { Build, ClaimSource, KeepingCopy } from '../program/program.ts';
import { toModule } from '../loader/compiled-module.ts';
import { createProgram } from '../loader/create-program.ts';
import { guards } from '../runtime/environment/guards.ts';
import { READS, type GuestRequest, type Reader } from './sandbox.ts';

/**
 * Returns the function that replies to the host's requests. Both are JSON texts. A reply may have a
 * second line, about a change outside the nodes.
 * @public
 */
export function connect(
  main: (...args: unknown[]) => void,
  read: Reader,
): (text: string) => string {
  realm.isShared = false;
  const module = { ...toModule(main), isRestored: true };
  if (module.hidesState && !module.hasOldRules)
    for (const [owner, name, write] of listWriters(guards.touch)) Reflect.set(owner, name, write);
  let copy: KeepingCopy | undefined;
  let built: Result<{ title: string; build: Build }> = err('');
  const reply = (request: GuestRequest): unknown => {
    if (request.type === 'prepare') {
      const program = createProgram(module);
      if (!program.ok) return void (built = program);
      const build = program.value.build(request.setup);
      return void (built = build.ok
        ? ok({ title: program.value.title, build: build.value })
        : build);
    }
    if (request.type === 'describe') {
      if (!built.ok) return toProblem(built);
      return { title: built.value.title, declaration: built.value.build.declaration };
    }
    assert(built.ok, 'only a build takes steps and has claims');
    const { build } = built.value;
    if (request.type === 'keep') return void (copy = build.createKeepingCopy?.(request.isWatched));
    if (request.type === 'stop keeping') return copy?.stopKeeping();
    if (request.type === 'take changes') return copy?.takeChanges();
    const code = copy ?? build;
    if (request.type === 'step') return code.step(request.step);
    if (request.type === 'call') return code.callMachine(request.call);
    const { claim, explains } = request;
    const evaluation = code.evaluate(claim, createSource(build, read), explains);
    if (evaluation.type !== 'value' || !evaluation.reads) return evaluation;
    // A claim with nested loops reads the same field many times.
    const distinct = new Map(evaluation.reads.map((one) => [one.join('.'), one]));
    return { ...evaluation, reads: [...distinct.values()] };
  };
  return (text) => JSON.stringify(reply(JSON.parse(text)) ?? null);
}

function createSource({ declaration }: Build, read: Reader): ClaimSource {
  const nodes = declaration.roles.flatMap((role) => role.nodes);
  const texts = new Map<number, string>();
  const get = (what: number) => {
    const text = texts.get(what) ?? read(what);
    texts.set(what, text);
    return JSON.parse(text);
  };
  return {
    getNode: (name) => get(nodes.indexOf(name)),
    listMessages: () => get(READS.messages),
    getHistory: () => get(READS.history),
    getTime: () => get(READS.time),
    getChange: () => get(READS.change),
  };
}
