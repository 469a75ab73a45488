/**
 * Diagnosis of a search that does not finish: finds the field or claim memory with the most values.
 */
import { EXACT_FIELD } from '../../conventions/exact.ts';
import { getFields, getOwn } from '../../base/text/fields.ts';
import { hashText } from '../../base/hash.ts';
import { canonical } from '../../base/json.ts';
import { readState } from '../../kernel/parts/stepper.ts';
import type { MinimalModel } from '../../lesson/scenario.ts';
import { IN_FLIGHT, type SearchReport } from '../../reports/search.ts';
import { withoutCallIds } from '../../run/lasso/counters.ts';
import type { StateSet } from '../states/rows.ts';
import type { StateSpace } from '../states/space.ts';

interface SearchedStates {
  readonly config: MinimalModel;
  readonly space: StateSpace;
  readonly rows: StateSet;
}

/** With this many messages per node in flight, they probably pile up without end. */
const PILE_PER_NODE = 5;

export function findMostVarying(search: SearchedStates): SearchReport['varying'] {
  const { stage, memories, messages, surroundings } = search.space;
  const inFlight = search.rows.maxLength - messages;
  if (search.config.derived && inFlight >= PILE_PER_NODE * surroundings)
    return { field: IN_FLIGHT, values: inFlight };
  const toText = search.config.derived?.exactCallers.size === 0 ? withoutCallIds : String;
  const seen = new Map<string, Set<number>>();
  // Node states share most of their parts' states and fields.
  const done = new Set<unknown>();
  const hashes = new Map<unknown, number>();
  for (const value of stage.nodeValues) {
    for (const { fields: part } of stage.nodes.get(value).saved.parts) {
      if (!part.snapshot || done.has(part.snapshot)) continue;
      done.add(part.snapshot);
      const { [EXACT_FIELD]: exact = null, ...context } = readState(part.snapshot).context;
      for (const [name, packed] of Object.entries(context)) {
        const fieldValue = getOwn(getFields(exact), name) ?? packed;
        const field = `${part.spec.name}.${name}`;
        const hash = hashes.get(fieldValue) ?? hashText(toText(canonical(fieldValue)));
        hashes.set(fieldValue, hash);
        seen.set(field, (seen.get(field) ?? new Set()).add(hash));
      }
    }
  }
  const candidates = [
    ...[...seen].map(([field, { size }]) => ({ field, values: size })),
    ...memories.counts.map((one) => ({
      field: `the memory of ${one.claim}`,
      values: one.memories,
    })),
  ];
  return candidates.reduce<SearchReport['varying']>(
    (most, one) => (one.values > (most?.values ?? 1) ? one : most),
    null,
  );
}
