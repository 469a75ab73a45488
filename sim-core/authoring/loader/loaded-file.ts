/** Calls a protocol's code, and undoes each change outside the nodes, so that calls are pure. */
import { withLine, type Problem, type Result } from '../../base/result.ts';
import { classes, type ClassTable } from '../program/classes.ts';
import type { Described } from './describe.ts';
import { guards, type Change } from '../runtime/environment/guards.ts';
import { PackageChanges } from '../runtime/package-changes.ts';
import { PackageState, type Slot } from '../runtime/memory/package-state.ts';
import { callTwice, type CheckedReply } from '../runtime/environment/packages.ts';
import type { Variable } from '../runtime/memory/snapshot.ts';

/** The result of running the file once. */
export interface Instance extends Described {
  readonly findChangedVariable: () => Change | null;
  readonly variables: readonly Variable[];
  readonly table: ClassTable;
  /** The counters of packages. */
  readonly counters: readonly Variable[];
  /** The variables that lead to all the memory of packages. */
  readonly slots: readonly Slot[];
  /** Null without packages, and in a sandbox. */
  readonly packages: PackageState | null;
}

interface Call<Reply> {
  readonly kind: keyof typeof ADVICE;
  run(instance: Instance): Reply;
  findLine(instance: Instance): number;
}

const ADVICE = {
  'a handler': 'Nodes share no memory, so put it in a role’s state.',
  'a machine': 'Nodes share no memory, so put it in the context.',
  'a claim': 'To look at the past, use sim.everyStep or the history.',
};

export type Caller = <Reply>(call: Call<Reply>) => CheckedReply<Reply>;

export class LoadedFile {
  private instance: Instance;
  private readonly hasPackages: boolean;
  private readonly reload: () => Result<Instance>;
  private isStale = false;

  constructor(instance: Instance, hasPackages: boolean, reload: () => Result<Instance>) {
    this.instance = instance;
    this.hasPackages = hasPackages;
    this.reload = reload;
  }

  /** Returns a caller that undoes nothing. A sandbox has copied its whole memory for it. */
  keepChanges(isWatched: boolean): { call: Caller; changes: PackageChanges | null } {
    const instance = this.instance.packages ? this.load() : this.instance;
    const memory = isWatched ? (instance.packages ?? new PackageState(instance.slots)) : null;
    const changes = memory && new PackageChanges(memory);
    const call: Caller = ({ run, kind }) => {
      classes.table = instance.table;
      const runOnce = () => run(instance);
      return { reply: changes ? changes.call(runOnce, kind === 'a claim') : runOnce() };
    };
    return { call, changes };
  }

  call<Reply>(call: Call<Reply>): CheckedReply<Reply> {
    if (this.isStale) this.instance = this.load();
    const { instance } = this;
    classes.table = instance.table;
    guards.packages = instance.packages;
    const result: CheckedReply<Reply> =
      this.hasPackages && call.kind !== 'a claim'
        ? callTwice(
            () => call.run(instance),
            instance.counters,
            () => call.findLine(instance),
          )
        : { reply: call.run(instance) };
    const changed = instance.findChangedVariable();
    const isChanged = changed !== null || result.problem !== undefined;
    this.isStale = isChanged || instance.packages?.restore() === 'lost';
    if (changed === null) return result;
    if (!changed.isError && instance.definition.hasOldRules) return result;
    return { ...result, problem: describeChange(changed, call.kind) };
  }

  private load(): Instance {
    const fresh = this.reload();
    return fresh.ok ? fresh.value : this.instance;
  }
}

function describeChange(change: Change, changer: keyof typeof ADVICE): Problem {
  const { name, line, advice = ADVICE[changer] } = change;
  const problem = `“${name}” is declared outside the nodes, and ${changer} changes it.`;
  return withLine(line, `${problem} ${advice}`, 'api-misuse');
}
