/** Reading Go's crash reports. */
import { expect, it } from 'vitest';
import { describeExit, findLocation } from './crash.ts';

const TRACEBACK = `
goroutine 7 [running]:
example.com/node/lib.Run()
\texample.com/node/lib@v1.0.0/node.go:9 +0x4
example.com/node/store.(*Store).Get(...)
\texample.com/node/store/store.go:12
main.main()
\t./main.go:30 +0x2
`;

it.each([
  [2, `panic: an old one\npanic: boom\n\tpanic: again\n${TRACEBACK}`, 'panicked: boom'],
  [1, `panic: recovered\n${TRACEBACK}2026/01/01 00:00:00 bad\n`, 'exited with code 1 after “bad”'],
  [0, 'done\n', 'exited with code 0'],
])('finds the telling line after exit code %i', (code, stderr, text) => {
  expect(describeExit({ code, stderr })).toEqual({ kind: 'crash', text });
});

it('does not blame the program for what js/wasm lacks', () => {
  const stderr = 'open a.log: syscall.Open: O_SYNC is not supported by js/wasm\n';
  expect(describeExit({ code: 1, stderr }).kind).toBe('unsupported');
});

it('finds the innermost call in the user’s source, and only in the first goroutine', () => {
  expect(findLocation(TRACEBACK, 'example.com/node')).toBe('store/store.go:12');
  expect(findLocation(TRACEBACK, '')).toBe('main.go:30');
  expect(
    findLocation(`goroutine 1 [running]:\nos.Exit()\n\tos/proc.go:1\n${TRACEBACK}`, ''),
  ).toBeNull();
});
