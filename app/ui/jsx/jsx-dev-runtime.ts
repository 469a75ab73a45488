/** Development version of the JSX runtime. It also passes source locations to React. */
import type { ElementType } from 'react';
import * as react from 'react/jsx-dev-runtime';
import { withOwnTexts } from './jsx-runtime.ts';

export { Fragment } from 'react';
export type { JSX } from 'react/jsx-runtime';

type JsxDevArgs = Parameters<typeof react.jsxDEV>;

export function jsxDEV(type: ElementType, props: JsxDevArgs[1], ...rest: Rest) {
  const [key, isStatic, ...location] = rest;
  const own = withOwnTexts(type, props as object);
  // Several texts become one, and React reports static children that are not an array.
  return react.jsxDEV(type, own, key, isStatic && Array.isArray(own.children), ...location);
}

/** The remaining arguments: the key, the static-children flag and the source location. */
type Rest = JsxDevArgs extends [unknown, unknown, ...infer More] ? More : never;
