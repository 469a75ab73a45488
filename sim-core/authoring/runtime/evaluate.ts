/** Evaluation of one claim's condition. */
import { getOwn } from '../../base/text/fields.ts';
import type { History } from '../api/history.ts';
import { describeError, UsageError } from '../program/errors.ts';
import { MAX_SENTENCE_LENGTH, type ClaimSource, type Evaluation } from '../program/program.ts';
import { toOneLine } from './arguments.ts';
import { show } from './environment/show.ts';
import { caught } from './environment/caught-refusals.ts';
import type { ClaimDefinition, Definition, Reading } from './definition.ts';
import { guards } from './environment/guards.ts';
import { findPosition, readHistory } from './read-history.ts';
import { readState } from './read-system.ts';

export function evaluateClaim(
  definition: Definition,
  claim: ClaimDefinition,
  source: ClaimSource,
  explains: boolean,
): Evaluation {
  caught.refusal = null;
  guards.needsTime = false;
  const evaluation = runCondition(definition, claim, source, explains);
  if (guards.needsTime) return { type: 'needs time' };
  if (caught.refusal === null) return evaluation;
  return { type: 'error', ...describeError(caught.refusal, definition.file, claim.line) };
}

function runCondition(
  definition: Definition,
  claim: ClaimDefinition,
  source: ClaimSource,
  explains: boolean,
): Evaluation {
  const reading: Reading = {
    source,
    isAboutChange: claim.kind === 'everyStep',
    reads: explains ? [] : null,
  };
  definition.reading = reading;
  guards.iterations = 0;
  try {
    if (claim.kind === 'forAllPairs') return evaluatePairs(claim, source, explains);
    const result = claim.condition(...listArguments(definition, claim, reading));
    if (claim.isOutcome) return toOutcome(claim, result);
    const value = toBoolean(result);
    if (!reading.reads) return { type: 'value', value };
    const reads = [...reading.reads];
    if (value || !claim.explain) return { type: 'value', value, reads };
    // The condition may have changed its arguments.
    const explained = explainViolation(claim, listArguments(definition, claim, reading));
    return { type: 'value', value, reads, ...explained };
  } catch (error) {
    return { type: 'error', ...describeError(error, definition.file, claim.line) };
  } finally {
    definition.reading = null;
  }
}

/** Stands in for the history if the condition's parameter has a default value or is a rest. */
const UNDECLARED_HISTORY: History = {
  get operations(): never {
    return refuseHistory();
  },
  get marks(): never {
    return refuseHistory();
  },
};

function refuseHistory(): never {
  throw new UsageError('Declare the history as a plain parameter, as in (history) => ….');
}

function listArguments(
  { roleByNode }: Definition,
  { kind, usesHistory }: ClaimDefinition,
  { source, reads }: Reading,
): unknown[] {
  if (kind !== 'everyStep') return [usesHistory ? readHistory(source) : UNDECLARED_HISTORY];
  return source.getChange().map((view) => {
    const role = roleByNode.get(view.name);
    return role && readState(role, view, reads);
  });
}

function evaluatePairs(claim: ClaimDefinition, source: ClaimSource, explains: boolean): Evaluation {
  const { condition } = claim;
  const history = source.getHistory();
  const { marks } = readHistory({ getHistory: () => history });
  const { checkedMarks } = history;
  const unchecked = checkedMarks
    ? marks.filter(
        (one) => (findPosition(one)?.index ?? 0) >= (getOwn(checkedMarks, one.node) ?? 0),
      )
    : marks;
  for (const a of marks) {
    for (const b of !checkedMarks || unchecked.includes(a) ? marks : unchecked) {
      guards.iterations = 0;
      if (a === b || toBoolean(condition(a, b))) continue;
      const pair = [a, b].map((mark) => [mark.node, findPosition(mark)?.index ?? 0] as const);
      return {
        type: 'value',
        value: false,
        pair,
        ...(explains && explainViolation(claim, [a, b])),
      };
    }
  }
  return { type: 'value', value: true };
}

function explainViolation({ explain }: ClaimDefinition, args: unknown[]): { sentence?: string } {
  guards.iterations = 0;
  const text = explain?.(...args) ?? '';
  if (typeof text !== 'string') {
    throw new UsageError(`“explain” should return a sentence, not ${show(text)}.`);
  }
  const sentence = toOneLine(text.slice(0, MAX_SENTENCE_LENGTH));
  return sentence === '' ? {} : { sentence };
}

/** `marks.find` gives a mark or nothing. */
function toOutcome({ title, usesHistory }: ClaimDefinition, result: unknown): Evaluation {
  const mark = findPosition(result);
  if (mark && 'label' in Object(result))
    return { type: 'value', value: true, pair: [[mark.node, mark.index]] };
  if (typeof result === 'boolean' || (usesHistory && result === undefined))
    return { type: 'value', value: result === true };
  throw new UsageError(`The outcome “${title}” should return true or false, not ${show(result)}.`);
}

function toBoolean(value: unknown): boolean {
  if (typeof value === 'boolean') return value;
  throw new UsageError(`A claim should return true or false, not ${show(value)}.`);
}
