/** The manual's examples: which code blocks the page can open, and the tutorial's steps. */
import type { Element, Root } from 'hast';
import type { TutorialStep } from '../../app/routes/docs/manual.ts';
import { findElements, getText, listCodeBlocks, type CodeBlock } from './markdown.ts';

/** A `file` is a history, a recording, or a file of another tool. */
export type ExampleKind = 'protocol' | 'run' | 'course' | 'sketch' | 'file';

/** Returns null for a block that is not a whole file, or that the page cannot open. */
export function classifyExample({ language, name, text }: CodeBlock): ExampleKind | null {
  if (language === 'sketch') return 'sketch';
  if (name === '') return null;
  if (language === 'ts') {
    const importsFile = text.includes("from './");
    return text.includes('export default protocol') && !importsFile ? 'protocol' : null;
  }
  if (!['json', 'jsonl', 'clojure', 'text'].includes(language)) return null;
  const format = /"format": "lightcone-(\w+)"/.exec(text)?.[1];
  if (format === 'answers' || name === 'package.json') return null;
  return format === 'run' ? 'run' : format === 'pack' ? 'course' : 'file';
}

export interface StepSection extends TutorialStep {
  /** The step's last `ts` block, or else its heading. */
  readonly anchor: Element;
}

/**
 * Returns the sections with a numbered heading. The first `ts` block is a whole file, and each
 * later one goes before that file's last line.
 */
export function listTutorialSteps(tree: Root): StepSection[] {
  const steps: StepSection[] = [];
  let lines: readonly string[] = [];
  let isInStep = false;
  for (const element of findElements(tree, 'h2', 'pre')) {
    if (element.tagName === 'h2') {
      isInStep = /^\d+\. /.test(getText(element));
      if (isInStep) steps.push({ source: joinLines(lines), line: 0, anchor: element });
    }
    const [block] = listCodeBlocks(element);
    const step = steps.at(-1);
    if (!isInStep || !step || !block) continue;
    const [, variant] = /--variant (\S+)/.exec(block.text) ?? [];
    if (variant !== undefined) steps[steps.length - 1] = { ...step, variant };
    if (block.language !== 'ts') continue;
    const added = block.text.trimEnd().split('\n');
    const line = step.line || lines.length + 1;
    const indented = added.map((text) => text && `  ${text}`);
    lines = lines.length === 0 ? added : lines.toSpliced(-1, 0, '', ...indented);
    steps[steps.length - 1] = { ...step, source: joinLines(lines), line, anchor: element };
  }
  return steps;
}

function joinLines(lines: readonly string[]): string {
  return `${lines.join('\n')}\n`;
}
