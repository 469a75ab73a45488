/** Tells which calls change the memory of packages, in a copy that keeps such changes. */
import { MAX_WRITERS, type KeptChanges } from '../program/program.ts';
import { guards } from './environment/guards.ts';
import { HeldObjects } from './held-objects.ts';
import type { PackageState, Slot } from './memory/package-state.ts';

export class PackageChanges {
  private isKeeping = true;
  private readonly memory: PackageState;
  private readonly held = new HeldObjects();
  private writers: number[] = [];
  private calls = 0;

  constructor(memory: PackageState) {
    this.memory = memory;
  }

  stopKeeping(): void {
    this.isKeeping = false;
  }

  take(): KeptChanges {
    const changes = { writers: this.writers, holder: this.held.findHolder() };
    this.writers = [];
    this.calls = 0;
    return changes;
  }

  call<Reply>(run: () => Reply, isClaim: boolean): Reply {
    const { memory, held, writers } = this;
    const slots: Slot[] = [];
    const isWatching = this.isKeeping && writers.length <= MAX_WRITERS;
    guards.packages = memory;
    guards.slots = isWatching ? slots : null;
    guards.seeState = isWatching && !isClaim ? (role, state) => held.see(role, state) : null;
    const reply = run();
    guards.slots = guards.seeState = null;
    if (!this.isKeeping) memory.restore();
    else if (isWatching && held.finishCall(this.calls, memory)) {
      writers.push(this.calls);
      // The call may have stored a closure, such as a store that is created on its first use.
      memory.addSlots(slots);
    }
    this.calls++;
    return reply;
  }
}
