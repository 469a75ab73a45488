/**
 * Animation frame loop, the only one in the app. Each frame advances the animations and then runs
 * the scheduled draws. When neither remains, the loop notifies its idle listeners, which set
 * `data-idle`.
 */

/** Advances an animation to a time in milliseconds. Returns false when the animation has ended. */
export type Advance = (now: number) => boolean;

export type DrawFrame = () => void;

const animations = new Set<Advance>();
const idleListeners = new Set<() => void>();
let drawings = new Set<DrawFrame>();
let frame = 0;

/** Calls `advance` on every frame until it returns false or the returned function is called. */
export function onEveryFrame(advance: Advance): () => void {
  animations.add(advance);
  requestFrame();
  return () => {
    animations.delete(advance);
  };
}

/** Draws once on the next frame, after the animations. Repeated requests are coalesced. */
export function drawOnNextFrame(draw: DrawFrame): void {
  drawings.add(draw);
  requestFrame();
}

/** Cancels a scheduled draw. */
export function cancelDraw(draw: DrawFrame): void {
  drawings.delete(draw);
}

/** Calls back whenever the loop becomes idle. Returns a function that unsubscribes. */
export function onFramesIdle(callback: () => void): () => void {
  idleListeners.add(callback);
  return () => {
    idleListeners.delete(callback);
  };
}

function requestFrame(): void {
  if (frame === 0) frame = requestAnimationFrame(runFrame);
}

/** `frame` stays non-zero during the pass, so that new requests do not schedule a second frame. */
function runFrame(now: number): void {
  for (const advance of [...animations]) {
    if (animations.has(advance) && !attempt(() => advance(now))) animations.delete(advance);
  }
  const due = drawings;
  drawings = new Set();
  for (const draw of due) attempt(draw);
  frame = 0;
  if (animations.size > 0 || drawings.size > 0) return requestFrame();
  for (const callback of [...idleListeners]) attempt(callback);
}

/** Reports an exception as an uncaught error, and lets the other tasks run. */
function attempt<T>(task: () => T): T | undefined {
  try {
    return task();
  } catch (thrown) {
    reportError(thrown);
    return undefined;
  }
}
