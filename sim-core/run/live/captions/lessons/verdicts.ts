/** Verdicts in a lesson's captions: the cause of a finding, and the end of a run without one. */
import { count } from '../../../../base/format.ts';
import type { Verdict } from '../../../../checkers/claim.ts';
import type { PreparedRun } from '../../../prepare.ts';
import { toClause } from '../../../story/beat.ts';
import { rankVerdicts } from '../../../story/verdicts.ts';
import { MAX_REASON_LENGTH } from '../caption.ts';
import { describeVerdict, nameClaim } from '../findings.ts';
import type { Draft } from '../narrator.ts';
import { startSentence } from '../node-words.ts';
import { explainEvent } from '../tell-nodes.ts';
import type { Telling } from '../telling.ts';
import { breakLines, keepSentences } from './lines.ts';
import type { Script, ScriptLine } from './script.ts';

/** Gives a finding the author's sentence, or else the checker's. A broken assumption stays. */
export function explainFinding(
  draft: Draft,
  verdict: Verdict,
  line: ScriptLine | undefined,
  telling: Telling,
): string {
  if (draft.reason !== verdict.sentence) return draft.reason;
  return line?.text ?? describeCause(verdict, telling);
}

/** If the cause needs both lines, one word replaces the headline. */
export function fitFinding(draft: Draft, reason: string): Draft {
  const finding = { ...draft, reason, isWhole: true };
  if (reason === '' || keepSentences(reason) !== '') return finding;
  const word = draft.tone === 'violated' ? 'Violation' : 'Observed';
  return { ...finding, ...breakLines(`${word}: ${toClause(reason)}.`) };
}

/** Names what is undecided, or else what was observed, or else what did not happen. */
export function summariseVerdicts(
  verdicts: readonly Verdict[],
  { scenario, spec }: PreparedRun,
  script: Script,
  telling: Telling,
): Draft {
  const { guide } = telling;
  const trace = telling.openTrace();
  const ranked = rankVerdicts({ trace, verdicts }, scenario.lesson, spec.variant);
  const end = { kind: 'result', text: 'The run is finished, with no violation.' } as const;
  const undecided = ranked.find(({ outcome }) => outcome === 'unknown');
  if (undecided) return { ...end, reason: `“${nameClaim(undecided, guide)}” is undecided.` };
  const [notable] = ranked.filter(({ outcome }) => outcome === 'violated');
  if (notable) {
    const { claim, tone } = notable;
    const cause = script.findLastLine(notable)?.text ?? describeCause(notable, telling);
    if (tone === 'absent')
      return { ...end, reason: `Not observed: ${nameClaim(notable, guide)}. ${cause}` };
    const seen = describeVerdict(notable, false, guide).replace(/^Observed: /, '');
    const reason = `Observed: ${seen}. ${cause}`;
    return { ...end, kind: 'finding', tone: tone === 'refused' ? tone : 'observed', claim, reason };
  }
  const held = ranked.filter(({ tone }) => tone !== 'absent' && tone !== 'untested').length;
  const absent = ranked.filter(({ tone }) => tone === 'absent');
  const sentences = [
    held === 0 ? 'No claim was exercised.' : `${count(held, 'claim')} held in this run.`,
    ...absent.map((one) => `Not observed: ${nameClaim(one, guide)}.`),
  ];
  return { ...end, reason: sentences.join(' ') };
}

/** A protocol's claim only lists the values that it read, so the last step has to say why. */
function describeCause(verdict: Verdict, telling: Telling): string {
  const { sentence, witness, kind } = verdict;
  const headline = verdict.headline ?? describeVerdict(verdict, false, telling.guide);
  if (!sentence.startsWith(`${headline}: `)) return sentence;
  const values = startSentence(sentence.slice(`${headline}: `.length));
  const last = kind === 'eventually' ? undefined : telling.scene.findEvent(witness.at(-1) ?? -1);
  const step = last ? startSentence(explainEvent(last, telling)) : '';
  const both = `${step} ${values}`.trim();
  return step === '' || (both.length <= MAX_REASON_LENGTH && !both.includes('{')) ? both : step;
}
