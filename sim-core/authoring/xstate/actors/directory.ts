/** The actors of one node during one step, by reference and by `systemId`, and their limits. */
import { isObject } from '../../../base/text/fields.ts';
import type { Json } from '../../../base/json.ts';
import { SUCCESSOR } from '../../program/machine.ts';
import type { Actor } from './actor.ts';
import type { MachineStep } from './step.ts';

const MAX_DEPTH = 20;
const MAX_ACTORS = 10_000;

const TOO_DEEP =
  'The child machines are nested over 20 levels deep. Do they invoke each other without end?';
const TOO_MANY = 'One step has over 10,000 actors. Invoke fewer, or make some of them roles.';

export const ENDLESS_EVENTS = 'The actors send each other events without end.';

export class Directory {
  /** Oldest first. */
  readonly actors: Actor[] = [];
  /** An actor that is stopping may share its name with a new one, which comes last. */
  private readonly byName = new Map<string, Actor[]>();
  private readonly byReference = new Map<string, Actor>();
  /** In the order of their registration. */
  private readonly bySystemId = new Map<string, Actor>();
  private readonly unread: Json[] = [];
  private readonly references = new Set<string>();

  constructor(
    private readonly step: MachineStep,
    private readonly hasOldRules: boolean,
  ) {}

  add(actor: Actor): void {
    if (actor.name.split('/').length > MAX_DEPTH + (this.hasOldRules ? 0 : 1))
      this.step.fail(this.hasOldRules ? 'The machines invoke each other without end.' : TOO_DEEP);
    if (this.actors.push(actor) > MAX_ACTORS)
      this.step.fail(this.hasOldRules ? ENDLESS_EVENTS : TOO_MANY);
    this.byName.set(actor.name, [...this.listByName(actor.name), actor]);
    this.byReference.set(actor.reference, actor);
  }

  findByName(name: string): Actor | undefined {
    return this.listByName(name).at(-1);
  }

  listByName(name: string): readonly Actor[] {
    return this.byName.get(name) ?? [];
  }

  /** An actor's own name and those of its ancestors keep their meaning while it stops. */
  find(reference: string, sender: Actor | null): Actor | undefined {
    for (let one = sender; one; one = one.parent) if (one.reference === reference) return one;
    return this.byReference.get(reference);
  }

  register(actor: Actor): void {
    const id = actor.invoke?.systemId ?? null;
    if (id === null) return;
    const other = this.bySystemId.get(id);
    if (other && other !== actor && isRegistered(other))
      this.step.fail(`Two actors have the systemId “${id}”.`);
    this.bySystemId.delete(id);
    this.bySystemId.set(id, actor);
  }

  /** Restores the order in which earlier steps have registered the actors. */
  sortSystem(ids: Json): void {
    for (const id of Array.isArray(ids) ? ids : []) {
      const actor = this.bySystemId.get(String(id));
      if (actor) this.register(actor);
    }
  }

  listSystem(): [systemId: string, reference: string][] {
    const live = [...this.bySystemId].filter(([, actor]) => isRegistered(actor));
    return live.map(([id, { reference }]) => [id, reference]);
  }

  /** Notes data of the node that may hold references. */
  see(data: Json): void {
    if (!this.hasOldRules) this.unread.push(data);
  }

  /**
   * Returns the reference for a new actor. In XState, a reference to an earlier actor with the same
   * id does not reach the new one, so the new reference differs from all that the node still holds.
   */
  chooseReference(usual: string): string {
    for (let data = this.unread.pop(); data !== undefined; data = this.unread.pop())
      this.read(data);
    let reference = usual;
    while (this.references.has(reference)) reference += SUCCESSOR;
    return reference;
  }

  private read(data: Json): void {
    if (typeof data === 'string' && data.includes('/')) this.references.add(data);
    if (Array.isArray(data) || isObject(data))
      for (const one of Object.values(data)) this.read(one);
  }
}

function isRegistered(actor: Actor): boolean {
  const { status, outcome, parent, name } = actor;
  const isLive = actor.isRegistered && status !== 'stopped' && (status === 'running' || !outcome);
  return isLive && parent?.children.get(name) === actor;
}
