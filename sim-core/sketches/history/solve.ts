/** The answer key of a sketched history: the models that allow it, or its blanks' values. */
import { getItem } from '../../base/checked.ts';
import { formatList } from '../../base/text/format.ts';
import type { AnswerKey, Cell } from '../notation/answer-key.ts';
import { nameCalls } from './call-names.ts';
import { toHistoryFile } from './convert.ts';
import { toViolation } from './decide.ts';
import { explainVerdict } from './explain.ts';
import { listFillings } from './fillings.ts';
import { listGivens } from './givens.ts';
import {
  CONSISTENCIES,
  type Consistency,
  type Filling,
  type History,
} from '../notation/history.ts';
import { asksCausal, decideFillings, hasDisagreement, type Outcome } from './outcomes.ts';
import { formatValue } from './terms.ts';

const WORDS = {
  linearizable: { adjective: 'Linearizable', noun: 'linearizability' },
  sequential: { adjective: 'Sequentially consistent', noun: 'sequential consistency' },
  causal: { adjective: 'Causally consistent', noun: 'causal consistency' },
};

type Solution = Pick<Cell, 'answer' | 'reason' | 'focus'>;

export function solveHistory(history: History): AnswerKey {
  const outcomes = decideFillings(history, listFillings(history) ?? []);
  const asked = history.asked.filter((one) => one !== 'causal' || asksCausal(history));
  const rows = asked.map((consistency) => {
    const { adjective, noun } = WORDS[consistency];
    const title =
      history.blanks.length === 0
        ? { id: consistency, name: adjective }
        : { id: `values ${consistency}`, name: `Possible values under ${noun}` };
    return {
      label: adjective,
      cells: [{ ...title, ...solveCell(history, outcomes, consistency) }],
    };
  });
  const question = { ask: formatQuestion(history), columns: [], rows, listsReasons: true };
  return {
    givens: listGivens(history),
    questions: rows.length === 0 ? [] : [question],
    notes: listNotes(history, outcomes),
  };
}

function formatQuestion(history: History): string {
  if (history.blanks.length === 0) return 'Which models allow this history?';
  const names = nameCalls(history);
  const calls = formatList(history.blanks.map((call) => getItem(names, call)));
  const what = history.blanks.length === 1 ? 'values' : 'combinations of values';
  return `Which ${what} can ${calls} return under each model?`;
}

function solveCell(
  history: History,
  outcomes: readonly Outcome[],
  consistency: Consistency,
): Solution {
  if (outcomes.length === 0) {
    return toUnknown('The blanks have too many combinations of values. Fill in one of them.');
  }
  const select = (answer: string): Outcome[] => {
    return outcomes.filter(({ verdicts }) => verdicts[consistency].answer === answer);
  };
  const possible = select('yes');
  const impossible = select('no');
  if (select('unknown').length > 0) {
    return toUnknown(
      'The checker ran out of steps. Use fewer calls, or values that do not repeat.',
    );
  }
  const explained = chooseExamples(possible, impossible, consistency).flatMap((outcome) => {
    const { filling, verdicts } = outcome;
    const verdict = verdicts[consistency];
    if (verdict.answer === 'unknown') return [];
    const { reason, focus } = explainVerdict({ history, filling, consistency }, verdict);
    const status = verdict.answer === 'yes' ? 'possible' : 'not possible';
    const lead = filling.length === 0 ? '' : `${nameFilling(filling)} is ${status}. `;
    return [{ reason: lead + reason, focus }];
  });
  const listOptions = (some: readonly Outcome[]) => some.map((one) => formatFilling(one.filling));
  return {
    answer:
      history.blanks.length === 0
        ? { is: 'yes-no', value: possible.length > 0 }
        : { is: 'set', value: listOptions(possible), options: listOptions(outcomes) },
    reason: explained.map(({ reason }) => reason).join(' '),
    focus: getItem(explained, 0).focus,
  };
}

/** Prefers the fillings on which this model differs from the next stronger and the next weaker. */
function chooseExamples(
  possible: readonly Outcome[],
  impossible: readonly Outcome[],
  consistency: Consistency,
): Outcome[] {
  const choose = (outcomes: readonly Outcome[], offset: number, answer: string) => {
    const other = CONSISTENCIES[CONSISTENCIES.indexOf(consistency) + offset];
    return (
      outcomes.find(({ verdicts }) => other && verdicts[other].answer === answer) ?? outcomes[0]
    );
  };
  return [choose(possible, -1, 'no'), choose(impossible, 1, 'yes')].filter((one) => !!one);
}

function toUnknown(reason: string): Solution {
  return { answer: { is: 'unknown' }, reason, focus: null };
}

function formatFilling(filling: Filling): string {
  const values = filling.map(formatValue).join(', ');
  return filling.length === 1 ? values : `(${values})`;
}

function nameFilling(filling: Filling): string {
  return `The ${filling.length === 1 ? 'value' : 'combination'} ${formatFilling(filling)}`;
}

function listNotes(history: History, outcomes: readonly Outcome[]): string[] {
  if (history.asked.includes('causal') && !asksCausal(history)) {
    const other = history.calls.find(({ operation }) => !['read', 'write'].includes(operation));
    const rule = 'Causal consistency is left out, because it is defined for reads and writes';
    return [`${rule}, and ${other?.label} is neither.`];
  }
  const disputed = outcomes.find(hasDisagreement);
  return disputed ? [describeDisagreement(history, disputed)] : [];
}

function describeDisagreement(history: History, { filling, definitions }: Outcome): string {
  const subject = filling.length === 0 ? 'this history' : nameFilling(filling).replace('T', 't');
  const sentences = [`The textbook definitions of causal consistency differ on ${subject}.`];
  const { memory, convergence } = definitions ?? {};
  if (memory?.answer === 'no') {
    sentences.push(
      'Causal memory, which the answer uses, forbids it.',
      'Weak causal consistency (CC) allows it, because a process may change its order of ' +
        'concurrent writes between two reads.',
    );
  } else if (memory?.answer === 'yes') {
    sentences.push('Causal memory, which the answer uses, and weak causal consistency allow it.');
  }
  const name = 'Causal convergence (causal+), in which all processes order the writes alike,';
  if (convergence?.answer === 'yes') sentences.push(`${name} allows it too.`);
  if (convergence?.answer === 'no') sentences.push(`${name} forbids it.`);
  if (convergence?.answer === 'no' && memory?.answer !== 'no') {
    const refutation = toViolation(toHistoryFile(history, filling), convergence);
    const subjectCase = { history, filling, consistency: 'causal' } as const;
    sentences.push(explainVerdict(subjectCase, { answer: 'no', refutation }).reason);
  }
  return sentences.join(' ');
}
