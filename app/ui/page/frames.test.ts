import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { drawOnNextFrame, cancelDraw, onEveryFrame, onFramesIdle } from './frames.ts';

let requests: FrameRequestCallback[] = [];

beforeEach(() => {
  vi.stubGlobal('requestAnimationFrame', (callback: FrameRequestCallback) =>
    requests.push(callback),
  );
});

afterEach(() => {
  while (requests.length > 0) frame(0);
  vi.unstubAllGlobals();
});

it('advances before drawing, and coalesces repeated draws', () => {
  const log: string[] = [];
  const draw = () => void log.push('draw');
  drawOnNextFrame(draw);
  drawOnNextFrame(draw);
  onEveryFrame((now) => {
    log.push(`advance to ${now}`);
    return false;
  });
  frame(16);
  expect(log).toEqual(['advance to 16', 'draw']);
});

it('requests one frame at a time, and none when idle', () => {
  const stop = onEveryFrame(() => true);
  drawOnNextFrame(() => {});
  expect(requests).toHaveLength(1);
  frame(16);
  expect(requests).toHaveLength(1);
  stop();
  frame(32);
  expect(requests).toHaveLength(0);
});

it('draws an animation’s request in this frame, and a draw’s in the next', () => {
  const log: string[] = [];
  onEveryFrame(() => {
    drawOnNextFrame(() => {
      log.push('first');
      drawOnNextFrame(() => void log.push('second'));
    });
    return false;
  });
  frame(16);
  expect(log).toEqual(['first']);
  frame(32);
  expect(log).toEqual(['first', 'second']);
});

it('reports a failing task and runs the others', () => {
  const reported = vi.fn<(thrown: unknown) => void>();
  vi.stubGlobal('reportError', reported);
  const log: string[] = [];
  onEveryFrame(() => {
    throw new Error('moved wrongly');
  });
  drawOnNextFrame(() => {
    throw new Error('drawn wrongly');
  });
  drawOnNextFrame(() => void log.push('drawn'));
  frame(16);
  drawOnNextFrame(() => void log.push('drawn again'));
  frame(32);
  expect(log).toEqual(['drawn', 'drawn again']);
  expect(reported.mock.calls.map(([thrown]) => String(thrown))).toEqual([
    'Error: moved wrongly',
    'Error: drawn wrongly',
  ]);
});

it('calls idle listeners only when all animations have ended', () => {
  const onIdle = vi.fn<() => void>();
  const stop = onFramesIdle(onIdle);
  let left = 2;
  onEveryFrame(() => --left > 0);
  frame(16);
  expect(onIdle).not.toHaveBeenCalled();
  frame(32);
  expect(onIdle).toHaveBeenCalledOnce();
  stop();
});

it('cancels a scheduled draw', () => {
  const draw = vi.fn<() => void>();
  drawOnNextFrame(draw);
  cancelDraw(draw);
  frame(16);
  expect(draw).not.toHaveBeenCalled();
});

function frame(now: number): void {
  const due = requests;
  requests = [];
  for (const callback of due) callback(now);
}
