/**
 * Run comparison. The compared run is stored as its differences from the active run, so that a new
 * seed or edit applies to both.
 */
import type { ComparedRun } from '../../sim-core/run/schema.ts';
import type { RunSpec } from '../../sim-core/run/spec.ts';
import { player, START, type PlayerChange } from './player.ts';
import { askRun, type PendingAnswer } from './client.ts';
import { asInCourse } from './course.ts';
import { addNotices, failToRun, current, meetProblem } from './current.ts';
import { NO_HISTORY, type EditHistory } from './history.ts';
import type { ShownRun } from '../worker/messages.ts';
import { openRun, type OpenRun, hasRecipe } from '../run/open-run.ts';

/** The fields in which the compared run differs from the active run. */
export type Beside = Pick<ComparedRun, 'variant' | 'seed' | 'interventions'>;

export function specBeside(spec: RunSpec, beside: Beside): RunSpec {
  return { ...spec, ...beside };
}

/** Always includes the variant, so that the result is never empty. */
export function besideOf(spec: RunSpec, other: RunSpec): Beside {
  const { variant, seed, interventions } = other;
  const sameHands = JSON.stringify(interventions) === JSON.stringify(spec.interventions);
  return {
    variant,
    ...(seed === spec.seed ? {} : { seed }),
    ...(sameHands ? {} : { interventions }),
  };
}

/** If the new run is the compared run, the two runs swap. */
export function besideNext(spec: RunSpec, beside: Beside, left: RunSpec): Beside {
  const other = specBeside(spec, beside);
  const isSame = other.variant === spec.variant && other.seed === spec.seed;
  return isSame && beside.interventions === undefined ? besideOf(spec, left) : beside;
}

/** Resolves when the compared run has loaded or an error is shown. */
export async function compareWith(beside: Beside): Promise<void> {
  // The light cone is off by default, because a comparison highlights differences.
  player.setState({ ...ALONE, cone: false, show: 'timeline' });
  current.setState({ comparedSpec: beside });
  await bringOther();
}

export function stopComparing(): void {
  player.setState({ ...ALONE, cone: START.cone });
  current.setState({ comparedSpec: null });
  void bringOther();
}

/** Recomputes the compared run, if a comparison is active. */
export async function bringOther(): Promise<void> {
  asked?.stop();
  asked = null;
  const { run, comparedSpec, against } = current.getState();
  if (against) current.setState({ against: null });
  if (!run || !comparedSpec || !hasRecipe(run)) return;
  const question = askRun(specBeside(run.spec, comparedSpec));
  asked = question;
  try {
    const answer = await question.answer;
    asked = null;
    const skipped = answer.ok ? answer.value.skipped : [];
    current.setState(addNotices(skipped?.map((notice) => `In the compared run: ${notice}`)));
    if (answer.ok) current.setState({ against: openRun(asInCourse(answer.value)) });
    else
      current.setState({
        ...meetProblem({ sentence: answer.error, links: [] })(),
        comparedSpec: null,
      });
  } catch (error) {
    failToRun(error);
  }
}

/**
 * Makes the compared run the active one, which the user inspects, steps through and edits.
 * @param selected an event of the compared run
 */
export function turnToOther(selected: number | null): void {
  const { run, against, history } = current.getState();
  if (!run || !against || !hasRecipe(run)) return;
  histories.set(run, history);
  player.setState(turnedOver(against, selected));
  current.setState({
    run: against,
    against: run,
    comparedSpec: besideOf(against.spec, run.spec),
    history: histories.get(against) ?? NO_HISTORY,
    previousRun: null,
    before: null,
    replay: null,
  });
}

/** View state for a single run, and at the start of a comparison. */
const ALONE = { apart: false, viewThere: null, under: false } as const;

let asked: PendingAnswer<ShownRun> | null = null;

/** Edit history of each run while the other run is active. */
const histories = new WeakMap<OpenRun, EditHistory>();

function turnedOver({ verdicts }: OpenRun, selected: number | null): PlayerChange {
  return ({ at, apart, view, viewThere, under, claim }) => ({
    selected,
    causes: [],
    stepped: null,
    pauseAt: null,
    at: Math.floor(at),
    ...(apart ? { view: viewThere, viewThere: view } : {}),
    under: !under,
    claim: verdicts.some((verdict) => verdict.claim === claim) ? claim : null,
    order: 0,
  });
}
