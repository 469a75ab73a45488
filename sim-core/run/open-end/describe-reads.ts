/** What a violated claim has read, as a text. While that text is new, the claim may recover. */
import { canonical } from '../../base/json.ts';
import type { Monitor } from '../../checkers/claims/claim.ts';
import { viewNode } from '../../kernel/world/view-world.ts';
import type { World } from '../../kernel/world/world.ts';

/** Call this after the monitor's `verdict`. */
export function describeReads({ byName }: World, monitor: Monitor): string {
  const values = (monitor.listReads?.() ?? []).map(({ node, field }) => {
    const state = byName.get(node);
    const view = state && viewNode(state);
    return [node, field, (field === '' ? view?.value : view?.fields[field]) ?? null];
  });
  const history = monitor.findHistoryChange?.();
  return canonical([values, history?.hasFarLimit ? history.event : null]);
}
