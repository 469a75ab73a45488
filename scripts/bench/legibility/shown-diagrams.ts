/**
 * The diagrams that the page shows. This code runs in the browser. It reads each scene and its
 * painter from React's tree, so that the page needs no interface for the benchmark.
 */
import type { Box } from '../../../app/model/canvas/geometry.ts';
import type { LayerProps } from '../../../app/model/canvas/Layer.tsx';
import type { TimelineProps } from '../../../app/timeline/props.ts';
import type { SurfaceProps } from '../../../app/timeline/Surface.tsx';
import type { Diagram } from './painting.ts';

export type ShownDiagram = Diagram & Pick<TimelineProps, 'verdicts'>;

export const SURFACE = '[role="img"][aria-label^="Space-time"]';

/** Lists the diagrams within an element, from top to bottom. */
export function listShownDiagrams(within: Element): ShownDiagram[] {
  return [...within.querySelectorAll(SURFACE)].map((surface) => {
    const { scene, trace, verdicts } = findProps<SurfaceProps & TimelineProps>(surface, 'scene');
    // The first canvas has the scene, and the second the playhead.
    const canvas = surface.querySelector('canvas');
    if (!canvas) throw new Error('A diagram has no canvas.');
    const { draw } = findProps<LayerProps>(canvas, 'draw');
    return { scene, trace, verdicts, visible: findVisibleBox(surface), paint: draw };
  });
}

/** The fields of React's own node that lead to the props. */
interface Fiber {
  readonly return: Fiber | null;
  readonly child: Fiber | null;
  readonly sibling: Fiber | null;
  readonly alternate: Fiber | null;
  readonly stateNode: unknown;
  readonly memoizedProps: unknown;
}

/** Returns the props of the nearest component around the element that has this prop. */
function findProps<Props>(element: Element, name: keyof Props): Props {
  const props = listCurrentAncestors(element).map(({ memoizedProps }) => Object(memoizedProps));
  const found: Props | undefined = props.findLast((one) => name in one);
  if (!found) throw new Error(`No component of the diagram has the prop ${String(name)}.`);
  return found;
}

/**
 * Returns the fibers from the root to an element. React keeps two versions of each, and an element
 * may refer to the outdated one. Only the path down from the root has the current versions.
 */
function listCurrentAncestors(element: Element): Fiber[] {
  const key = Object.keys(element).find((name) => name.startsWith('__reactFiber$')) ?? '';
  const ancestors: Fiber[] = [];
  for (let fiber: Fiber | null = Reflect.get(element, key); fiber; fiber = fiber.return) {
    ancestors.unshift(fiber);
  }
  const path: Fiber[] = [Object(ancestors[0]?.stateNode).current];
  for (const wanted of ancestors.slice(1)) {
    let child = path.at(-1)!.child;
    while (child && child !== wanted && child !== wanted.alternate) child = child.sibling;
    if (!child) throw new Error('The diagram is not in the current tree of components.');
    path.push(child);
  }
  return path;
}

/** Returns the part of the window that no ancestor clips, relative to the surface. */
function findVisibleBox(surface: Element): Box {
  const boxes: Box[] = [{ left: 0, top: 0, right: innerWidth, bottom: innerHeight }];
  for (let one = surface.parentElement; one && one !== document.body; one = one.parentElement) {
    if (getComputedStyle(one).overflow !== 'visible') boxes.push(one.getBoundingClientRect());
  }
  const { x, y } = surface.getBoundingClientRect();
  return {
    left: Math.max(...boxes.map(({ left }) => left)) - x,
    right: Math.min(...boxes.map(({ right }) => right)) - x,
    top: Math.max(...boxes.map(({ top }) => top)) - y,
    bottom: Math.min(...boxes.map(({ bottom }) => bottom)) - y,
  };
}
