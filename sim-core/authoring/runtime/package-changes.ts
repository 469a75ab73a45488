/** Tells whether calls change the memory of packages, in a copy that keeps such changes. */
import { guards } from './guards.ts';
import { PackageState, type Slot } from './package-state.ts';

export class PackageChanges {
  private readonly slots: Slot[];
  private isWatching = false;
  /** The memory at the first call after `take`. */
  private before: PackageState | null = null;
  private mostChanges = 0;

  constructor(slots: readonly Slot[]) {
    this.slots = [...slots];
  }

  /** True if a call has changed anything since the previous `take`, even if another undid that. */
  take(): boolean {
    const hasChanged = this.mostChanges > 0;
    this.before?.close();
    [this.isWatching, this.before, this.mostChanges] = [true, null, 0];
    return hasChanged;
  }

  call<Reply>(run: () => Reply): Reply {
    if (this.isWatching) this.before ??= new PackageState(this.slots);
    const slots: Slot[] = [];
    [guards.packages, guards.slots] = [this.before, this.before && slots];
    try {
      return run();
    } finally {
      guards.slots = null;
      const changes = this.before?.countChanges() ?? 0;
      // The call may have stored a closure, such as a store that is created on its first use.
      if (changes > this.mostChanges) for (const slot of slots) this.slots.push(slot);
      this.mostChanges = Math.max(changes, this.mostChanges);
    }
  }
}
