/** Parsing of an imported file as a module. Its types go, and every line keeps its number. */
import { Parser, type Comment, type Program, type Token } from 'acorn';
import { transform } from 'sucrase';
import { rewriteNamespaces } from '../../syntax/namespaces.ts';
import { describeSyntaxError } from '../../syntax/syntax-errors.ts';
import { ProblemError, withLine } from '../../../base/result.ts';
import { getLineBase } from '../../../base/source-line.ts';
import { MAIN } from '../../../spec/protocol-source.ts';
import { rewriteEnums } from './enums.ts';

export interface Parsed {
  readonly code: string;
  readonly program: Program;
  readonly tokens: readonly Token[];
  readonly comments: readonly Comment[];
}

/** The function that JSX calls in the parsed code. */
export const JSX = '$jsx';

/** Precedes the text of a JSON file in the parsed code. */
export const JSON_START = 'module.exports=';

/** Throws a `ProblemError` for syntax that the protocol's compiler refuses too. */
export function parseFile(name: string, text: string): Parsed {
  try {
    const code = name.endsWith('.json') ? JSON_START + text : stripTypes(name, text);
    const tokens: Token[] = [];
    const comments: Comment[] = [];
    const program = LenientParser.parse(code, {
      ecmaVersion: 'latest',
      allowImportExportEverywhere: true,
      allowAwaitOutsideFunction: true,
      onToken: tokens,
      onComment: comments,
    });
    return { code, program, tokens, comments };
  } catch (error) {
    const [message, line] = describeSyntaxError(text, error);
    const base = name === MAIN ? 0 : getLineBase(name);
    const problem = withLine(base + line, message, 'syntax-error');
    throw new ProblemError(problem.error, problem);
  }
}

/** TypeScript can declare or export a name twice. The compiler reports the real mistakes. */
const LenientParser = Parser.extend(
  (Base) =>
    class extends Base {
      raiseRecoverable(): void {}
    },
);

/** Like the compiler, this drops each import whose names are unused. */
function stripTypes(name: string, text: string): string {
  const source = rewriteNamespaces(rewriteEnums(text.replace(/^\uFEFF?(?:#!.*)?/, '')));
  const { code } = transform(source, {
    transforms: /\.(?:jsx?|tsx)$/.test(name) ? ['typescript', 'jsx'] : ['typescript'],
    disableESTransforms: true,
    jsxPragma: JSX,
    jsxFragmentPragma: JSX,
    production: true,
  });
  return code
    .replace(/^([ \t]*)export *=/m, '$1module.exports =')
    .replace(/(?<=\bfrom *['"][^'"\n]+['"] *)assert(?= *\{)/g, 'with');
}
