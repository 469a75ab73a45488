/** Reports or keeps what packing loses, during one request that has a `Fidelity`. */
import { getFields, type Fields } from '../../../base/fields.ts';
import { canonical, type Json } from '../../../base/json.ts';
import { CLASS, formatKey } from '../../../base/packed.ts';
import { ignoreReads } from '../../program/call-id-reads.ts';
import { pack, unpack } from '../../program/data.ts';
import { isReference } from './entries.ts';
import { EXACT_FIELD, nameLoss } from '../../program/fidelity.ts';
import type { Fidelity, Loss, LossKind } from '../../program/fidelity.ts';
import { decodeCopy, Heap, NO_CONSTANTS, withoutIdentities } from './heap.ts';
import type { Constants } from './heap.ts';
import { readField, writeField } from '../../program/instances.ts';
import { GHOST_FIELD } from '../../program/program.ts';
import type { RoleDefinition } from '../definition.ts';

/** Null during an ordinary request. */
export const current = { keeper: null as Keeper | null };

/** The initial states as the user wrote them, by their packed fields. */
export const INITIAL_STATES = new WeakMap<Fields, object>();

export function unpackBody(body: Fields, exact: Json | undefined): unknown {
  return exact === undefined ? unpack(body) : decodeCopy(exact);
}

export class Keeper {
  readonly fidelity: Fidelity;
  readonly losses = new Map<string, Loss>();
  private readonly constants: Constants;
  /** For a claim, the heap of each node. All reads of a node then give the same objects. */
  private readonly heaps: Map<Fields, Heap> | null;
  private heap: Heap;

  constructor(fidelity: Fidelity, constants: Constants, isClaim: boolean) {
    this.fidelity = fidelity;
    this.constants = constants;
    this.heaps = isClaim ? new Map() : null;
    this.heap = this.createHeap(false);
  }

  /** Returns the exact values of a node that starts or is down, from its initial state or disk. */
  findInitial(role: RoleDefinition, node: string, fields: Fields): Fields {
    const initial = role.machine?.declaration.contexts[node] ?? role.state;
    const written = this.write(this.createHeap(true), role, INITIAL_STATES.get(initial), role.line);
    const disk = getExact(getFields(fields[GHOST_FIELD] ?? null));
    // A crash may have lost the write that the ghost describes.
    const fits = ([field, exact]: [string, Json]): boolean =>
      canonical(pack(decodeCopy(withoutIdentities(exact)), field)) ===
      canonical((field in fields ? fields : initial)[field]);
    return Object.fromEntries(Object.entries({ ...written, ...disk }).filter(fits));
  }

  /** Completes a state that has been unpacked from these fields. */
  restore(state: object, fields: Fields): void {
    if (!this.fidelity.isFaithful) return;
    const [{ heaps }, exact] = [this, getExact(fields)];
    if (heaps === null) this.heap.restoreConstants();
    this.heap = heaps?.get(exact) ?? this.createHeap(heaps !== null);
    heaps?.set(exact, this.heap);
    this.heap.read(state, exact);
  }

  /** Completes the fields that have been packed from this state. */
  keep(role: RoleDefinition, state: object, packed: Fields, line: number): Fields {
    const exact = this.write(this.heap, role, state, line);
    const isSame = !this.fidelity.isFaithful || canonical(exact) === canonical(packed[EXACT_FIELD]);
    return isSame ? packed : { ...packed, [EXACT_FIELD]: exact };
  }

  /** Returns the exact value of a body, if it has an order. A real network also copies a body. */
  keepBody(body: unknown, type: string, line: number): Json | undefined {
    const { isFaithful, listsKeys, accepted } = this.fidelity;
    const heap = new Heap({ constants: NO_CONSTANTS, listsKeys });
    const { losses } = ignoreReads(() => heap.survey({ body }, !isFaithful));
    if (!losses.get('body')?.has('order')) return undefined;
    const loss: Loss = { kind: 'order', subject: `the body of “${type}”`, line };
    this.report(loss);
    if (!isFaithful || accepted.includes(nameLoss(loss))) return undefined;
    return heap.write({ body }, (kind) => kind === 'order').exact['body'];
  }

  /** Returns true if a clone keeps two references to one object. */
  keepCloned(findLine: () => number): boolean {
    const { isFaithful, accepted } = this.fidelity;
    const loss = { kind: 'alias', subject: 'the result of structuredClone' } as const;
    if (!this.losses.has(nameLoss(loss))) this.report({ ...loss, line: findLine() });
    const names = [nameLoss(loss), nameLoss({ ...loss, kind: 'order' })];
    return isFaithful && !names.some((name) => accepted.includes(name));
  }

  /** A handler has run while a script waits. An ordinary step gives it copies of all objects. */
  seeHandler(role: RoleDefinition, fields: Fields, line: number): void {
    if (this.fidelity.isFaithful) return;
    for (const field in role.state)
      if (isReference(fields[field])) this.reportField('held', role, field, line);
  }

  /** Reports the objects that handlers have changed during the wait in this line. */
  seeChanges(role: RoleDefinition, before: Fields, after: Fields, line: number): void {
    const [old, next] = [getExact(before), getExact(after)];
    for (const field in old)
      if (canonical(old[field]) !== canonical(next[field]))
        this.reportField('held', role, field, line);
  }

  /** Call this where a script begins or continues a wait, before its state is packed. */
  hold(role: RoleDefinition, state: object): void {
    if (this.fidelity.isFaithful) this.heap.hold(readFields(role, state));
  }

  /** Makes the handlers' changes in the script's own objects. Returns false if not faithful. */
  applyChanges(role: RoleDefinition, state: object, all: Fields): boolean {
    if (!this.fidelity.isFaithful) return false;
    const { [EXACT_FIELD]: exact = null, ...changes } = all;
    if (exact !== null) this.hold(role, state);
    for (const field in changes) writeField(state, field, unpack(changes[field] ?? null));
    this.heap.read(state, getFields(exact));
    this.heap.letGo();
    return true;
  }

  close(): void {
    for (const heap of this.heaps?.values() ?? [this.heap]) heap.restoreConstants();
  }

  private write(heap: Heap, role: RoleDefinition, given: object | undefined, line: number): Fields {
    const { isFaithful, accepted } = this.fidelity;
    const state = given ? readFields(role, given) : {};
    const keeps = (kind: LossKind, field: string): boolean =>
      accepted.length === 0 ||
      !accepted.includes(nameLoss({ kind, subject: nameField(role, field) }));
    const { losses, exact } = isFaithful
      ? heap.write(state, keeps)
      : { ...ignoreReads(() => heap.survey(state, true)), exact: {} };
    for (const [field, kinds] of losses)
      for (const kind of kinds) this.reportField(kind, role, field, line);
    return exact;
  }

  private reportField(kind: LossKind, role: RoleDefinition, field: string, line: number): void {
    this.report({ kind, subject: nameField(role, field), line });
  }

  private report(loss: Loss): void {
    if (!this.losses.has(nameLoss(loss))) this.losses.set(nameLoss(loss), loss);
  }

  private createHeap(borrowsAll: boolean): Heap {
    return new Heap({ constants: this.constants, listsKeys: this.fidelity.listsKeys, borrowsAll });
  }
}

function readFields(role: RoleDefinition, state: object): Record<string, unknown> {
  const fields: Record<string, unknown> = {};
  for (const field in role.state) if (field !== CLASS) fields[field] = readField(state, field);
  return fields;
}

function getExact(fields: Fields): Fields {
  return getFields(fields[EXACT_FIELD] ?? null);
}

function nameField({ name }: RoleDefinition, field: string): string {
  return `${name}.${formatKey(field)}`;
}
