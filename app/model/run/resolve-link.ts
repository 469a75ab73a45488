/** Resolves a link against its lesson, and upgrades the view of a released link. */
import { ok, type Result } from '../../../sim-core/base/result.ts';
import type { LessonCard } from '../../../sim-core/lesson/lesson.ts';
import type { Link, ParsedLink } from '../../../sim-core/spec/link.ts';
import { findLesson, resolveSpec } from '../../../sim-core/lesson/resolve.ts';

/** A link that has been validated against its lesson. */
export interface ResolvedLink {
  readonly link: Link;
  readonly lesson: LessonCard;
}

export function resolveLink(
  link: ParsedLink,
  lessons: readonly LessonCard[],
): Result<ResolvedLink> {
  const lesson = findLesson(link.spec.scenario, lessons);
  if (!lesson.ok) return lesson;
  const spec = resolveSpec(link.spec, lesson.value);
  if (!spec.ok) return spec;
  return ok({ link: { ...link, spec: spec.value, view: upgradeView(link) }, lesson: lesson.value });
}

/** The ring was once the table `store`, and is now part of the topology. */
function upgradeView({ spec, view }: ParsedLink): ParsedLink['view'] {
  const { tab, ...others } = view;
  const namesRing = tab === 'store' && /^(?:ring\/|models\/ring-)/.test(spec.scenario);
  return namesRing ? { ...others, show: 'topology' } : view;
}
