/**
 * The probe that finds elements and collects errors. It runs in the page, before the page's own
 * scripts, because WebDriver has no other way to report an error.
 */

/** The visible elements that match a CSS selector, and whose label or text matches a pattern. */
export type Query = readonly [selector: string, pattern: string];

export interface Sighting {
  /** The label or text of each visible element that matches the selector. */
  readonly texts: readonly string[];
  /** Null unless an element also matches the pattern. A canvas must have a drawing. */
  readonly found: {
    readonly x: number;
    readonly y: number;
    /** True if the element is enabled, and a click at this point would reach it. */
    readonly isClickable: boolean;
  } | null;
  readonly errors: readonly string[];
}

const errors: string[] = [];
addEventListener('error', ({ message }) => errors.push(message));
addEventListener('unhandledrejection', ({ reason }) => errors.push(String(reason)));
addEventListener('securitypolicyviolation', ({ violatedDirective, blockedURI }) => {
  errors.push(`The policy ${violatedDirective} blocked ${blockedURI}.`);
});
// React logs the errors that an error boundary catches.
Object.assign(console, { error: (...parts: unknown[]) => errors.push(parts.join(' ')) });
Object.assign(globalThis, { probe: (query: Query) => JSON.stringify(look(query)) });

function look([selector, pattern]: Query): Sighting {
  const shown = [...document.querySelectorAll(selector)].filter(isShown);
  const texts = shown.map(readText);
  const element = shown[texts.findIndex((text) => new RegExp(pattern).test(text))];
  if (!element) return { texts, found: null, errors };
  const { left, top, width, height } = element.getBoundingClientRect();
  const x = Math.round(left + width / 2);
  const y = Math.round(top + height / 2);
  const isClickable =
    element.contains(document.elementFromPoint(x, y)) && !element.matches(':disabled');
  return { texts, found: { x, y, isClickable }, errors };
}

function readText(element: Element): string {
  const text = element instanceof HTMLElement ? element.innerText : element.textContent;
  return (element.getAttribute('aria-label') ?? text).replaceAll(/\s+/g, ' ').trim();
}

function isShown(element: Element): boolean {
  const { width, height } = element.getBoundingClientRect();
  if (width === 0 || height === 0 || getComputedStyle(element).visibility === 'hidden')
    return false;
  return !(element instanceof HTMLCanvasElement) || hasDrawing(element);
}

function hasDrawing(canvas: HTMLCanvasElement): boolean {
  const image = canvas.getContext('2d')?.getImageData(0, 0, canvas.width, canvas.height);
  const pixels = new Uint32Array(image?.data.buffer ?? new ArrayBuffer(0));
  return pixels.some((pixel) => pixel !== pixels[0]);
}
