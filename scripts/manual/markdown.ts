/** Markdown as a syntax tree of HTML, with GitHub's tables and heading ids. */
import type { Element, Nodes, Root } from 'hast';
import rehypeSlug from 'rehype-slug';
import remarkGfm from 'remark-gfm';
import remarkParse from 'remark-parse';
import remarkRehype from 'remark-rehype';
import { unified } from 'unified';

export interface CodeBlock {
  readonly element: Element;
  readonly language: string;
  /** The file name after the language, or ''. */
  readonly name: string;
  readonly text: string;
}

const parser = unified().use(remarkParse).use(remarkGfm).use(remarkRehype).use(rehypeSlug);

export function parseMarkdown(text: string): Root {
  return parser.runSync(parser.parse(text));
}

/** Returns the elements with one of these tags, in document order. */
export function findElements(node: Nodes, ...tags: readonly string[]): Element[] {
  if (!('children' in node)) return [];
  const inner = node.children.flatMap((child) => findElements(child, ...tags));
  return node.type === 'element' && tags.includes(node.tagName) ? [node, ...inner] : inner;
}

export function getText(node: Nodes): string {
  if (node.type === 'text') return node.value;
  return 'children' in node ? node.children.map(getText).join('') : '';
}

export function listCodeBlocks(node: Nodes): CodeBlock[] {
  return findElements(node, 'pre').map((element) => {
    const [code] = findElements(element, 'code');
    const language = String(code?.properties['className'] ?? '').replace('language-', '');
    return { element, language, name: code?.data?.meta ?? '', text: getText(element) };
  });
}
