/** List operations, mostly for hot paths. */

/** Like the method of arrays, which takes about ten times as long in V8. */
export function flatMap<T, U>(items: readonly T[], expand: (item: T) => readonly U[]): U[] {
  const all: U[] = [];
  for (const item of items) for (const one of expand(item)) all.push(one);
  return all;
}

/** Sorts a few numbers in place by insertion, which is faster than calling a comparator. */
export function sortDescending(numbers: number[]): number[] {
  for (let i = 1; i < numbers.length; i++) {
    const number = numbers[i]!;
    let index = i;
    for (; index > 0 && numbers[index - 1]! < number; index--) numbers[index] = numbers[index - 1]!;
    numbers[index] = number;
  }
  return numbers;
}

/**
 * Binary search. Returns the first index below `length` that is not before the place sought, or
 * else `length`.
 */
export function bisect(length: number, isBefore: (index: number) => boolean): number {
  let low = 0;
  let high = length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (isBefore(middle)) low = middle + 1;
    else high = middle;
  }
  return low;
}

export function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, one) => total + one, 0);
}
