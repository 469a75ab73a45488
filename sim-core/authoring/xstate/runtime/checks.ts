/** Refuses a call of a machine's function that misses a field, or that mistakes a reference. */
import type { Json } from '../../../base/json.ts';
import { readMarks, type MachineRequest } from '../../program/machine.ts';
import type { Definition } from '../../runtime/definition.ts';
import type { MachineDefinition, MachineFunction } from './definition.ts';
import type { Courier } from './events.ts';
import { getParent, isActorName } from './refs.ts';
import { refuseMissing, refuseStored, refuseUnset, watchMissingFields } from './missing-fields.ts';
import { getMachineNeeds, getNeeds, isChecked, type Needs } from './needed-fields.ts';
import { INITIAL_MARKS, OutsideObjects } from './outside-objects.ts';
import type { Performer } from './perform-action.ts';
import { getReferenceReads, type Given } from './reference-reads.ts';

/** A sandbox also limits the work of loading. Further functions are analysed when they run. */
const MAX_PREPARED_LENGTH = 15_000;

/** Analyses the texts before any call, because a sandbox forgets what a call has cached. */
export function prepareChecks(definition: Definition, source: MachineDefinition): void {
  getMachineNeeds(source);
  for (const context of Object.values(source.declaration.contexts)) INITIAL_MARKS.get(context)?.();
  const prepared = new Set<object>();
  let length = 0;
  for (const called of source.functions) {
    if (length > MAX_PREPARED_LENGTH) return;
    const needs = getNeeds(source, called);
    if (!prepared.has(needs.event)) length += needs.event.whole.length;
    prepared.add(needs.event);
    getReferenceReads(definition, needs.event);
    needs.context.prepare();
  }
}

export class CallChecks {
  readonly outside: OutsideObjects;
  private readonly needs: Needs;
  /** The missing fields of the context that the code has read. */
  private readonly unset: string[] = [];
  private readonly initialMarks: readonly string[];
  /** Null unless the function runs. */
  private given: Given | null = null;

  constructor(
    private readonly definition: Definition,
    private readonly source: MachineDefinition,
    private readonly called: MachineFunction,
    private readonly request: MachineRequest,
  ) {
    this.needs = getNeeds(source, called);
    this.outside = new OutsideObjects(source, this.needs.event);
    const initial = request.actor ? undefined : source.declaration.contexts[request.node];
    this.initialMarks = (initial && INITIAL_MARKS.get(initial)?.()) ?? [];
  }

  /** Returns the context that the function gets. */
  watchContext(context: object): object {
    const marks = [...this.initialMarks, ...readMarks(this.request.context)];
    this.outside.watchInside(context, 'context', marks);
    if (!this.needs.context.mayLack(context)) return context;
    return watchMissingFields(context, (field) => this.unset.push(field));
  }

  /** Returns the value of `MARKS_FIELD`. */
  listMarks(context: object): Json {
    const marks = this.outside.listMarks(context).filter((one) => !this.initialMarks.includes(one));
    return marks.length > 0 ? marks : null;
  }

  checkMember(name: string, member: string): void {
    const { definition, source, needs, given } = this;
    if (given === null) return;
    getReferenceReads(definition, needs.event).checkMember(name, member, given, source.ignore);
  }

  run(performer: Performer, courier: Courier, evaluate: () => Json): Json {
    const { definition, source, called, needs, outside, request } = this;
    const { context, event, self } = performer;
    if (!isChecked(source, called)) return outside.run([context, event], evaluate);
    const data = { context, event };
    const sources = [self, getParent(self), ...(request.system ?? []).map(([, name]) => name)];
    this.given = { data, sources, sender: request.input.from ?? request.node };
    const isName = (text: string): boolean => isActorName(definition, text);
    getReferenceReads(definition, needs.event).checkUses(data, isName);
    const result = outside.run([context, event], evaluate);
    const isOptional = (path: string): boolean => source.ignore.includes(path);
    const own = courier.missing.find(
      (one) => !isOptional(`event.${one}`) && needs.event.isNeeded(one, performer.hasStoredNothing),
    );
    if (own !== undefined) throw refuseMissing(own, request, source.ignore, courier.origin);
    for (const path of outside.missing) {
      if (isOptional(path) || !needs.event.isNeededInside(path, (key) => this.isData(key)))
        continue;
      if (getMachineNeeds(source).isOnlyKept(needs.event, path)) continue;
      if (path.startsWith('event.') && courier.external.size > 0)
        throw refuseMissing(path.slice('event.'.length), request, source.ignore, courier.origin);
      if (!getMachineNeeds(source).isAddedLater(needs.event, path))
        throw refuseStored(path, source.ignore);
    }
    const field = this.unset.find((one) => needs.context.isNeeded(one));
    if (field !== undefined) throw refuseUnset(field, source.ignore);
    return result;
  }

  /** True if a lookup may have computed this key. */
  private isData(key: string): boolean {
    const { context, event, node } = this.request;
    if (!/^[a-z_]\w*$/i.test(key) || this.definition.roleByNode.has(key)) return true;
    const text = JSON.stringify([context, event, this.source.declaration.contexts[node]]);
    return new RegExp(`"${key}"(?!:)`).test(text);
  }
}
