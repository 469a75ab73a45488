/**
 * Animation frame loop, the only one in the app. Each frame advances the animations and then runs
 * the scheduled draws. When neither remains, the loop notifies its idle listeners, which set
 * `data-idle`.
 */

/** Advances an animation to a time in milliseconds. Returns false when the animation has ended. */
export type Advance = (now: number) => boolean;

export type DrawFrame = () => void;

const moving = new Set<Advance>();
const resting = new Set<() => void>();
let drawings = new Set<DrawFrame>();
let frame = 0;

/** Calls `advance` on every frame until it returns false or the returned function is called. */
export function onEveryFrame(advance: Advance): () => void {
  moving.add(advance);
  ask();
  return () => {
    moving.delete(advance);
  };
}

/** Draws once on the next frame, after the animations. Repeated requests are coalesced. */
export function drawOnNextFrame(draw: DrawFrame): void {
  drawings.add(draw);
  ask();
}

/** Cancels a scheduled draw. */
export function forgetDrawing(draw: DrawFrame): void {
  drawings.delete(draw);
}

/** Calls back whenever the loop becomes idle. Returns a function that unsubscribes. */
export function onRest(callback: () => void): () => void {
  resting.add(callback);
  return () => {
    resting.delete(callback);
  };
}

function ask(): void {
  if (frame === 0) frame = requestAnimationFrame(pass);
}

/** `frame` stays non-zero during the pass, so that new requests do not schedule a second frame. */
function pass(now: number): void {
  for (const advance of [...moving]) {
    if (moving.has(advance) && !attempt(() => advance(now))) moving.delete(advance);
  }
  const due = drawings;
  drawings = new Set();
  for (const draw of due) attempt(draw);
  frame = 0;
  if (moving.size > 0 || drawings.size > 0) return ask();
  for (const callback of [...resting]) attempt(callback);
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
