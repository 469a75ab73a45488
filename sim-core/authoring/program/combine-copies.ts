/** One keeping copy of an assignment and a submission, each of which has its own packages. */
import type { Build, Code, KeepingCopy, KeptChanges } from './program.ts';

export function combineCopies(
  [given, own]: readonly [Build, Build],
  combine: (given: Build, own: Build) => Code,
): KeepingCopy {
  let calls = 0;
  const count = (build: Build) => {
    const copy = build.createKeepingCopy?.();
    /** The position of each of its calls among all. */
    const positions: number[] = [];
    const code = copy ?? build;
    const note = (): unknown => positions.push(calls++);
    const counted: Code = {
      step: (request) => (note(), code.step(request)),
      callMachine: (request) => (note(), code.callMachine(request)),
      evaluate: (...args) => (note(), code.evaluate(...args)),
    };
    const take = (): KeptChanges | null => {
      const all = positions.splice(0);
      const changes = copy ? copy.takeChanges() : { writers: [], holder: null };
      if (changes === null) return null;
      const writers = changes.writers.flatMap((one) => all[one] ?? []);
      return { writers, holder: all[changes.holder ?? -1] ?? null };
    };
    return { copy, take, build: { ...build, ...counted } };
  };
  const first = count(given);
  const second = count(own);
  return {
    ...combine(first.build, second.build),
    takeChanges() {
      const a = first.take();
      const b = second.take();
      calls = 0;
      return a && b && { writers: [...a.writers, ...b.writers], holder: a.holder ?? b.holder };
    },
    stopKeeping: () => [first, second].forEach(({ copy }) => copy?.stopKeeping()),
  };
}
