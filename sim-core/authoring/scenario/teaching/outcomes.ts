/** Decides which of a question's outcomes a finished run has. */
import { assert } from '../../../base/assert.ts';
import { compareNames } from '../../../base/names.ts';
import { err, ok, type Result } from '../../../base/result.ts';
import { isClaimError } from '../../../lesson/bug.ts';
import type { RunHistory } from '../../../lesson/run-history.ts';
import type { SystemView, TraceEvent } from '../../../trace/event.ts';
import type { Declaration } from '../../program/declaration.ts';
import { isCatchAll } from '../../program/lesson.ts';
import type { OutcomeDeclaration, QuestionDeclaration } from '../../program/lesson.ts';
import type { Build, Evaluation, HistoryData } from '../../program/program.ts';
import { askClaim, type UserClaim } from '../claims/ask-claim.ts';
import { HistoryRecorder } from '../claims/history.ts';
import { toClaimId } from './names.ts';

export interface Match {
  /** The index of the outcome. */
  readonly outcome: number;
  /** The event that shows it. */
  readonly decides: TraceEvent | null;
}

type Found = Pick<Match, 'decides'> | null;

export function getQuestion({ declaration: { question } }: Build): QuestionDeclaration {
  assert(question !== undefined, 'the build has a question');
  return question;
}

/** Returns the outcomes in their written order, or the error of a condition. */
export function matchOutcomes(build: Build, run: RunHistory): Result<Match[]> {
  const matches: Match[] = [];
  let recorder: HistoryRecorder | undefined;
  for (const [index, outcome] of (build.declaration.question?.outcomes ?? []).entries()) {
    if (isCatchAll(outcome) && matches.length > 0) continue;
    const found = findEvents(build.declaration, outcome, run);
    if (!found) continue;
    if (!outcome.hasCondition) {
      matches.push({ outcome: index, ...found });
      continue;
    }
    assert(run.system !== undefined, 'the run has kept its final state');
    const history = outcome.usesHistory ? (recorder ??= readHistory(run)) : null;
    const evaluation = evaluate(toCondition(build, index), run.system, history?.data ?? null);
    if (evaluation.type === 'error') return err(evaluation);
    if (evaluation.type !== 'value' || !evaluation.value) continue;
    const [node = '', position = 0] = evaluation.pair?.[0] ?? [];
    const mark = run.events[history?.markEvents.get(node)?.[position] ?? -1];
    matches.push({ outcome: index, decides: found.decides ?? mark ?? run.events.at(-1) ?? null });
  }
  return ok(matches);
}

/** By build, the results of conditions that read only the nodes. Many runs end alike. */
const KNOWN = new WeakMap<Build, Map<string, Evaluation>>();

/** The cache of a build is emptied at this size. */
const MAX_KNOWN = 1000;

function evaluate(condition: UserClaim, system: SystemView, history: HistoryData | null) {
  if (history) return askClaim(condition, { system, history }).evaluation;
  const known = KNOWN.get(condition.build) ?? new Map<string, Evaluation>();
  KNOWN.set(condition.build, known);
  const nodes = condition.allNodes.map((_, index) => system.getNode(index));
  const key = condition.id + JSON.stringify(nodes);
  const cached = known.get(key);
  if (cached) return cached;
  const { evaluation, readsMessages, readsTime } = askClaim(condition, { system, history });
  if (known.size >= MAX_KNOWN) known.clear();
  if (!readsMessages && !readsTime && evaluation.type === 'value') known.set(key, evaluation);
  return evaluation;
}

/** Returns the condition of an outcome, which the build evaluates like a claim. */
export function toCondition(build: Build, outcome: number): UserClaim {
  const { claims, constraints = [], roles } = build.declaration;
  const { line, outcomes } = getQuestion(build);
  const { text: title = '', usesHistory = false } = outcomes[outcome] ?? {};
  return {
    id: `_outcome-${outcome}`,
    title,
    line,
    kind: 'atEnd',
    nodes: [],
    isTimed: false,
    usesHistory,
    build,
    index: claims.length + constraints.length + outcome,
    allNodes: roles.flatMap(({ nodes }) => nodes).sort(compareNames),
  };
}

/** True for an outcome that is only a condition. */
export function isPlain({ hasCondition, event, violates }: OutcomeDeclaration): boolean {
  return hasCondition && event === undefined && violates === undefined;
}

/** Lists the ids of the claims that a run with this outcome violates. */
export function listViolated(
  declaration: Declaration,
  { event, violates }: OutcomeDeclaration,
): string[] {
  const names = [event && 'violated' in event ? event.violated : [], violates ?? []].flat();
  return names.map((name) => toClaimId(declaration, name));
}

/** Returns null unless the run has the outcome's event and its violations. */
function findEvents(declaration: Declaration, outcome: OutcomeDeclaration, run: RunHistory): Found {
  const { event, unless } = outcome;
  const verdicts = listViolated(declaration, outcome).map((claim) =>
    run.verdicts.find((one) => one.claim === claim),
  );
  if (verdicts.some((one) => one?.outcome !== 'violated' || isClaimError(one))) return null;
  const pattern = event && !('violated' in event) ? event : null;
  const violation = run.events[verdicts[0]?.witness.at(-1) ?? -1] ?? null;
  const decides = pattern ? run.first(pattern) : violation;
  if (pattern && !decides) return null;
  const blocker = unless ? run.first(unless) : null;
  return blocker && blocker.index < (decides?.index ?? Infinity) ? null : { decides };
}

function readHistory({ events }: RunHistory): HistoryRecorder {
  const recorder = new HistoryRecorder('times');
  for (const event of events) recorder.see(event);
  return recorder;
}
