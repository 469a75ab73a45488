/** Topological sort by depth-first search, without recursion. */

/** In a cycle, each vertex precedes the next, and the last precedes the first. */
export type SortedGraph =
  | { readonly order: readonly number[] }
  | { readonly cycle: readonly number[] };

/** For each vertex, the vertices that must precede it. */
export type Predecessors = readonly (readonly number[])[];

const UNSEEN = 0;
const ON_PATH = 1;
const SORTED = 2;

/** @param early vertices that come as early as they can, in this order */
export function sortGraph(before: Predecessors, early: readonly number[] = []): SortedGraph {
  const order: number[] = [];
  const marks = new Uint8Array(before.length);
  for (const root of [...early, ...before.keys()]) {
    if (marks[root] !== UNSEEN) continue;
    marks[root] = ON_PATH;
    const path = [{ vertex: root, next: 0 }];
    for (let top = path.at(-1); top; top = path.at(-1)) {
      const earlier = before[top.vertex]?.[top.next++];
      if (earlier === undefined) {
        order.push(top.vertex);
        marks[top.vertex] = SORTED;
        path.pop();
      } else if (marks[earlier] === UNSEEN) {
        marks[earlier] = ON_PATH;
        path.push({ vertex: earlier, next: 0 });
      } else if (marks[earlier] === ON_PATH) {
        const vertices = path.map(({ vertex }) => vertex);
        return { cycle: [earlier, ...vertices.slice(vertices.indexOf(earlier) + 1).toReversed()] };
      }
    }
  }
  return { order };
}
