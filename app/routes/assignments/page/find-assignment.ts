/** Decides which assignment a link opens, and which draft belongs to it. */
import { ASSIGNMENTS } from '../../../../scenarios/assignments/all.ts?data';
import { Hash64 } from '../../../../sim-core/base/hash.ts';
import { err, ok, type Result } from '../../../../sim-core/base/result.ts';
import { unpackCode } from '../../../../sim-core/spec/protocol-code.ts';
import { upgradeCode } from '../../../../sim-core/spec/protocol-link.ts';
import { writeAssignmentLink } from '../../../../sim-core/teaching/code-step.ts';
import { fullName, type Pack } from '../../../../sim-core/teaching/pack.ts';
import { getDraftBase } from '../drafts.ts';
import { getStarter } from '../starters.ts';

export interface LinkedAssignment {
  /** The name of the student's draft. */
  readonly name: string;
  readonly starter: string;
  /** The packed starter. Null for a built-in assignment, whose id is `name`. */
  readonly code: string | null;
  /** Set if the link names a step of a stored course, but has other code: that step's link. */
  readonly courseLink: string | null;
  /** The title of the course's step, if the link has that step's code. */
  readonly stepTitle?: string;
}

/** @param packs the courses that this browser has stored */
export function findAssignment(query: string, packs: readonly Pack[]): Result<LinkedAssignment> {
  const fields = new URLSearchParams(query);
  const name = fields.get('open');
  const linked = fields.get('code');
  const code = linked && upgradeCode(linked);
  const step = findStep(name, packs);
  if (code === null) {
    if (name !== null && ASSIGNMENTS.some(({ id }) => id === name)) {
      return ok({ name, starter: getStarter(name), code, courseLink: null });
    }
    return step ? findAssignment(step.link.replace(/^.*\?/, ''), packs) : err(MISSING);
  }
  const source = unpackCode(code);
  if (!source.ok) return source;
  const starter = source.value;
  if (name !== null && !STEP_NAME.test(name)) return err(NOT_A_STEP);
  // Other code must not reach the draft of a course's step.
  const courseLink = step && step.source !== starter ? step.link : null;
  const isStep = name !== null && courseLink === null;
  if (!isStep) return ok({ name: nameByCode(starter), starter, code, courseLink });
  return ok({ name, starter, code, courseLink, ...(step && { stepTitle: step.title }) });
}

const MISSING = 'That assignment does not exist. Choose one of these.';
const NOT_A_STEP =
  'This link has code of its own, so its field “open” must name a step of a course. ' +
  'Ask your teacher for a new link.';

/** No built-in id and no name from `nameByCode` has a slash. */
const STEP_NAME = /^[^/\s]{1,200}\/[^/\s]{1,200}$/;

function findStep(name: string | null, packs: readonly Pack[]) {
  for (const pack of packs) {
    for (const step of pack.steps) {
      if (!('assignment' in step && 'source' in step) || fullName(pack, step) !== name) continue;
      return { ...step, link: writeAssignmentLink(pack, step) };
    }
  }
  return null;
}

/** A hash can be matched on purpose, so a name that another starter has taken is skipped. */
function nameByCode(starter: string): string {
  const hash = new Hash64();
  for (;;) {
    hash.text(starter);
    const name = `link-${hash.digest()}`;
    if ((getDraftBase(name).getState() ?? starter) === starter) return name;
  }
}
