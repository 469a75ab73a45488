/**
 * The sandbox's time limits, tested with a fake frame. `e2e/playground/sandbox.test.ts` has real
 * ones.
 */
import { afterEach, expect, it, vi } from 'vitest';
import { Sandbox } from './sandbox.ts';

const port = vi.hoisted(() => ({ postMessage() {}, onmessage(_: { data: unknown }) {} }));
vi.mock('./frame.ts', () => ({ takeFrame: () => ({ port, close() {} }), closeSpareFrame() {} }));

afterEach(() => void vi.useRealTimers());

it('waits longer for each frame’s first response, which includes the compilation', () => {
  vi.useFakeTimers();
  const onFailure = vi.fn();
  const sandbox = new Sandbox({ code: '', engine: 'confirmed', onBusy() {}, onFailure });
  const request = (id: number) =>
    sandbox.postMessage({ type: 'lesson', id, scenario: 'mine', code: '' });
  const countFailuresAfter = (seconds: number) => {
    vi.advanceTimersByTime(seconds * 1000);
    return onFailure.mock.calls.length;
  };
  request(1);
  port.onmessage({ data: null });
  expect(countFailuresAfter(29)).toBe(0);
  port.onmessage({ data: { type: 'inputError', id: 1, error: 'A mistake.' } });
  request(2);
  expect(countFailuresAfter(10)).toBe(1);
  request(3);
  port.onmessage({ data: null });
  expect(countFailuresAfter(29)).toBe(1);
  expect(countFailuresAfter(1)).toBe(2);
});
