/** Comparison with a pasted link. */
import { CARDS } from '../../../scenarios/cards.ts';
import { canonical } from '../../../sim-core/base/json.ts';
import { ok, err, type Result } from '../../../sim-core/base/result.ts';
import { parseLink } from '../../../sim-core/spec/schema.ts';
import { resolveLink } from '../../model/run/resolve-link.ts';
import { pickEnd, type RunSpec } from '../../../sim-core/spec/spec.ts';
import { diffSpecs, type ComparedSpec } from '../../session/compared-spec.ts';
import { current } from '../../session/current.ts';
import { hasSpec } from '../../model/run/open-run.ts';

/** Both runs must have the same nodes, so they need the same lesson and parameters. */
export function parseComparedLink(text: string, spec: RunSpec): Result<ComparedSpec> {
  const parsed = parseLink(text);
  if (!parsed.ok) return parsed;
  const { code } = parsed.value.spec;
  if (code !== undefined && code !== spec.code) {
    return err('That link has other code. Only runs of the same protocol can be compared.');
  }
  // A user's protocol has no card, and a model's is loaded on demand.
  const { run } = current.getState();
  const lessons = run && hasSpec(run) ? [run.lesson, ...CARDS] : CARDS;
  const resolved = resolveLink(parsed.value, lessons);
  if (!resolved.ok) return resolved;
  const { link, lesson } = resolved.value;
  if (link.spec.scenario !== spec.scenario) {
    return err(`That link opens “${lesson.title}”. Only runs of the same lesson can be compared.`);
  }
  if (canonical(link.spec.parameters) !== canonical(spec.parameters)) {
    return err('That run has different parameters. Set the same parameters here, then compare.');
  }
  if (canonical(pickEnd(link.spec)) !== canonical(pickEnd(spec))) {
    return err('That run ends differently. Only runs with the same end can be compared.');
  }
  return ok(diffSpecs(spec, link.spec));
}
