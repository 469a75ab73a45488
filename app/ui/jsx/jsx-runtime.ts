/**
 * Custom JSX runtime. Every text node that has siblings gets its own element, so that browser
 * translation cannot break React.
 *
 * A translator replaces text nodes with its own elements. React still refers to the old text node.
 * It keeps updating the detached node, and throws when it inserts before the node or removes it. A
 * text that is an element's only child is safe, because React then sets the element's whole
 * content. Other texts are wrapped:
 *
 *     <b>{name}</b> is {state}.     <b>A</b><own-text> is waiting.</own-text>
 *
 * A component must therefore return elements, never a bare string. Every browser test checks this.
 */
import { createElement, Fragment, type ElementType, type ReactNode } from 'react';
import * as react from 'react/jsx-runtime';

export { Fragment };
export type { JSX } from 'react/jsx-runtime';

interface Props {
  readonly children?: ReactNode;
}

export function jsx(type: ElementType, props: Props, key?: string) {
  return react.jsx(type, withOwnTexts(type, props), key);
}

/** Variant for static children, which need no keys. */
export function jsxs(type: ElementType, props: Props, key?: string) {
  return react.jsxs(type, withOwnTexts(type, props), key);
}

export function withOwnTexts(type: ElementType, props: Props): Props {
  const { children } = props;
  if (isText(children)) {
    // A fragment's text will have siblings in the parent element.
    return type === Fragment ? { ...props, children: wrapText(type, String(children)) } : props;
  }
  if (!Array.isArray(children)) return props;
  const nodes: readonly ReactNode[] = children;
  if (!nodes.some((node) => isText(node) || Array.isArray(node))) return props;
  if (type !== Fragment && nodes.every((node) => isText(node) || isEmptyNode(node))) {
    return { ...props, children: nodes.filter(isText).join('') };
  }
  return { ...props, children: wrapChildren(type, nodes) };
}

/** Joins adjacent texts and wraps them. Other children keep their index, which React relies on. */
function wrapChildren(type: ElementType, nodes: readonly ReactNode[]): readonly ReactNode[] {
  const placed: ReactNode[] = [...nodes];
  let first = -1;
  nodes.forEach((node, index) => {
    if (isText(node)) {
      if (first < 0) first = index;
      else placed[index] = null;
      placed[first] = first === index ? String(node) : `${String(placed[first])}${String(node)}`;
    } else if (!isEmptyNode(node)) {
      first = -1;
      if (Array.isArray(node)) placed[index] = wrapChildren(type, node as readonly ReactNode[]);
    }
  });
  return placed.map((node, index) => (isText(node) ? wrapText(type, String(node), index) : node));
}

/**
 * White space is not wrapped. It is never translated, and a wrapper would add a gap in a flex row.
 */
function wrapText(type: ElementType, text: string, index = 0): ReactNode {
  if (text.trim() === '') return text;
  const element = type === 'text' || type === 'tspan' ? 'tspan' : 'own-text';
  return createElement(element, { key: `text ${index}` }, text);
}

function isText(node: ReactNode): node is string | number {
  return typeof node === 'string' || typeof node === 'number';
}

function isEmptyNode(node: ReactNode): node is null | undefined | boolean {
  return node === null || node === undefined || typeof node === 'boolean';
}
