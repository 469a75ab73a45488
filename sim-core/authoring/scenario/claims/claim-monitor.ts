/**
 * The monitor of a user's claim. It evaluates the condition again only if what it read changes. It
 * goes on after a violation, which must not hide a later error in the condition.
 */
import { formatKey, isOwnKey } from '../../../conventions/packed.ts';
import { getDetails } from '../../../base/result.ts';
import { formatTime } from '../../../base/time.ts';
import { holds, unknown } from '../../../checkers/claims/claim.ts';
import type {
  HistoryChange,
  Judgement,
  Monitor,
  BreachListener,
  RunEnd,
  Subjects,
} from '../../../checkers/claims/claim.ts';
import type { ClaimRead } from '../../../trace/columns.ts';
import type { NodeView, SystemView, TraceEvent } from '../../../trace/event.ts';
import type { HistoryData } from '../../program/program.ts';
import {
  askClaim,
  hasInitialState,
  HISTORY,
  isRelevantChange,
  isReported,
  selectFields,
} from './ask-claim.ts';
import type { Answer, Subject, UserClaim } from './ask-claim.ts';
import { listBookkeeping } from './bookkeeping.ts';
import { mayCountHistory } from './history-limit.ts';
import { explainResult, type NodeChange } from './explain-result.ts';
import { HistoryRecorder } from './history.ts';

export class ClaimMonitor implements Monitor {
  private readonly claim: UserClaim;
  private readonly history: HistoryRecorder | null;
  /** The states of each node so far, by the node's index. */
  private readonly changes: NodeChange[][];
  private system: SystemView | null = null;
  private last: { readonly answer: Answer; readonly history: HistoryData | null } | null = null;
  private judgement: Judgement | null = null;
  private explained: Answer | null = null;
  private evaluations = 0;

  constructor(
    claim: UserClaim,
    private readonly onBreach?: BreachListener,
  ) {
    this.claim = claim;
    this.history = claim.usesHistory ? new HistoryRecorder('times') : null;
    this.changes = claim.allNodes.map(() => []);
  }

  private get hasError(): boolean {
    return this.judgement?.code === 'claim-error';
  }

  see(event: TraceEvent): void {
    if (!this.hasError) this.history?.see(event);
  }

  seeSystem(event: number, system: SystemView): void {
    if (this.hasError) return;
    this.system = system;
    const { claim, last } = this;
    let isStale = last === null || last.answer.readsMessages || last.answer.readsTime;
    let hasStarted = true;
    for (let index = 0; index < this.changes.length; index++) {
      const view = system.getNode(index);
      const changes = this.changes[index] ?? [];
      const before = changes.at(-1)?.view;
      hasStarted &&= view.status !== 'not started';
      if (view === before) continue;
      changes.push({ event, view });
      isStale ||= last?.answer.reads.includes(index) ?? false;
      if (before && claim.kind === 'everyStep') this.seeChange(event, before, view);
    }
    if (!hasStarted || claim.kind === 'atEnd' || claim.kind === 'everyStep') return;
    const history = this.history?.data ?? null;
    isStale ||= last?.history !== history && (last?.answer.reads.includes(HISTORY) ?? false);
    if (isStale) this.evaluate(event, { system, history });
  }

  verdict({ events, cut, isOpen, isBusy, isOutcomeOnly }: RunEnd): Judgement {
    const { claim, system } = this;
    const name = `“${claim.title}”`;
    if (claim.kind === 'atEnd' && system !== null) {
      this.explained = null;
      const changes = isOutcomeOnly ? this.changes.map((all) => all.slice(-1)) : this.changes;
      this.evaluate(events - 1, { system, history: this.history?.data ?? null }, changes);
      const judgement = this.takeJudgement();
      if (judgement && cut) return unknown('The run stopped too early to decide.');
      if (!judgement) return holds(`${name} is true ${isOpen ? 'now' : 'when the run ends'}.`, 1);
      const { duration, isOpenEnded } = claim.build.declaration;
      if (!(isBusy ?? (!isOpenEnded && system.getTime() === duration))) return judgement;
      // A built-in lesson has no source lines, and its reader has written no `sim.duration`.
      const limit = claim.line > 0 ? 'which sim.duration sets' : 'its deadline';
      const busy = isBusy
        ? `The run was ended at ${formatTime(system.getTime() ?? 0)}, when it still had work to do.`
        : `The run was cut off after ${formatTime(duration)}, ${limit}.`;
      return {
        code: 'still-busy',
        ...judgement,
        sentence: `${judgement.sentence} ${busy}`,
      };
    }
    if (claim.kind === 'possible')
      return this.judgement ?? holds(`${name} does not happen in this run.`, 1);
    const where = claim.kind === 'forAllPairs' ? 'for all pairs of marks' : 'after every step';
    return this.judgement ?? holds(`${name} is true ${where}.`, this.countPremises());
  }

  listReads(): ClaimRead[] {
    const { id: claim, build } = this.claim;
    const evaluation = this.explained?.evaluation;
    const reads = evaluation?.type === 'value' ? (evaluation.reads ?? []) : [];
    const distinct = new Map(reads.map((read) => [read.join('.'), read]));
    // A claim that has its own sentence needs no records to explain it.
    const isExplained = evaluation?.type === 'value' && evaluation.sentence !== undefined;
    const omitted = new Map(Object.entries(isExplained ? listBookkeeping(build.declaration) : {}));
    return [...distinct.values()].flatMap(([node, field]) => {
      const part = build.declaration.roles.find(({ nodes }) => nodes.includes(node))?.name ?? '';
      if (omitted.get(part)?.includes(field)) return [];
      if (field === '$value') return { claim, node, part, field: '', name: 'value' };
      // The diagram has marks of its own for a crash and for a traitor.
      return isOwnKey(field) ? { claim, node, part, field, name: formatKey(field) } : [];
    });
  }

  findHistoryChange(): HistoryChange | null {
    const { build } = this.claim;
    const readsHistory = this.explained?.reads.includes(HISTORY);
    if (!this.history || !readsHistory || build.declaration.hasOldRules) return null;
    return { event: this.history.lastEvent, hasFarLimit: mayCountHistory(build) };
  }

  /** If nothing that the last evaluation reads has changed, every evaluation has read the same. */
  findUnchangedSubjects(): Subjects | null {
    const { claim, system, changes } = this;
    if (!system || claim.kind === 'everyStep' || claim.kind === 'forAllPairs') return null;
    const answer = askClaim(claim, { system, history: this.history?.data ?? null }, true);
    const { reads, readsMessages, readsTime, evaluation } = answer;
    const isAboutAll = readsMessages || readsTime || reads.length === 0 || reads.includes(HISTORY);
    const read = evaluation.type === 'value' ? (evaluation.reads ?? []) : [];
    const nodes = claim.allNodes.filter((_, index) => isAboutAll || reads.includes(index));
    const fields = new Map<string, readonly string[]>();
    const isUnchanged = nodes.every((node) => {
      const views = (changes[claim.allNodes.indexOf(node)] ?? []).map(({ view }) => view);
      const keys = read.filter(([owner]) => owner === node).map(([, key]) => key);
      const own = isAboutAll ? null : selectFields(claim, node, keys);
      if (own) fields.set(node, own.map(formatKey));
      const hasCrashed = views.some(({ status }) => status === 'down');
      return hasInitialState(claim, views, own) && !(keys.includes('$up') && hasCrashed);
    });
    return isUnchanged ? { nodes, fields: isAboutAll ? null : fields } : null;
  }

  /** Returns the judgement and forgets it, because a live run goes on after a verdict. */
  private takeJudgement(): Judgement | null {
    const { judgement } = this;
    this.judgement = null;
    return judgement;
  }

  private countPremises(): number {
    if (this.claim.kind !== 'forAllPairs') return this.evaluations;
    return Math.max(0, Object.values(this.history?.data.marks ?? {}).flat().length - 1);
  }

  private seeChange(event: number, before: NodeView, after: NodeView): void {
    if (this.hasError || !isRelevantChange(this.claim, before, after)) return;
    this.evaluate(event, { system: null, history: null, change: [before, after] });
  }

  private evaluate(event: number, subject: Subject, changes = this.changes): void {
    const { claim, history, last } = this;
    const answer = askClaim(claim, subject);
    this.last = { answer, history: subject.history };
    this.evaluations++;
    if (!isReported(claim, answer.evaluation)) return;
    const { judgement: first } = this;
    if (first) {
      if (answer.evaluation.type !== 'error') {
        // A condition that stays false is still the same violation.
        const lasts =
          claim.kind !== 'everyStep' && last && isReported(claim, last.answer.evaluation);
        if (!this.onBreach || claim.kind === 'possible') return;
        if (!lasts) return this.reportRepeat(event, subject);
        if (claim.kind !== 'forAllPairs' || !subject.history || !last.history) return;
        const marks = Object.entries(last.history.marks);
        const checkedMarks = Object.fromEntries(marks.map(([node, all]) => [node, all.length]));
        return this.reportRepeat(event, {
          ...subject,
          history: { ...subject.history, checkedMarks },
        });
      }
      const { error } = answer.evaluation;
      const sentence = `${first.sentence} Later, the claim has an error. ${error}`;
      this.judgement = {
        ...first,
        sentence,
        ...getDetails(answer.evaluation),
        code: 'claim-error',
      };
      return;
    }
    const explained = answer.evaluation.type === 'value' ? askClaim(claim, subject, true) : answer;
    this.explained = explained;
    this.judgement = explainResult(claim, explained, { event, subject, changes, history });
    this.onBreach?.(this.judgement, event);
  }

  private reportRepeat(event: number, subject: Subject): void {
    const { claim, changes, history } = this;
    const answer = askClaim(claim, subject, true);
    if (answer.evaluation.type !== 'value' || answer.evaluation.value) return;
    this.onBreach?.(explainResult(claim, answer, { event, subject, changes, history }), event);
  }
}
