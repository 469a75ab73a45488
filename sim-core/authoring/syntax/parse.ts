/** Turns a file into JavaScript with the same lines, and explains the syntax that is refused. */
import { parser } from '@lezer/javascript';
import { parse, type AnyNode } from 'acorn';
import { transform } from 'sucrase';
import type { OldRules } from '../../spec/protocol-code.ts';
import { UsageError } from '../program/errors.ts';
import { GUARDS } from '../program/compiled-names.ts';
import { rewriteNamespaces } from './namespaces.ts';
import { describeSyntaxError } from './syntax-errors.ts';
import { insert } from './tree.ts';

export interface FileOptions {
  readonly oldRules?: OldRules;
  /** Returns the source line (`base/source-line.ts`) for a line of the text. */
  toLine(line: number): number;
  /** A package is JavaScript. It may contain what it never runs, and it may fill caches. */
  readonly isPackage?: boolean;
  /** An imported file may contain what it never runs, so it is refused only when it does. */
  readonly isImported?: boolean;
  readonly allowsJsx?: boolean;
}

export function parseSource(
  source: string,
  { toLine, isPackage, allowsJsx = false }: FileOptions,
): { code: string; tree: AnyNode } {
  try {
    const code = isPackage ? source : stripTypes(source, allowsJsx);
    const options = { ecmaVersion: 2023, locations: true, sourceType: 'module' } as const;
    return { code, tree: parse(code, options) };
  } catch (error) {
    const [message, line] = describeSyntaxError(source, error);
    throw new UsageError(message, line && toLine(line), 'syntax-error');
  }
}

function stripTypes(source: string, allowsJsx: boolean): string {
  const strip = (text: string): string =>
    transform(text, {
      transforms: ['typescript', 'imports', ...(allowsJsx ? (['jsx'] as const) : [])],
      disableESTransforms: true,
      jsxPragma: `${GUARDS}.jsx`,
      jsxFragmentPragma: `${GUARDS}.jsx`,
      production: true,
    }).code;
  const text = rewriteNamespaces(source.replace(/^\uFEFF?(?:#!.*)?/, ''));
  const code = strip(text);
  return /; exports\.(\S{1,200}) = \1\s*[,/]/.test(code) ? strip(splitExports(text)) : code;
}

/** Sucrase declares only `a` in `export const a = 1, b = 2`, so each gets its own statement. */
function splitExports(source: string): string {
  const { topNode } = parser.configure({ dialect: 'ts' }).parse(source);
  const edits = topNode.getChildren('ExportDeclaration').flatMap((statement) => {
    const declaration = statement.getChild('VariableDeclaration');
    const start = `;export ${declaration?.firstChild?.name} `;
    return (declaration?.getChildren(',') ?? []).map(({ from, to }) => [from, start, to] as const);
  });
  return insert(source, edits);
}

const MAX_REWRITTEN_LENGTH = 120;

/** Shows the form to use, with the user's own line if that is short. */
export function describeAsync(line: string): string {
  const own = line.replace(/\b(?:async|await)\b ?/g, '').replace(/\bPromise<(.*)>(?= *[{=])/, '$1');
  const isShown = own !== line && own.trim().length <= MAX_REWRITTEN_LENGTH;
  const form = isShown ? own.trim() : 'client.run((me) => { me.sleep(10); … });';
  const rule = 'A script waits without “await”: me.sleep(10) returns when the time has passed.';
  return `A protocol has no async functions. ${rule} Remove “async” and each “await”: ${form}`;
}
