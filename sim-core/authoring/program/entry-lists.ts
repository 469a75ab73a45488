/** `FormData`, `Headers` and `URLSearchParams` as data, for a machine's context. */

type Entry = [name: string, value: string];

class EntryList {
  protected list: Entry[] = [];

  constructor(init?: object) {
    const given = Object(init);
    const entries = Symbol.iterator in given ? given : Object.entries(given);
    for (const [name, value] of entries) this.append(name, value);
  }

  protected toName(name: unknown): string {
    return String(name);
  }

  append(name: unknown, value: unknown): void {
    this.list.push([this.toName(name), String(value)]);
  }

  delete(name: unknown): void {
    this.list = this.list.filter(([one]) => one !== this.toName(name));
  }

  set(name: unknown, value: unknown): void {
    const index = this.list.findIndex(([one]) => one === this.toName(name));
    this.delete(name);
    this.list.splice(index < 0 ? Infinity : index, 0, [this.toName(name), String(value)]);
  }

  getAll(name: unknown): string[] {
    return this.list.filter(([one]) => one === this.toName(name)).map(([, value]) => value);
  }

  get(name: unknown): string | null {
    return this.getAll(name)[0] ?? null;
  }

  has(name: unknown): boolean {
    return this.get(name) !== null;
  }

  entries(): IterableIterator<Entry> {
    return this.list.map((entry): Entry => [...entry]).values();
  }

  keys(): IterableIterator<string> {
    return [...this].map(([name]) => name).values();
  }

  values(): IterableIterator<string> {
    return [...this].map(([, value]) => value).values();
  }

  forEach(visit: (value: string, name: string) => void): void {
    for (const [name, value] of this) visit(value, name);
  }

  [Symbol.iterator](): IterableIterator<Entry> {
    return this.entries();
  }
}

class DataHeaders extends EntryList {
  protected override toName(name: unknown): string {
    return String(name).toLowerCase();
  }

  override append(name: unknown, value: unknown): void {
    this.set(name, [...this.getAll(name), String(value)].join(', '));
  }

  override set(name: unknown, value: unknown): void {
    super.set(name, String(value).trim());
    this.list.sort(([a], [b]) => (a < b ? -1 : 1));
  }
}

class DataSearchParams extends EntryList {
  constructor(init?: object | string) {
    super(typeof init === 'string' ? parseQuery(init) : init);
  }

  get size(): number {
    return this.list.length;
  }

  override toString(): string {
    return this.list.map((entry) => entry.map(encode).join('=')).join('&');
  }
}

function parseQuery(query: string): string[][] {
  const pairs = query.replace(/^\?/, '').replaceAll('+', ' ').split('&').filter(Boolean);
  return pairs.map((pair) =>
    `${pair}${pair.includes('=') ? '' : '='}`.split(/=(.*)/s, 2).map(decodeURIComponent),
  );
}

function encode(text: string): string {
  return encodeURIComponent(text).replace(/%20|[!'()~]/g, (one) =>
    one === '%20' ? '+' : `%${one.charCodeAt(0).toString(16).toUpperCase()}`,
  );
}

export const ENTRY_LISTS = {
  FormData: EntryList,
  Headers: DataHeaders,
  URLSearchParams: DataSearchParams,
};
