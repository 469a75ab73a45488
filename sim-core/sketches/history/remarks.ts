/** Remarks at the end of a history's row: `# lost`, `// lost` and `(after a timeout)`. */
import type { Row } from '../notation/rows.ts';
import { findOperation, isCompactCall } from './names.ts';

/** Words in brackets after a gap. The group is the first of them. */
const IN_BRACKETS = /(?<!\s)\s+\(([\p{L}\p{M}]+)(?:[,:]? (?:[^()]|\([^()]*\))*)?[.!]?\)$/u;

export function removeComment(row: Row): Row {
  // Within quotation marks or brackets, the signs belong to a value.
  const matches = [...row.text.slice(row.start).matchAll(/"[^"]*"|\([^()]*\)|'[^']*'|(#|\/\/)/g)];
  const sign = matches.find(([, found]) => found !== undefined);
  return sign ? { ...row, text: row.text.slice(0, row.start + sign.index) } : row;
}

/** Also removes a final full stop. */
export function removeRemarks(row: Row): Row {
  const text = removeComment(row)
    .text.trimEnd()
    .replace(/(?<=[\p{L}\p{M}\p{N})])\.$/u, '');
  const match = IN_BRACKETS.exec(text);
  if (match === null || match.index < row.start) return { ...row, text };
  const before = text.slice(0, match.index);
  // The brackets of `enq (a)` belong to the call, and `(Wxa)` is hardly a remark.
  const isCall =
    findOperation(before.split(/\W/).at(-1) ?? '') !== undefined || isCompactCall(match[1] ?? '');
  return { ...row, text: isCall ? text : before };
}
