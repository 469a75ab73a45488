/** Verdicts in a lesson's captions: the cause of a finding, and the end of a run without one. */
import { count } from '../../../../base/text/format.ts';
import type { Verdict } from '../../../../checkers/claims/claim.ts';
import type { PreparedRun } from '../../../prepare.ts';
import { toClause } from '../../../story/beat.ts';
import { formatPosition } from '../../../story/operations.ts';
import { rankVerdicts } from '../../../story/verdicts.ts';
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

/** Later violations of a claim share one entry of the history. */
const MAX_NUMBERED = 3;

/** @param nth the violation's place among those of its claim, from 2 */
export function tellRepeat(draft: Draft, verdict: Verdict, nth: number, telling: Telling): Draft {
  const text = `${draft.text.slice(0, -1)}, for the ${formatPosition(nth)} time.`;
  const reason = describeCause(verdict, telling, true);
  if (nth <= MAX_NUMBERED) return fitFinding({ ...draft, text }, reason);
  const { mark: _, ...unnumbered } = draft;
  return fitFinding({ ...unnumbered, text, topic: verdict.claim, isTally: true }, reason);
}

/** Names what is undecided, or else what was observed, or else what did not happen. */
export function summariseVerdicts(
  verdicts: readonly Verdict[],
  { scenario, spec }: PreparedRun,
  script: Script,
  telling: Telling,
): Draft {
  // A course may hide the verdicts.
  if (verdicts.length === 0) return { kind: 'result', text: 'The run is finished.', reason: '' };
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

/** @param isRepeat true if the first violation has said why, so that only the values are new */
function describeCause(verdict: Verdict, telling: Telling, isRepeat = false): string {
  const { sentence, witness, kind } = verdict;
  const { scene, guide } = telling;
  const headline = `${verdict.headline ?? describeVerdict(verdict, false, guide)}: `;
  if (!sentence.startsWith(headline)) return sentence;
  // A protocol's claim only lists the values that it read, so its last step has to say why.
  const last = kind === 'eventually' ? undefined : scene.findEvent(witness.at(-1) ?? -1);
  const step = last ? explainEvent(last, telling) : '';
  const values = sentence.slice(headline.length);
  const isPlain = !values.includes('{') && keepSentences(values) !== '';
  const sentences = [isRepeat && isPlain ? '' : step, isPlain ? values : ''].filter(Boolean);
  return sentences.map(startSentence).join(' ') || 'Inspect shows the values that it read.';
}
