/**
 * Renders one Markdown file for the page. Links between files become routes, an address in
 * backticks becomes a link, and an example gets the address that opens it. The page builds its
 * elements from the tree, so no HTML text is ever inserted.
 */
import { posix } from 'node:path';
import type { Element, Nodes, Root } from 'hast';
import rehypeHighlight from 'rehype-highlight';
import { unified } from 'unified';
import type { Heading, ManualPage, Passage } from '../../app/routes/docs/manual.ts';
import { toManualHash, TUTORIAL } from '../../app/ui/page/manual-address.ts';
import { assert } from '../../sim-core/base/assert.ts';
import { writeSketchLink } from '../../sim-core/sketches/notation/link.ts';
import { readSketch } from '../../sim-core/sketches/read.ts';
import { writeLink } from '../../sim-core/spec/link.ts';
import { readRunFile } from '../../sim-core/spec/run-file.ts';
import { fileToLink } from '../../sim-core/teaching/file-to-link.ts';
import { toPagePath } from './contents.ts';
import { classifyExample, listTutorialSteps, type ExampleKind } from './examples.ts';
import { listLocalLinks } from './links.ts';
import { findElements, getText, listCodeBlocks, parseMarkdown } from './markdown.ts';
import type { CodeBlock } from './markdown.ts';
import { PICTURED_LESSONS } from './pictured-lessons.ts';

export interface RenderedPage {
  readonly page: ManualPage;
  readonly summary: string;
  readonly passages: readonly Passage[];
  /** The images and other files that the page links to. Its tree has `file:<index>` for each. */
  readonly files: readonly string[];
}

/** Students can read the page, so model answers come after this comment. */
const END_OF_PAGE = /^<!-- The page omits the rest of this file\. -->/m;

/** @param read returns the text of a file, by its path from the repository's root */
export function renderPage(file: string, read: (file: string) => string): RenderedPage {
  const path = toPagePath(file);
  const tree = parseMarkdown(read(file).split(END_OF_PAGE)[0] ?? '');
  const heading = tree.children.shift();
  assert(heading?.type === 'element' && heading.tagName === 'h1', `${file} starts with a title`);
  const title = getText(heading);
  const passages = listPassages(tree, path, title);
  const { files, protocols } = rewriteLinks(file, tree);
  linkAddresses(tree);
  const steps = path === TUTORIAL ? listTutorialSteps(tree) : [];
  steps.forEach(({ anchor }, index) => (anchor.properties['dataStep'] = index + 1));
  const examples = markExamples(tree, path);
  for (const protocol of protocols) examples[posix.basename(protocol)] = read(protocol);
  highlighter.runSync(tree);
  removePositions(tree);
  const headings = findElements(tree, 'h2').map(toHeading);
  const [opening] = findElements(tree, 'p');
  const lessons = files.flatMap((one) => PICTURED_LESSONS[posix.basename(one, '.png')] ?? []);
  const tutorial = steps.map(({ anchor: _, ...step }) => step);
  return {
    page: { title, tree, headings, examples, lessons, steps: tutorial },
    summary: (opening ? getText(opening) : '').replace(/(?<=\.) [^]*/, ''),
    passages,
    files,
  };
}

/** Returns the address in a piece of inline code, unless it has a placeholder. */
function findAddress(code: string): string | null {
  return /^#\/[\w/?=&.,:%+~-]*$/.test(code) && !code.endsWith('=') ? code : null;
}

/** EDN's keywords, strings, numbers and `nil` are spelt as in Ruby, whose grammar is built in. */
const highlighter = unified().use(rehypeHighlight, { aliases: { json: 'jsonl', ruby: 'clojure' } });

function toHeading(element: Element): Heading {
  return { id: String(element.properties['id']), text: getText(element) };
}

function listPassages(tree: Root, path: string, page: string): Passage[] {
  const sections: { heading: Heading | null; texts: string[] }[] = [{ heading: null, texts: [] }];
  for (const node of tree.children) {
    const isHeading = node.type === 'element' && /^h\d$/.test(node.tagName);
    if (isHeading) sections.push({ heading: toHeading(node), texts: [] });
    else sections.at(-1)?.texts.push(getText(node));
  }
  return sections.map(({ heading, texts }) => {
    return { path, page, heading, text: texts.join(' ').replace(/\s+/g, ' ').trim() };
  });
}

/** Returns the linked files that are not pages. A protocol opens in the playground. */
function rewriteLinks(file: string, tree: Root): { files: string[]; protocols: string[] } {
  const files: string[] = [];
  const protocols: string[] = [];
  for (const { element, target, section } of listLocalLinks(file, tree)) {
    const { properties, tagName } = element;
    if (target.endsWith('.md')) {
      const path = toPagePath(target);
      properties['href'] = toManualHash(path && section ? `${path}#${section}` : path);
    } else if (/^examples\/.*\.ts$/.test(target)) {
      protocols.push(target);
      properties['href'] = toPlaygroundHash(toPagePath(file), posix.basename(target));
    } else {
      properties[tagName === 'a' ? 'href' : 'src'] = `file:${files.push(target) - 1}`;
      if (tagName === 'a') properties['download'] = posix.basename(target);
    }
  }
  return { files, protocols };
}

function toPlaygroundHash(path: string, name: string): string {
  return `#/playground?page=${path}&example=${name}`;
}

function linkAddresses(parent: Root | Element): void {
  parent.children.forEach((child, index) => {
    if (child.type !== 'element' || ['a', 'pre'].includes(child.tagName)) return;
    const href = child.tagName === 'code' ? findAddress(getText(child)) : null;
    if (href === null) return linkAddresses(child);
    const link: Element = {
      type: 'element',
      tagName: 'a',
      properties: { href },
      children: [child],
    };
    parent.children[index] = link;
  });
}

/** Returns the examples whose address does not contain them. */
function markExamples(tree: Root, path: string): Record<string, string> {
  const examples: Record<string, string> = {};
  for (const block of listCodeBlocks(tree)) {
    const { properties } = block.element;
    const kind = 'dataStep' in properties ? null : classifyExample(block);
    if (block.name !== '') properties['dataName'] = block.name;
    if (kind === null) continue;
    if (kind === 'protocol' || kind === 'file') examples[block.name] = block.text;
    properties['dataHref'] = toExampleHash(kind, block, path);
    properties['dataAction'] = ACTIONS[kind];
  }
  return examples;
}

const ACTIONS: Readonly<Record<ExampleKind, string>> = {
  protocol: 'Open in the playground',
  run: 'Open as a run',
  file: 'Open as a run',
  course: 'Open the course',
  sketch: 'Open the sketch',
};

function toExampleHash(kind: ExampleKind, { name, text }: CodeBlock, path: string): string {
  if (kind === 'protocol') return toPlaygroundHash(path, name);
  if (kind === 'file') return `${toManualHash(path)}?example=${name}`;
  if (kind === 'sketch') {
    assert(readSketch(text).ok, `each sketch in ${path} is valid`);
    return writeSketchLink({ text: text.trimEnd() });
  }
  const read = kind === 'run' ? readRunFile(text) : fileToLink(text);
  assert(read.ok, `${name} in ${path} is valid`);
  const { value } = read;
  if (typeof value === 'string') return value;
  return writeLink({ ...value, view: { ask: false, ...value.view } });
}

function removePositions(node: Nodes): void {
  delete node.position;
  delete node.data;
  if ('children' in node) node.children.forEach(removePositions);
}
