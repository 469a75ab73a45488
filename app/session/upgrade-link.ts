/** Links with old code in Explore, which searches by today's rules and so shows their run too. */
import { ok, type Result } from '../../sim-core/base/result.ts';
import type { ParsedLink } from '../../sim-core/spec/link.ts';
import { hasOldRules, upgradeSpec } from '../../sim-core/spec/protocol-link.ts';

/** Returns its argument unless the link has the old rules. */
export function upgradeLink(parsed: Result<ParsedLink>): Result<ParsedLink> {
  if (!parsed.ok || !hasOldRules(parsed.value.spec.code)) return parsed;
  const { fingerprint: _, spec, ...link } = parsed.value;
  // The link's search had no growing budgets, and its result and stop point depend on that.
  const isSearch = link.explore?.['check.run'] === 'states';
  const kept = isSearch && { explore: { ...link.explore, 'check.budgets': 'fixed' } };
  return ok({ ...link, ...kept, spec: upgradeSpec(spec) });
}
