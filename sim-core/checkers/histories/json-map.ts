/** A map with JSON keys. Arrays and objects are compared by content. */
import { canonical, type Json } from '../../base/json.ts';

export class JsonMap<T> {
  private readonly plain = new Map<Json, T>();
  private readonly composed = new Map<string, T>();

  get(value: Json): T | undefined {
    return isPrimitive(value) ? this.plain.get(value) : this.composed.get(canonical(value));
  }

  set(value: Json, one: T): void {
    if (isPrimitive(value)) this.plain.set(value, one);
    else this.composed.set(canonical(value), one);
  }

  *entries(): Generator<[Json, T]> {
    yield* this.plain;
    for (const [text, one] of this.composed) yield [JSON.parse(text) as Json, one];
  }

  *values(): Generator<T> {
    yield* this.plain.values();
    yield* this.composed.values();
  }
}

function isPrimitive(value: Json): boolean {
  return typeof value !== 'object' || value === null;
}
