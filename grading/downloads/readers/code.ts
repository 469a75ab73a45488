/** Code as a submission. It is recognised by its text, and never run here. */
import { err, ok } from '../../../sim-core/base/result.ts';
import { unpackCode } from '../../../sim-core/spec/protocol-code.ts';
import { hasOldRules } from '../../../sim-core/spec/protocol-link.ts';
import { findSizeError, splitSource } from '../../../sim-core/spec/protocol-source.ts';
import type { SubmissionResult } from './links.ts';

export function readCode(source: string, notices: readonly string[] = []): SubmissionResult {
  if (findSizeError(source) !== null) return err('This code is larger than 100 kB.');
  return ok({ handed: { answers: [] }, source, notices });
}

export function readPackedCode(packed: string): SubmissionResult {
  const source = unpackCode(packed);
  return source.ok ? readCode(source.value, hasOldRules(packed) ? [GRADED_TODAY] : []) : source;
}

const GRADED_TODAY = 'The link is from an earlier release. Its code is graded by today’s rules.';

const CALL = /\bprotocol\s*(?:<[^()]{0,2000}>\s*)?\(\s*(?:(['"`])((?:\\.|(?!\1).){0,300}))?/;

/** True even if the protocol has a syntax error. */
export function isProtocol(source: string): boolean {
  if (!source.includes('protocol') && !source.includes('.role')) return false;
  const code = removeComments(splitSource(source).main);
  const signs = [CALL, /\.role\s*[<(]/, /\bexport\s+default\b|\bmodule\.exports\b/];
  return signs.filter((sign) => sign.test(code)).length >= 2;
}

/** Returns '' if the title is not written out. */
export function readTitle(source: string): string {
  return CALL.exec(removeComments(source))?.[2]?.replaceAll(/\\(.)/g, '$1') ?? '';
}

const STRING_OR_COMMENT =
  /('(?:\\.|[^'\\\n])*'?|"(?:\\.|[^"\\\n])*"?|`(?:\\.|[^`\\])*`?)|\/\/.*|\/\*[^]*?(?:\*\/|$)/g;

export function removeComments(source: string): string {
  return source.replaceAll(STRING_OR_COMMENT, (_, text?: string) => text ?? ' ');
}

const DECLARATION = String.raw`(?:type|interface|const|function) \w+ ?[=:{(<]`;
const START = new RegExp(
  String.raw`^[ \t]*(?:/[/*]|${DECLARATION})|\bimport ?[{*]|\bexport default\b`,
  'm',
);

/** Pasted code is looked for only in a text up to this length. */
const MAX_PASTED_LENGTH = 500_000;

/** Returns the one protocol in a text, without the prose before and after it, or null. */
export function extractCode(text: string): string | null {
  if (text.length > MAX_PASTED_LENGTH || !/\.role\s*[<(]/.test(text)) return null;
  if ((text.match(/\bexport\s+default\b/g)?.length ?? 0) > 1) return null;
  // Editors on the web indent with non-breaking spaces.
  const plain = text.replaceAll('\u00a0', ' ').replaceAll(/^```.*$/gm, '');
  const start = plain.search(START);
  const lines = plain.slice(Math.max(0, start)).split('\n');
  const last = lines.findLastIndex((line) => /^\s*(?:\}|\/\/#)|[;{}]\s*$/.test(line));
  const code = `${lines.slice(0, last + 1).join('\n')}\n`;
  return start >= 0 && isProtocol(code) ? code : null;
}
