/** Limits on the size and depth of untrusted data. They apply before any schema reads it. */

/** Deeper data would overflow the stack of code that walks it. */
const MAX_DEPTH = 200;

export function check(condition: boolean, expected: string): asserts condition {
  if (!condition) throw new Error(`expected ${expected}`);
}

/** Bounds the work of every later walk, even if the data has cycles, shared parts or holes. */
export function checkSize(data: unknown, maxBytes: number): void {
  let bytes = 0;
  const visit = (value: unknown, depth: number): void => {
    bytes += 16 + (typeof value === 'string' ? value.length : 0);
    if (ArrayBuffer.isView(value)) bytes += value.buffer.byteLength;
    check(bytes <= maxBytes, `at most ${maxBytes / 1e6} MB`);
    check(depth <= MAX_DEPTH, `at most ${MAX_DEPTH} levels of nesting`);
    if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value)) return;
    const items = Array.isArray(value) ? value : Object.entries(value).flat();
    for (const item of items) visit(item, depth + 1);
  };
  visit(data, 0);
}
