/** Turns a pasted link into a course step, or into code from which to make steps. */
import { err, ok, type Result } from '../../../../sim-core/base/result.ts';
import { quoted } from '../../../../sim-core/base/text/quoted.ts';
import { resolveLink } from '../../../model/run/resolve-link.ts';
import { isLiveId } from '../../../../sim-core/lesson/live.ts';
import { isModelId } from '../../../../sim-core/spec/model-id.ts';
import { readSketchLink } from '../../../../sim-core/sketches/notation/link.ts';
import { repairLink, trimPunctuation } from '../../../../sim-core/spec/repair-link.ts';
import type { ParsedLink } from '../../../../sim-core/spec/link.ts';
import { unpackCode } from '../../../../sim-core/spec/protocol-code.ts';
import { getCodeFormat, PROTOCOL_ID } from '../../../../sim-core/spec/protocol-link.ts';
import { parseLink } from '../../../../sim-core/spec/schema.ts';
import { pickEnd } from '../../../../sim-core/spec/spec.ts';
import { packStamp } from '../../../../sim-core/spec/stamp.ts';
import { asksQuestion, type RunFields, type Step } from '../../../../sim-core/teaching/pack.ts';
import { getStepTarget, RUN_CARDS } from '../../../session/courses/targets.ts';
import { parseExploreHash, parsePageRoute, type PageRoute } from '../../../session/routes.ts';
import { isSameData } from '../../../ui/page/merge.ts';
import type { OfferedCode } from './code-rows.ts';
import { readLinkedSketch, type SketchContent } from './sketch-rows.ts';

export type Pasted = (
  | { readonly step: Step }
  | { readonly code: OfferedCode }
  | { readonly sketch: SketchContent }
) & {
  /** Says what the link holds and the step does not. */
  readonly notice?: string;
};

const NO_CODE = 'This link has no code. Copy the link of a run, or add a draft or a file below.';
const NO_STEP = 'This link leads to no run, sketch, assignment or challenge.';
const NO_EMBED = 'The step opens as a whole page, without the link’s embedding and theme.';

export function readPastedLink(text: string): Result<Pasted> {
  // Repairs for a run's link would change a sketch's text, in which every character counts.
  const [isSketch, query = ''] = /#\/sketch\/?(?:\?(.*)|$)/.exec(text.trim()) ?? [];
  if (isSketch) {
    const sketch = readLinkedSketch(readSketchLink(query));
    return sketch.ok ? ok({ sketch: sketch.value }) : sketch;
  }
  const hash = trimPunctuation(repairLink(text)).replace(/^[^#]*#/, '#');
  const page = parsePageRoute(hash);
  if (page) return readPageLink(page);
  const parsed = parseLink(text);
  if (!parsed.ok) return parsed;
  const { spec, view } = parsed.value;
  const isExplored = parseExploreHash(hash) !== null;
  const notice = view.embed || view.theme ? { notice: NO_EMBED } : {};
  if (spec.scenario === PROTOCOL_ID) {
    const source = spec.code === undefined ? err(NO_CODE) : unpackCode(spec.code);
    if (!source.ok) return source;
    const run = toRunFields(parsed.value, isExplored);
    const codeFormat = getCodeFormat(spec.code ?? '');
    return ok({ code: { source: source.value, codeFormat, run }, ...notice });
  }
  const resolved = resolveLink(parsed.value, RUN_CARDS);
  if (!resolved.ok) return resolved;
  const lesson = spec.scenario;
  // Answers are about one run, so a lesson's step names its variant and seed.
  const link =
    isModelId(lesson) || isLiveId(lesson) ? { ...resolved.value.link, spec } : resolved.value.link;
  const step = { lesson, ...toRunFields(link, isExplored) };
  const { view: stepView, ...plain } = step;
  const isUsual = isSameData(stepView, { ask: true }) && asksQuestion(plain);
  return ok({ step: isUsual ? plain : step, ...notice });
}

function readPageLink({ place, query }: PageRoute): Result<Pasted> {
  const fields = new URLSearchParams(query);
  const code = fields.get('code');
  if (place === 'playground') return err(NO_CODE);
  if (place === 'assignments' && code !== null) {
    const source = unpackCode(code);
    return source.ok ? ok({ code: { source: source.value, isAssignmentOnly: true } }) : source;
  }
  const id = place === 'assignments' ? fields.get('open') : fields.get('play');
  if (id === null) return err(NO_STEP);
  const step = place === 'assignments' ? { assignment: id } : { challenge: id };
  if (getStepTarget(step, '')?.href) return ok({ step });
  return err(
    `Lightcone has no ${'assignment' in step ? 'assignment' : 'challenge'} ${quoted(id)}.`,
  );
}

function toRunFields(link: ParsedLink, isExplored: boolean): RunFields {
  const { variant, seed, parameters, interventions } = link.spec;
  const { embed: _, theme: __, ...view } = link.view;
  const engine = packStamp(link);
  return {
    ...(variant !== undefined && { variant }),
    ...(seed !== undefined && { seed }),
    ...(Object.keys(parameters).length > 0 && { parameters }),
    ...(interventions.length > 0 && { interventions }),
    ...pickEnd(link.spec),
    ...(Object.keys(view).length > 0 && { view }),
    ...(isExplored && { explore: link.explore ?? {} }),
    ...(link.fingerprint !== undefined && { fingerprint: link.fingerprint }),
    ...(engine !== undefined && { engine }),
  };
}
