/** Calls a protocol's code, and undoes each change outside the nodes, so that calls are pure. */
import { withLine, type Problem, type Result } from '../../base/result.ts';
import { classes, type ClassTable } from '../program/classes.ts';
import type { Described } from './describe.ts';
import { guards, type Change } from './guards.ts';
import type { PackageState } from './package-state.ts';
import { callTwice, type CheckedReply } from './packages.ts';
import type { Variable } from './snapshot.ts';

/** The result of running the file once. */
export interface Instance extends Described {
  readonly findChangedVariable: () => Change | null;
  readonly variables: readonly Variable[];
  readonly table: ClassTable;
  /** The counters of packages. */
  readonly counters: readonly Variable[];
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

const PACKAGE_MEMORY =
  'This code reads data that an earlier step has left in a package. Unlike plain TypeScript, ' +
  'Lightcone undoes that change after each step. Keep that data in a role’s state.';

/** The number of calls that are compared for the next `takeUndoneChange`. */
const COMPARED_CALLS = 5000;

export class LoadedFile {
  private instance: Instance;
  private readonly hasPackages: boolean;
  private readonly reload: () => Result<Instance>;
  private isStale = false;
  private undone: Problem | null = null;
  /** Once a call has changed a package, this copy keeps such changes, as plain TypeScript does. */
  private remembering: Instance | null = null;
  private callsToCompare = 0;

  constructor(instance: Instance, hasPackages: boolean, reload: () => Result<Instance>) {
    [this.instance, this.hasPackages, this.reload] = [instance, hasPackages, reload];
  }

  takeUndoneChange(): Problem | null {
    const problem = this.undone;
    [this.undone, this.remembering, this.callsToCompare] = [null, null, COMPARED_CALLS];
    return problem;
  }

  call<Reply>(call: Call<Reply>): CheckedReply<Reply> {
    if (this.isStale) this.instance = this.load();
    const { instance } = this;
    [classes.table, guards.packages] = [instance.table, instance.packages];
    const result: CheckedReply<Reply> =
      this.hasPackages && call.kind !== 'a claim'
        ? callTwice(
            () => call.run(instance),
            instance.counters,
            () => call.findLine(instance),
          )
        : { reply: call.run(instance) };
    const changed = instance.findChangedVariable();
    this.isStale = changed !== null || result.problem !== undefined;
    if (this.isStale) this.remembering = null;
    else if (instance.packages) this.restorePackages(instance.packages, call, result.reply);
    if (changed === null) return result;
    if (!changed.isError && instance.definition.hasOldRules) return result;
    return { ...result, problem: describeChange(changed, call.kind) };
  }

  private restorePackages<Reply>(packages: PackageState, call: Call<Reply>, reply: Reply): void {
    const restoration = packages.restore();
    this.isStale = restoration === 'lost';
    if (this.callsToCompare === 0 || (restoration === 'unchanged' && !this.remembering)) return;
    const other = (this.remembering ??= this.load());
    classes.table = other.table;
    if (JSON.stringify(call.run(other)) !== JSON.stringify(reply))
      this.undone ??= withLine(call.findLine(other), PACKAGE_MEMORY, 'api-misuse');
    if (--this.callsToCompare === 0) this.remembering = null;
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
