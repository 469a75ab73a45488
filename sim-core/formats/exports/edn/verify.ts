/**
 * The check of an EDN export. The text is read back and judged with the user's own settings. It
 * must get the same outcome, and a verdict that lacked evidence must still lack it.
 */
import { err, ok, type Result } from '../../../base/result.ts';
import type { Judgement } from '../../../checkers/claims/claim.ts';
import type { Checkable } from '../../imports/checkable.ts';
import { check, decide } from '../../imports/history/decide.ts';
import { readHistory } from '../../imports/history/read.ts';
import { findUnsupported } from '../../imports/history/verdict.ts';
import type { ImportOptions } from '../../imports/source.ts';

/** The search steps for reading back. The page waits for the result, so the budget is small. */
export const BUDGET = 2_000_000;

export interface Expectation {
  readonly outcome: Judgement['outcome'];
  /** The number of keys that fail. A simulated run has one verdict for all keys. */
  readonly violations: number;
  /** True if the outcome is unknown for lack of evidence, and not for lack of steps. */
  readonly isDoubted: boolean;
}

/** Returns the notes on how to judge the text, or null if it would get another verdict. */
export function verify(
  lines: readonly string[],
  options: ImportOptions,
  expected: Expectation | null,
): Result<string[] | null> {
  const source = readHistory({ name: 'history.edn', text: lines.join('\n') }, 'edn', () => {});
  if (!source.ok) return err(`This history cannot be written as EDN. ${source.error}`);
  const read = (settings: ImportOptions): Checkable | null => {
    const history = source.value.toHistory?.({ ...settings, budget: BUDGET });
    return history?.ok ? history.value : null;
  };
  const { model, ...others } = options;
  const unasked = read(others);
  const isRecognised = unasked !== null && isCheckedAs(unasked, model);
  const file = isRecognised ? unasked : read(options);
  if (!file || findUnsupported(file, options.consistency) !== null) return ok(null);
  const notes = listFlags(isRecognised ? others : options);
  if (!expected) return ok(notes);
  const settings = { ...options, budget: BUDGET };
  const checked = check(file, settings);
  const { reason } = decide(file, checked, settings);
  if (expected.isDoubted) return ok(reason ? notes : null);
  if (checked.outcome === 'unknown' && 'model' in file) return ok([...notes, UNCONFIRMED]);
  if (expected.outcome === 'unknown')
    return ok(checked.outcome === 'unknown' ? notes : [...notes, UNCONFIRMED]);
  const failures = checked.failures?.length || Infinity;
  if (checked.outcome !== expected.outcome || failures < expected.violations) return ok(null);
  if (!reason) return ok(notes);
  return ok(
    checked.outcome === 'holds' ? [...notes, `This file’s verdict is unknown. ${reason}`] : null,
  );
}

const UNCONFIRMED = 'The search was too long to confirm that this file gives the same verdict.';

/** A compare-and-set register also stands for the simpler models that it includes. */
function isCheckedAs(file: Checkable, model: string | undefined): boolean {
  if ('workload' in file) return file.workload.name === model;
  return file.model.name === model || (file.model.noun === 'register' && model === 'register');
}

function listFlags(options: ImportOptions): string[] {
  const { model, consistency, initial, nilMeansEmpty, assume = [] } = options;
  const flags = [
    ...(model === undefined ? [] : [`--model ${model}`]),
    ...(consistency === undefined ? [] : [`--consistency ${consistency}`]),
    ...(initial === undefined ? [] : [`--initial '${JSON.stringify(initial)}'`]),
    ...(nilMeansEmpty === false ? ['--nil-means-unknown'] : []),
    ...(assume.length === 0 ? [] : [`--assume ${assume.join()}`]),
  ];
  return flags.length === 0 ? [] : [`To get the same verdict, judge with ${flags.join(' ')}.`];
}
