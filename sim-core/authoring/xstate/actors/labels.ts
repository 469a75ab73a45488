/**
 * The labels of the objects that a node's contexts and events share (`xstate/runtime/sharing.ts`).
 * A call updates only the copies that it gets, so a change in place must concern no other holder.
 */
import { getFields, isObject, type Fields } from '../../../base/text/fields.ts';
import type { Json } from '../../../base/json.ts';
import { isOwnKey } from '../../../conventions/packed.ts';
import type { Input } from '../../../kernel/parts/stepper.ts';
import { LINKS_FIELD, readLinks, type Link } from '../../program/machine.ts';

export class Labels {
  /** The lowest label that is free. */
  next = 0;
  /** The parcels and snapshots that no function has got yet. */
  private readonly inTransit = new Set<Json>();

  /** Reserves the labels that an earlier step has stored. */
  load(holder: Json): void {
    for (const [, label] of readLinks(getFields(holder)))
      this.next = Math.max(this.next, label + 1);
  }

  send(holder: Json): void {
    if (isObject(holder) && LINKS_FIELD in holder) this.inTransit.add(holder);
  }

  deliver(event: Input): void {
    if (this.inTransit.size > 0) for (const one of listHolders(event)) this.inTransit.delete(one);
  }

  /** @param except the holders that the call has got or made */
  isHeld(labels: readonly number[], holders: readonly Json[], except: readonly Json[]): boolean {
    return [...holders, ...this.inTransit].some(
      (one) =>
        !except.includes(one) && readLinks(getFields(one)).some(([, own]) => labels.includes(own)),
    );
  }

  /** Labels every object of a context, because another actor may take any of them. */
  expose(context: Fields): Fields {
    const own = Object.entries(context).filter(([key]) => isOwnKey(key));
    const size = countObjects(own.map(([, value]) => value));
    const known = new Map(readLinks(context));
    if (size === 1 || known.size >= size) return context;
    const links = Array.from({ length: size }, (_, at): Link => [at, known.get(at) ?? this.next++]);
    return { ...context, [LINKS_FIELD]: links };
  }
}

/** Lists the parts of an event that may have links. */
export function listHolders({ $event, input, output, error, snapshot }: Input): Json[] {
  const context = getFields(snapshot ?? null)['context'];
  return [$event, input, output, error, context].filter((one) => one !== undefined);
}

/**
 * Returns a function that gives each of these holders its final links. A label with one holder is
 * dropped, and the others are numbered in order, so that equal nodes have equal states.
 */
export function renumber(holders: readonly Json[]): (holder: Fields) => Fields {
  const all = holders.flatMap((one) => readLinks(getFields(one)).map(([, label]) => label));
  const seen = new Set<number>();
  const shared = new Set(all.filter((label) => seen.has(label) || !seen.add(label)));
  const kept = [...seen].filter((label) => shared.has(label));
  const numbers = new Map(kept.map((label, index) => [label, index]));
  return (holder) => {
    if (!(LINKS_FIELD in holder)) return holder;
    const before = readLinks(holder);
    const links = before.flatMap(([at, label]): Link[] => {
      const number = numbers.get(label);
      return number === undefined ? [] : [[at, number]];
    });
    if (links.length === 0) return withoutLinks(holder);
    return String(links) === String(before) ? holder : { ...holder, [LINKS_FIELD]: links };
  };
}

export function withoutLinks(holder: Fields): Fields {
  if (!(LINKS_FIELD in holder)) return holder;
  const { [LINKS_FIELD]: _, ...rest } = holder;
  return rest;
}

/** Packing gives each object at least one object or list, so this is an upper bound. */
function countObjects(packed: Json): number {
  if (typeof packed !== 'object' || packed === null) return 0;
  return Object.values(packed).reduce<number>((sum, one) => sum + countObjects(one), 1);
}
