/** Marking of answers other than code and sketches. A lesson is loaded once for the class. */
import { loadProtocolSource } from '../../quickjs/load-source.ts';
import { addToday } from '../../quickjs/load-today.ts';
import { getItem } from '../../sim-core/base/checked.ts';
import { err, ok, type Result } from '../../sim-core/base/result.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import { PROTOCOL_ID } from '../../sim-core/spec/protocol-link.ts';
import type { ChallengeAnswer, ProtocolAnswer } from '../../sim-core/teaching/answer.ts';
import { getConfidence, type StudentAnswer } from '../../sim-core/teaching/answer.ts';
import { packStepCode } from '../../sim-core/teaching/code-step.ts';
import { createLessonMarker, markAttempt, markCustom } from '../../sim-core/teaching/mark.ts';
import type { MarkedAnswer } from '../../sim-core/teaching/mark.ts';
import { fullName, isNamed, type Pack, type ProtocolStep } from '../../sim-core/teaching/pack.ts';
import { getQuestionId } from '../downloads/owners/answer-keys.ts';
import type { Mark } from './graded-class.ts';
import type { FrontEnd, GradingLibrary } from './request.ts';

type Marker<Answer> = (answer: Answer) => Promise<Result<MarkedAnswer>>;

export function createMarker(
  pack: Pack | null,
  { library, advice }: FrontEnd,
): (answer: StudentAnswer) => Promise<Mark> {
  const markLesson = createLessonMarker();
  const findScenario = memoize((id: string) => loadScenario(id, library));
  const getProtocolMarker = memoize(createProtocolMarker);
  const steps = new Map(pack?.steps.filter(isNamed).map((one) => [fullName(pack, one), one]));
  const mark: Marker<StudentAnswer> = async (given) => {
    if ('lesson' in given) {
      const scenario = await findScenario(given.lesson);
      return scenario
        ? markLesson(scenario, given)
        : err('The lesson does not exist in this version of Lightcone.');
    }
    if ('challenge' in given) return markChallenge(given, library);
    const step = steps.get(getQuestionId(given));
    if (step && 'protocol' in step && 'protocol' in given) return getProtocolMarker(step)(given);
    if (step && 'question' in step && 'question' in given) {
      return ok(markCustom(step, pack?.solutions?.[step.question], given));
    }
    return err(pack ? OTHER_KIND : `The question belongs to a course pack. ${advice.forPack}`);
  };
  return async (given) => {
    const marked = await mark(given);
    if (!marked.ok) return { ...NOT_MARKED, reason: marked.error };
    const isSure = 'sure' in given && getConfidence(given) === 'sure';
    return { ...marked.value, ...(isSure && { isSure }) };
  };
}

const OTHER_KIND = 'The answer is for another kind of question than this copy of the course has.';

const NOT_MARKED: Mark = { mark: 'unread', ask: '', said: '', right: '', key: '', link: null };

async function loadScenario(id: string, library: GradingLibrary): Promise<Scenario | undefined> {
  if (!library.lessons.some((lesson) => lesson.id === id)) return undefined;
  return (await library.load(id)).find(({ lesson }) => lesson.id === id);
}

async function markChallenge(
  given: ChallengeAnswer,
  library: GradingLibrary,
): Promise<Result<MarkedAnswer>> {
  const { hints: _, ...attempt } = given;
  const card = library.challenges.find(({ id }) => id === given.challenge);
  if (!card) return err('The challenge does not exist in this version of Lightcone.');
  const graded = await library.grade(attempt);
  return graded.ok ? ok(markAttempt(card, given, graded.value)) : graded;
}

/**
 * The students' copy runs in QuickJS, with the limits of a link. Earlier answers may have used
 * those up, so an answer that cannot be marked gets one more try in a new sandbox.
 */
function createProtocolMarker(step: ProtocolStep): Marker<ProtocolAnswer> {
  const open = () => openProtocolMarker(step);
  let current: Awaited<ReturnType<typeof open>> | undefined;
  const failures = new Map<string, Result<MarkedAnswer>>();
  return async (answer) => {
    const key = JSON.stringify({ ...answer, sure: null, isSureChosen: null, often: null });
    const first = failures.get(key) ?? current?.(answer);
    if (first && (first.ok || failures.has(key))) return first;
    const fresh = await open();
    const marked = fresh(answer);
    if (marked.ok) {
      current = fresh;
      return marked;
    }
    const failure = err(marked.error.replace(PROTOCOL_ID, 'The lesson'));
    failures.set(key, failure);
    return failure;
  };
}

/**
 * An answer does not record its release. On a step with an old mark, it is therefore right if it
 * fits the question as the page asks it now, as the release asked it, or as today's rules ask it.
 */
async function openProtocolMarker(
  step: ProtocolStep,
): Promise<(answer: ProtocolAnswer) => Result<MarkedAnswer>> {
  const loaded = await loadProtocolSource(step.source, packStepCode(step), false);
  if (!loaded.ok) return () => err(`The lesson has an error. ${loaded.error}`);
  const shown = await addToday(loaded.value, false);
  const scenarios = new Set([shown, loaded.value, ...(shown.today?.ok ? [shown.today.value] : [])]);
  const markers = [...scenarios].map((scenario) => createLessonMarker().bind(null, scenario));
  return (given) => {
    const answer = { ...given, parameters: { ...step.parameters, ...given.parameters } };
    const marks = markers.map((mark) => mark(answer, step.ids));
    const right = marks.find((one) => one.ok && one.value.mark === 'right');
    return right ?? marks.find((one) => one.ok) ?? getItem(marks, 0);
  };
}

function memoize<Key, Value>(compute: (key: Key) => Value): (key: Key) => Value {
  const values = new Map<Key, Value>();
  return (key) => {
    const value = values.get(key) ?? compute(key);
    values.set(key, value);
    return value;
  };
}
