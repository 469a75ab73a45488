/** Prints the parts of a file that are in use, without comments. Every line keeps its number. */
import type { AnyNode, AssignmentExpression, ExportNamedDeclaration, Token } from 'acorn';
import { listChildren } from '../../../sim-core/authoring/syntax/tree.ts';
import { canHaveGap, PLACEHOLDERS } from '../../../sim-core/authoring/source/unread-edits.ts';
import { JSX } from '../../../sim-core/authoring/source/usage/parse.ts';
import {
  getSpecifier,
  SourceFile,
  toName,
} from '../../../sim-core/authoring/source/usage/source-file.ts';
import { findRefusedBody, listMembers } from '../../../sim-core/authoring/source/usage/syntax.ts';
import { getKey } from '../../../sim-core/authoring/source/usage/variables.ts';
import { listSolutionMarkers } from '../../../sim-core/teaching/students-copy.ts';
import type { Selection } from './selection.ts';

/** The text takes the place of the tokens from `start` to `end`. */
interface Edit {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

interface Printed {
  readonly text: string;
  /** The literals, classes and functions that have lost members, with their offsets in the text. */
  readonly gaps: ReadonlyMap<AnyNode, number>;
  readonly hasPlaceholders: boolean;
}

export function printFile(file: SourceFile, selection: Selection): Printed {
  const editor = new Editor(file, selection);
  editor.visit(file.program);
  const { code, tokens, comments } = file.parsed;
  // The students' copy needs these comments, or it would have the solution.
  const markers = comments.flatMap(({ start, end }) =>
    listSolutionMarkers(code.slice(start, end)).map((text) => ({ start, end: start, text })),
  );
  const pieces = [...markers, ...applyEdits(code, tokens, editor.edits)];
  let text = '';
  let done = 0;
  const gaps = new Map<AnyNode, number>();
  for (const piece of pieces.toSorted((a, b) => a.start - b.start)) {
    text += printGap(code.slice(done, piece.start), text === '');
    const literal = editor.literals.get(piece.start);
    if (literal) gaps.set(literal, text.length);
    text += piece.text;
    // A token can have several lines. The lines of a replaced range are in the next gap.
    const original = code.slice(piece.start, piece.end);
    done = piece.text !== original && original.includes('\n') ? piece.start : piece.end;
  }
  return { text, gaps, hasPlaceholders: editor.hasPlaceholders };
}

function applyEdits(code: string, tokens: readonly Token[], edits: readonly Edit[]): Edit[] {
  const sorted = edits.toSorted((a, b) => a.start - b.start || a.end - b.end);
  const pieces: Edit[] = [];
  let next = 0;
  let skipped = 0;
  for (const { start, end } of tokens) {
    for (let edit = sorted[next]; edit && edit.start <= start; edit = sorted[++next]) {
      if (edit.text !== '') pieces.push(edit);
      skipped = Math.max(skipped, edit.end);
    }
    if (start >= skipped && end > start) pieces.push({ start, end, text: code.slice(start, end) });
  }
  return pieces;
}

/** Of the text between two tokens, only its line ends and the last indentation remain. */
function printGap(gap: string, isFirst: boolean): string {
  const lines = gap.split('\n');
  if (lines.length === 1) return gap === '' || isFirst ? '' : ' ';
  return '\n'.repeat(lines.length - 1) + /^[ \t]*/.exec(lines.at(-1) ?? '')?.[0];
}

class Editor {
  readonly edits: Edit[] = [];
  /** The literals, classes and functions that lose members, by their start. */
  readonly literals = new Map<number, AnyNode>();
  hasPlaceholders = false;
  readonly #file: SourceFile;
  readonly #selection: Selection;
  readonly #kept: ReadonlySet<AnyNode>;
  /** The token that follows each token, by the end of the first. */
  readonly #next: ReadonlyMap<number, Token | undefined>;

  constructor(file: SourceFile, selection: Selection) {
    const { tokens } = file.parsed;
    this.#file = file;
    this.#selection = selection;
    this.#kept = selection.kept;
    this.#next = new Map(tokens.map(({ end }, index) => [end, tokens[index + 1]]));
  }

  visit(node: AnyNode): void {
    if (node.type === 'ImportDeclaration') return this.#replace(node, this.#printImport(node));
    if (node.type === 'ExportNamedDeclaration' && this.#exportsCommonJsDefault(node))
      return this.#replace(node, this.#printExport(node));
    if (node.type === 'Identifier' && node.name === JSX) return this.#replace(node, 'null');
    if (this.#selection.isOmitted(node)) return this.#leaveOut(node, PLACEHOLDERS.value);
    if (this.#selection.unreadTexts.has(node)) return this.#leaveOut(node, PLACEHOLDERS.text);
    const children = listChildren(node);
    const kept = children.filter((child) => this.#isKept(child, node));
    if (kept.length < children.length) this.#removeOthers(node, children, new Set(kept));
    const isChanged = this.#selection.lost.has(node) && canHaveGap(node) && node.type !== 'Program';
    if (isChanged || listMembers(node).some((one) => !this.#isKept(one, node)))
      this.literals.set(node.start, node);
    const isJsx = node.type === 'CallExpression' && Object(node.callee).name === JSX;
    // JSX evaluates its operands and is then refused, whatever its shape.
    if (isJsx) {
      this.#replace({ start: node.start, end: node.start + JSX.length + 1 }, '<>{[');
      this.#replace({ start: node.end - 1, end: node.end }, ']}</>');
    }
    if (node.type === 'AssignmentExpression') this.#protectUpdate(node);
    for (const child of isJsx ? node.arguments : kept) {
      if (child === findRefusedBody(node)) this.#replace(child, '{}');
      else if (!('shorthand' in node && node.shorthand && child === node.key)) this.visit(child);
    }
  }

  #leaveOut(node: AnyNode, placeholder: string): void {
    const { getPlace } = this.#selection.project;
    const { parent } = getPlace(node);
    let text = node.type === 'TemplateElement' ? placeholder : `"${placeholder}"`;
    // Either body fails if it runs after all.
    if (node.type === 'BlockStatement') text = `{ throw ${text}; }`;
    else if (this.#selection.uncalled.has(node)) text = `${text}()`;
    else if (parent.type === 'Property' && parent.shorthand) text = `${getKey(parent)}: ${text}`;
    this.hasPlaceholders = true;
    this.#replace(node, text);
    // Unlike an arrow function, a string would run on into a line that starts with a bracket.
    for (let outer = parent; outer.end === node.end; outer = getPlace(outer).parent) {
      if (node.type === 'BlockStatement' || outer.type === 'Program') return;
      if (!/(?:Statement|Declaration|Definition)$/.test(outer.type)) continue;
      const isInHead =
        getPlace(outer).parent.type.startsWith('For') && outer.type.startsWith('Var');
      if (!isInHead) this.#replace({ start: node.end, end: node.end }, ';');
      return;
    }
  }

  #isKept(node: AnyNode, parent: AnyNode): boolean {
    const { part } = this.#selection.project.getPlace(node);
    const isMember = 'key' in node && parent.type !== 'ObjectPattern';
    if (part === node || isMember || node.type === 'ExportSpecifier')
      return !this.#selection.isOmitted(node);
    if (node.type !== 'Property' || parent.type !== 'ObjectPattern') return true;
    const { value } = node;
    const isConstant = value.type === 'AssignmentPattern' && value.right.type === 'Literal';
    const name = isConstant ? value.left : value;
    const isFixed = parent.properties.some((one) => one.type === 'RestElement' || one.computed);
    const isDeclared = part.type === 'VariableDeclarator' && node.end <= part.id.end;
    const isOwn = isDeclared && this.#file.variables.top.get(Object(name).name)?.sources[0];
    return isFixed || !isOwn || isOwn.name !== name || this.#kept.has(name);
  }

  #removeOthers(parent: AnyNode, children: readonly AnyNode[], kept: ReadonlySet<AnyNode>): void {
    const hasCommas = parent.type !== 'Program' && parent.type !== 'ClassBody';
    const last = children.findLast((one) => kept.has(one) && one.type !== 'Literal');
    for (const child of children) {
      if (parent.type === 'ArrayExpression') {
        if (!kept.has(child)) this.#replace(child, 'null');
        continue;
      }
      if (!kept.has(child)) this.#replace(child, '');
      const next = this.#next.get(child.end);
      if (hasCommas && next?.type.label === ',' && (child === last || !kept.has(child)))
        this.#replace(next, '');
      // Without its neighbour, a statement could run on into the next one.
      const isOpen = this.#file.parsed.code[child.end - 1] !== ';' && needsSemicolon(child);
      if (!hasCommas && kept.has(child) && isOpen)
        this.#replace({ start: child.end, end: child.end }, ';');
    }
  }

  #printImport(node: AnyNode & { type: 'ImportDeclaration' }): string {
    const { code } = this.#file.parsed;
    const used = node.specifiers.filter(({ local }) => this.#kept.has(local));
    const print = (isNamed: boolean): string[] =>
      used
        .filter(({ type }) => (type === 'ImportSpecifier') === isNamed)
        .map((one) => code.slice(one.start, one.end).replace(/\/\*[^]*?\*\/|\/\/.*/g, ' '))
        .map((one) => one.replace(/\s+/g, ' '));
    const named = print(true);
    const clause = [...print(false), ...(named.length > 0 ? [`{ ${named.join(', ')} }`] : [])];
    const source = node.source.raw ?? JSON.stringify(getSpecifier(node));
    return `import ${clause.length > 0 ? `${clause.join(', ')} from ` : ''}${source};`;
  }

  /** With `export { n }`, Sucrase makes `n += 1` add to the export, which may not exist yet. */
  #protectUpdate({ operator, left }: AssignmentExpression): void {
    const variable = this.#file.variables.references.get(left)?.variable;
    if (operator === '=' || left.type !== 'Identifier' || variable?.owner !== null) return;
    const isListed = [...this.#file.exports.values()].some(
      (one) =>
        one.part.type === 'ExportSpecifier' && 'variable' in one && one.variable === variable,
    );
    if (isListed) this.#replace(left, `${left.name} = (${left.name})`);
  }

  #exportsCommonJsDefault(node: ExportNamedDeclaration): boolean {
    const imported = this.#file.getImported(node);
    const hasDefault = node.specifiers.some(({ local }) => toName(local) === 'default');
    return hasDefault && imported instanceof SourceFile && imported.exports.size === 0;
  }

  /** Sucrase finds the default export of JSON or CommonJS only in an `import`. */
  #printExport({ specifiers, source }: ExportNamedDeclaration): string {
    const statements = specifiers
      .filter((one) => this.#kept.has(one))
      .map(({ local, exported }) => {
        const variable = `$${toName(exported).replace(/\W/g, '_')}`;
        const name = toName(local);
        const clause = name === 'default' ? variable : `{ ${name} as ${variable} }`;
        const imported = `import ${clause} from ${source?.raw};`;
        return `${imported} export { ${variable} as ${toName(exported)} };`;
      });
    return statements.join(' ') || `import ${source?.raw};`;
  }

  #replace({ start, end }: { readonly start: number; readonly end: number }, text: string): void {
    this.edits.push({ start, end, text });
  }
}

function needsSemicolon(node: AnyNode): boolean {
  const inner = ('declaration' in node && node.declaration) || node;
  return !/^(?:(?:Function|Class|Import)Declaration|MethodDefinition|StaticBlock)$/.test(
    inner.type,
  );
}
