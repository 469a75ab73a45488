/** Packed lines: forms that only keep the formatter from giving each item a line of its own. */
import type { ESTree } from 'vite';
import { lineAt, visit } from './code.ts';
import { isSource, type Finding } from './finding.ts';

/** Loading a syntax tree is slow, so only files with one of these texts get one. */
const CANDIDATE = /\]\s*(?::[^=;]*)?=\s*\[|\.\.\.\{/;

export function checkPacking(path: string, source: string): readonly Finding[] {
  if (!isSource(path) || path.includes('/testdata/') || !CANDIDATE.test(source)) return [];
  const findings: Finding[] = [];
  const report = ({ start }: ESTree.Node, sentence: string): void => {
    findings.push({ path, line: lineAt(source, start), sentence });
  };
  const listTexts = (nodes: readonly (ESTree.Node | null)[]): string[] =>
    nodes.map((node) => (node ? source.slice(node.start, node.end) : ''));
  visit(path, source, {
    VariableDeclarator: (node) => {
      if (node.id.type !== 'ArrayPattern' || listItems(node.init) === null) return;
      report(node, 'a packed declaration; declare one name per line');
    },
    AssignmentExpression: (node) => {
      const values = listItems(node.right);
      if (node.left.type !== 'ArrayPattern' || values === null) return;
      if (isSimultaneous(listTexts(node.left.elements), listTexts(values))) return;
      report(node, 'a packed assignment; assign one name per line');
    },
    ObjectExpression: ({ properties }) => {
      for (const field of properties) {
        if (field.type !== 'SpreadElement' || field.argument.type !== 'ObjectExpression') continue;
        report(field, 'packed fields; list them in the outer object');
      }
    },
  });
  return findings;
}

/** Returns the items of an array literal whose length is fixed, or else null. */
function listItems(node: ESTree.Expression | null): readonly (ESTree.Node | null)[] | null {
  if (node?.type === 'TSAsExpression') return listItems(node.expression);
  if (node?.type !== 'ArrayExpression') return null;
  return node.elements.some((item) => item?.type === 'SpreadElement') ? null : node.elements;
}

/** True if a value reads an earlier target, as in a swap. Separate lines would differ. */
function isSimultaneous(targets: readonly string[], values: readonly string[]): boolean {
  return targets.some((target, index) => {
    const [name = ''] = /^[\w$.]+/.exec(target) ?? [];
    const isRead = new RegExp(`(?<![\\w$.])${name.replaceAll(/[$.]/g, '\\$&')}(?![\\w$])`);
    return values.slice(index + 1).some((value) => isRead.test(value));
  });
}
