/** The moment of a verdict: whether its sentence is true at its witness, or only at the end. */
import type { Claim, Judgement, Verdict } from '../../checkers/claims/claim.ts';
import { isJudgedAtEnd } from '../../checkers/claims/memory.ts';
import { isLeftOpen } from '../../trace/event.ts';
import { isFaultEvent } from '../../trace/faults/event-kinds.ts';
import type { Trace } from '../../trace/trace.ts';
import { canFailEarly } from '../pending.ts';

/** True if only the end of the run shows that the claim is violated or undecided. */
export function isAboutTheEnd(trace: Trace, claims: readonly Claim[], verdict: Verdict): boolean {
  if (verdict.outcome === 'holds') return false;
  const claim = claims.find(({ name }) => name === verdict.claim);
  const last = verdict.witness.at(-1);
  if (!claim || last === undefined || verdict.outcome === 'unknown') return true;
  if (canFailEarly(claim) || !isJudgedAtEnd(claim)) {
    // Such a claim may have a second part that only the end decides, as “exactly once” has.
    if (claim.historyModel || verdict.evidence) return false;
    return (judgeAtWitness(trace, claim, verdict)?.outcome ?? 'violated') !== 'violated';
  }
  // Such a witness ends at the cause, and the harm is what never happens afterwards.
  if (trace.kind(last) === 'lose' || isFaultEvent(trace.kind(last))) return true;
  const soFar = judgeAtWitness(trace, claim, verdict);
  if (!soFar) return claim.kind === 'eventually' || verdict.code === 'stuck';
  return soFar.outcome !== 'violated' || soFar.sentence !== verdict.sentence;
}

/** Returns the sentence of a violation as it first occurs, before later events add to it. */
export function describeSoFar(trace: Trace, claims: readonly Claim[], verdict: Verdict): string {
  const claim = claims.find(({ name }) => name === verdict.claim);
  if (!claim || verdict.outcome !== 'violated' || verdict.evidence) return verdict.sentence;
  const soFar = judgeAtWitness(trace, claim, verdict);
  return soFar?.outcome === 'violated' ? soFar.sentence : verdict.sentence;
}

/** Judges the run up to the end of the witness. Returns null for a claim that reads states. */
function judgeAtWitness(trace: Trace, claim: Claim, { witness }: Verdict): Judgement | null {
  const monitor = claim.monitor();
  if (monitor.seeSystem) return null;
  const until = trace.at(witness.at(-1) ?? trace.length - 1);
  let events = 0;
  for (; events < trace.length && trace.at(events) <= until; events++) {
    const event = trace.event(events);
    if (isLeftOpen(event)) break;
    monitor.see(event);
  }
  return monitor.verdict({ events, cut: true, isOpen: true });
}
