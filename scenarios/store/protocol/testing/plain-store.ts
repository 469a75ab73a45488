/**
 * Reference model of the store: a map, plus the history of every entry. It was written from the
 * manual, independently of the rules, and the protocol is compared with it.
 */
import type { Reply, StoreRequest } from '../nodes/messages.ts';

export interface PlainStore {
  call(request: StoreRequest): Pick<Reply, 'error' | 'content'>;
  /** The successive values of each entry, such as "car: roadster, sedan, nothing". */
  readonly held: ReadonlyMap<string, readonly (string | null)[]>;
}

export function plainStore(contents: Readonly<Record<string, string>>): PlainStore {
  const now = new Map(Object.entries(contents));
  const held = new Map<string, (string | null)[]>();

  function become(alias: string, content: string | null): void {
    held.set(alias, [...(held.get(alias) ?? []), content]);
    if (content === null) now.delete(alias);
    else now.set(alias, content);
  }

  function call(request: StoreRequest): Pick<Reply, 'error' | 'content'> {
    const { alias } = request;
    const there = now.get(alias) ?? null;
    const ok = { error: null, content: null };
    if (request.type === 'update') return (become(alias, request.content), ok);
    if (request.type === 'put') {
      if (there !== null) return { error: 'alias_already_exists', content: null };
      return (become(alias, request.content), ok);
    }
    if (there === null) return { error: 'alias_not_found', content: null };
    if (request.type === 'get') return { error: null, content: there };
    if (request.type === 'get_update') become(alias, request.content);
    if (request.type === 'compare_and_swap') {
      if (there !== request.comparand) return { error: 'unmatched_content', content: there };
      become(alias, request.content);
    }
    if (request.type === 'remove_if' && there !== request.comparand) {
      return { error: 'unmatched_content', content: null };
    }
    const removes = ['remove', 'remove_if', 'get_remove'].includes(request.type);
    if (removes) become(alias, null);
    const returns = !['remove', 'remove_if'].includes(request.type);
    return { error: null, content: returns ? there : null };
  }

  return { call, held };
}
