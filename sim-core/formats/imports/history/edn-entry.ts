/**
 * The fields of an EDN entry, collected without a map per entry. Building and keeping those maps
 * would take about a tenth of the time to check a long history.
 */
import type { Fields } from '../../../base/text/fields.ts';
import type { Json } from '../../../base/json.ts';
import { setField } from '../edn/atoms.ts';
import type { MapBuilder } from '../edn/read.ts';

export class EntryBuilder implements MapBuilder {
  /** The last entry's `Entry.fields`. Those with only a process and a function are shared. */
  kept: Fields = {};
  private basic = createBasicFields();
  /** The other fields, and the process, in the file's order. Null until there is another field. */
  private details: Record<string, Json> | null = null;
  private readonly shared: Map<Json, Fields>[] = [];

  add(key: Json, value: Json): void {
    const { basic } = this;
    if (key === 'type') basic.type = value;
    else if (key === 'f') basic.f = value;
    else if (key === 'value') basic.value = value;
    else if (key === 'key') basic.key = value;
    else if (key === 'error') basic.error = value;
    else {
      if (key === 'process') basic.process = value;
      if (key === 'time') basic.time = value;
      if (key === 'process' && !this.details) return;
      this.details ??= basic.process === null ? {} : { process: basic.process };
      setField(this.details, key, value);
    }
  }

  /** Returns the fields that `readEntry` interprets. */
  finish(): Json {
    const { basic, details } = this;
    if (details) details['f'] = basic.f;
    this.kept = details ?? this.share(basic.process, basic.f);
    this.basic = createBasicFields();
    this.details = null;
    return basic;
  }

  private share(process: Json, f: Json): Fields {
    if (typeof process !== 'number') return process === null ? { f } : { process, f };
    const byName = (this.shared[process] ??= new Map());
    let fields = byName.get(f);
    if (!fields) byName.set(f, (fields = { process, f }));
    return fields;
  }
}

type BasicFields = Record<'process' | 'type' | 'f' | 'key' | 'value' | 'error' | 'time', Json>;

function createBasicFields(): BasicFields {
  return { process: null, type: null, f: null, key: null, value: null, error: null, time: null };
}
