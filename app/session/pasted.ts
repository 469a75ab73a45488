/** Comparison with a pasted link. */
import { CARDS } from '../../scenarios/cards.ts';
import { canonical } from '../../sim-core/base/json.ts';
import { ok, wrong, type Result } from '../../sim-core/base/result.ts';
import { parseLink } from '../../sim-core/run/link.ts';
import { resolveLink } from '../../sim-core/run/resolve.ts';
import type { RunSpec } from '../../sim-core/run/spec.ts';
import { besideOf, type Beside } from './beside.ts';

/** Both runs must have the same nodes, so they need the same lesson and parameters. */
export function besideInLink(text: string, spec: RunSpec): Result<Beside> {
  const parsed = parseLink(text);
  const resolved = parsed.ok ? resolveLink(parsed.value, CARDS) : parsed;
  if (!resolved.ok) return resolved;
  const { link, lesson } = resolved.value;
  if (link.spec.scenario !== spec.scenario) {
    return wrong(
      `That link opens “${lesson.title}”. Only runs of the same lesson can be compared.`,
    );
  }
  if (canonical(link.spec.parameters) !== canonical(spec.parameters)) {
    return wrong('That run has different parameters. Set the same parameters here, then compare.');
  }
  return ok(besideOf(spec, link.spec));
}
