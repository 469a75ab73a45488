/** The objects outside the handlers, to which a state can refer. Their numbers count from 1. */
import { UsageError } from '../../program/errors.ts';
import { hasFields, type Variable } from '../memory/snapshot.ts';
import { isCollection, listEntries } from './entries.ts';

export class Constants {
  readonly objects: object[] = [];
  private readonly numbers = new Map<object, number>();
  /** For each object, the first variable that leads to it. */
  private readonly names: string[] = [];
  /** The unknown objects of a trial run. */
  private candidates: Set<object> | null = null;
  private isTrial = false;

  /** Every engine finds the objects in the same order. */
  constructor(variables: readonly Variable[]) {
    for (const { name, read } of variables) this.add(read(), name);
    // The loop also reaches the objects that it adds.
    for (const [index, object] of this.objects.entries()) {
      const add = (value: unknown): void => this.add(value, this.names[index] ?? '');
      if (isCollection(object)) for (const entry of listEntries(object)) entry.forEach(add);
      // A getter is the user's code, so it is not called.
      for (const key of Object.keys(object))
        add(Object.getOwnPropertyDescriptor(object, key)?.value);
    }
  }

  /** Returns 0 for an object that is no constant. */
  find(object: object): number {
    if (this.isTrial) this.candidates?.add(object);
    else if (this.candidates?.has(object)) this.add(object, '');
    return this.numbers.get(object) ?? 0;
  }

  getName(number: number): string {
    return this.names[number - 1] ?? '';
  }

  /**
   * Finds the constants of an imported protocol by running a step twice. Each run creates its own
   * objects, so an object that both runs leave in the state is a constant.
   */
  discover<Reply>(step: () => Reply): Reply {
    const candidates = (this.candidates = new Set());
    try {
      this.isTrial = true;
      const reply = step();
      this.isTrial = false;
      return [...candidates].every((one) => this.numbers.has(one)) ? reply : step();
    } finally {
      this.candidates = null;
      this.isTrial = false;
    }
  }

  refuseReuse(number: number): UsageError {
    const name = this.getName(number);
    const subject = name === '' ? 'an object of the initial state' : `“${name}”`;
    return new UsageError(
      `The node changes ${subject} in place, and its code uses that object again. In plain ` +
        'TypeScript, the change would last. Create the object in a function instead.',
    );
  }

  private add(value: unknown, name: string): void {
    if (!hasFields(value) || this.numbers.has(value)) return;
    this.numbers.set(value, this.objects.push(value));
    this.names.push(name);
  }
}
