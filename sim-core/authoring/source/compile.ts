/**
 * Compiles a protocol's TypeScript without running it. Sucrase strips the types. Acorn then finds
 * the places for guards: a counter in each loop, and a watch on each variable. Every line keeps its
 * number, so a stack trace needs no source map.
 */
import type { AnyNode, Function as FunctionNode, TryStatement } from 'acorn';
import { usesMachine } from '../../conventions/machine-file.ts';
import { UsageError } from '../program/errors.ts';
import { PARAMETERS } from '../loader/compiled-module.ts';
import { CAUGHT, GUARDS } from '../program/compiled-names.ts';
import { addEngineGuards } from './engine-guards.ts';
import { markFixedWaits } from './fixed-waits.ts';
import { instrumentClasses } from './instrument-classes.ts';
import { guardLoop } from './loop-guards.ts';
import {
  adaptNode,
  guardValue,
  isInProtocol,
  provideGlobal,
  replaceMeta,
  takesHandler,
} from '../xstate/machine-files.ts';
import { keepOutcomeOrder } from './outcome-order.ts';
import { describeAsync, parseSource, type FileOptions } from '../syntax/parse.ts';
import { insert, listChildren, listNames, type Insertion } from '../syntax/tree.ts';

/** Returns a function expression (`loader/compiled-module.ts`), or throws a `UsageError`. */
export function compileFile(source: string, options: FileOptions): string {
  const { code, tree } = parseSource(source, options);
  const hasMachine = !options.isPackage && usesMachine(source);
  const lines = source.split('\n');
  const top = new Set(
    listChildren(tree).flatMap((one) =>
      one.type === 'VariableDeclaration' ? one.declarations : [],
    ),
  );
  const [insertions, waitEnds] = markFixedWaits(tree, code, options);
  const file: FileState = {
    ...options,
    hasMachine,
    isOwn: false,
    isInTry: false,
    isInFunction: false,
    top,
    lines,
    code,
    insertions,
  };
  instrument(tree, null, file);
  // The block lets the file declare its own `console` or `fetch`.
  const block = `{${insert(code, [...insertions, ...waitEnds])}\n}`;
  const old = `{const structuredClone=${GUARDS}.oldClones['${options.oldRules}'];${block}}`;
  const start = hasMachine ? `require=${GUARDS}.startMachineFile(require);` : '';
  const body = `'use strict';${start}${options.oldRules ? old : block}`;
  const text = `(function(${PARAMETERS.join()}){${body}})`;
  return addEngineGuards(text, options.isPackage ? null : options.toLine);
}

interface FileState extends FileOptions {
  readonly hasMachine: boolean;
  /** True within the call of `protocol`, except in an actor's function. */
  readonly isOwn: boolean;
  /** True within a `try` that may test for a global, and has its own fallback. */
  readonly isInTry: boolean;
  /** False at the top level, and in a function that is called where it is written there. */
  readonly isInFunction: boolean;
  /** The declarators of the top level. */
  readonly top: ReadonlySet<AnyNode | null>;
  readonly lines: readonly string[];
  /** The source without its types. */
  readonly code: string;
  readonly insertions: Insertion[];
}

function instrument(node: AnyNode, parent: AnyNode | null, file: FileState): void {
  const { insertions, isPackage } = file;
  const line = file.toLine(node.loc?.start.line ?? 0);
  const replaced = isPackage ? null : replaceNode(node, parent, file, line);
  if (replaced) return void insertions.push(...replaced);
  const wraps = file.hasMachine || file.isImported ? listWraps(node, parent, file) : [];
  for (const [start] of wraps) insertions.push(start);
  const [loopStart, loopEnd] = guardLoop(node, line, file);
  insertions.push(...loopStart);
  const [before, after] = 'params' in node && !isPackage ? watchParameters(node, line) : [];
  if (before) insertions.push(before);
  if (!isPackage) insertions.push(...keepOutcomeOrder(node));
  const [opening, closing] = instrumentClasses(node, parent);
  insertions.push(...opening);
  const isOwn = file.hasMachine && isInProtocol(node, file.isOwn);
  const isInFunction = file.isInFunction || runsLater(node, parent);
  const mayTest = Boolean(file.oldRules) || !isInFunction;
  const isTry = node.type === 'TryStatement';
  const isInTry = mayTest && (file.isInTry || (isTry && Boolean(node.handler)));
  const reports = isTry && !mayTest ? reportCaught(node, isPackage === true) : [];
  for (const [start] of reports) insertions.push(start);
  const isSame =
    isOwn === file.isOwn && isInTry === file.isInTry && isInFunction === file.isInFunction;
  const inner = isSame ? file : { ...file, isOwn, isInTry, isInFunction };
  for (const child of listChildren(node)) instrument(child, node, inner);
  for (const [, end] of reports) insertions.push(end);
  insertions.push(...closing);
  for (const [, end] of wraps.toReversed()) insertions.push(end);
  if (after) insertions.push(after);
  insertions.push(...loopEnd);
  const isStatement = parent?.type === 'Program' || parent?.type === 'BlockStatement';
  const isWatched = isPackage ? parent?.type === 'Program' && isCounter(node) : isStatement;
  const names = isWatched ? listDeclared(node) : [];
  const isConstant = node.type !== 'VariableDeclaration' || node.kind === 'const';
  if (names.length > 0) insertions.push([node.end, `;${writeWatches(names, isConstant, line)};`]);
}

function runsLater(node: AnyNode, parent: AnyNode | null): boolean {
  if (node.type === 'ClassBody') return true;
  return 'params' in node && !(parent?.type === 'CallExpression' && parent.callee === node);
}

/**
 * Reports each error that a `catch` or a `finally` may swallow
 * (`runtime/environment/caught-refusals.ts`).
 */
function reportCaught(node: TryStatement, isPackage: boolean): [Insertion, Insertion][] {
  const { block, handler, finalizer } = node;
  const report = `catch(${CAUGHT}){throw ${GUARDS}.noteCaught(${CAUGHT},${isPackage})}`;
  const blocks = handler && finalizer ? [block, handler.body] : [block];
  return blocks.map(({ start, end }) => [
    [start, '{try'],
    [end, `${report}}`],
  ]);
}

/** Lists the edits that let an application's code load, from the outermost. */
function listWraps(node: AnyNode, parent: AnyNode | null, file: FileState) {
  return [
    file.hasMachine ? guardValue(node, parent, file.top.has(parent)) : null,
    file.isInTry ? null : provideGlobal(node, parent, file.code),
    adaptNode(node, file.code),
  ].filter((one) => one !== null);
}

/** Returns null for a node that stays. Throws for one that stops the file from loading. */
function replaceNode(
  node: AnyNode,
  parent: AnyNode | null,
  file: FileState,
  line: number,
): Insertion[] | null {
  const isHandler = file.isOwn && takesHandler(parent);
  const defers = file.isImported || (file.hasMachine && !isHandler);
  const meta = defers ? replaceMeta(node) : null;
  if (meta !== null) return [replaceCode(file.code, node, meta)];
  if (defers && isDateFormat(node)) return null;
  const refusal = findRefusal(node, file.lines);
  if (refusal === null) return null;
  const method = 'params' in node ? 'refuseAsync' : 'refuse';
  const call = `${GUARDS}.${method}(${line},${JSON.stringify(refusal)})`;
  const edits = defers ? deferRefusal(node, parent, file.code, call) : null;
  if (edits !== null) return edits;
  throw new UsageError(defers ? TOP_LEVEL_AWAIT : refusal, line);
}

const TOP_LEVEL_AWAIT = 'A file cannot use “await” at its top level. Put it in an async function.';

/** Keeps the line breaks. */
function replaceCode(code: string, at: { start: number; end: number }, text: string): Insertion {
  return [at.start, text + code.slice(at.start, at.end).replace(/[^\n]/g, ''), at.end];
}

function isCounter(node: AnyNode): boolean {
  const init = node.type === 'VariableDeclaration' ? node.declarations[0]?.init : null;
  return init?.type === 'Literal' && typeof init.value === 'number';
}

/** A closure can keep a counter in a parameter. Returns the insertions around the body. */
function watchParameters({ params, body }: FunctionNode, line: number): Insertion[] {
  const names = params.flatMap(listNames).filter((name) => isAssigned(name, body));
  if (names.length === 0) return [];
  const watches = writeWatches(names, false, line);
  if (body.type === 'BlockStatement') return [[body.start + 1, `${watches};`]];
  return [
    [body.start, `(${watches},`],
    [body.end, ')'],
  ];
}

function isAssigned(name: string, node: AnyNode): boolean {
  const isVariable = (one: AnyNode): boolean => one.type === 'Identifier' && one.name === name;
  if (node.type === 'UpdateExpression' && isVariable(node.argument)) return true;
  if (node.type === 'AssignmentExpression' && isVariable(node.left)) return true;
  return listChildren(node).some((child) => isAssigned(name, child));
}

/** Only a date has these methods, and a protocol's date has one fixed format for each. */
function isDateFormat(node: AnyNode): boolean {
  if (node.type !== 'MemberExpression' || node.property.type !== 'Identifier') return false;
  return /^toLocale(?:Date|Time)String$/.test(node.property.name);
}

/** Returns why the node would make a run differ between JavaScript engines, or null. */
function findRefusal(node: AnyNode, lines: readonly string[]): string | null {
  const isAsync = ('async' in node && node.async) || node.type === 'AwaitExpression';
  if (isAsync) return describeAsync(lines[(node.loc?.start.line ?? 0) - 1] ?? '');
  if (node.type === 'MetaProperty' && node.meta.name === 'import')
    return 'A protocol cannot use import.meta.';
  if (node.type !== 'MemberExpression' || node.computed || node.property.type !== 'Identifier')
    return null;
  const { name } = node.property;
  if (!/^localeCompare$|^toLocale/.test(name)) return null;
  const advice = name.endsWith('String')
    ? 'Use toISOString or toFixed.'
    : 'To sort strings, use sort() or <.';
  return `${name} depends on the computer’s language. ${advice}`;
}

/** Puts the call in the place of refused code. Returns null for an `await` outside a function. */
function deferRefusal(
  node: AnyNode,
  parent: AnyNode | null,
  code: string,
  call: string,
): Insertion[] | null {
  if (node.type === 'AwaitExpression') return null;
  if (!('params' in node)) return [replaceCode(code, node, call)];
  const { body } = node;
  const isMethod = parent !== null && 'key' in parent && code[node.start] === '(';
  const start = isMethod ? parent.start : node.start;
  const head = /\basync\b\s*(function\b)?\s*\*?/.exec(code.slice(start, body.start));
  if (head === null) return null;
  const at = start + head.index;
  return [
    replaceCode(code, { start: at, end: at + head[0].length }, `${head[1] ?? ''} `),
    replaceCode(code, body, body.type === 'BlockStatement' ? `{return ${call}}` : call),
  ];
}

function listDeclared(node: AnyNode): string[] {
  if (node.type === 'FunctionDeclaration' || node.type === 'ClassDeclaration')
    return listNames(node.id);
  if (node.type !== 'VariableDeclaration') return [];
  return node.declarations.flatMap(({ id, init }) => {
    const isImport =
      init?.type === 'CallExpression' &&
      'name' in init.callee &&
      /^_?(?:require|interop)/.test(init.callee.name);
    return isImport ? [] : listNames(id);
  });
}

function writeWatches(names: readonly string[], isConstant: boolean, line: number): string {
  const calls = names.map((name) => `${GUARDS}.watch(${line},'${name}',${isConstant},()=>${name})`);
  return `${GUARDS}.outer&&(${calls.join()})`;
}
