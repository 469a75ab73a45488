/**
 * Observed behaviour of the real classes on CPython 3.11.7. Calls were made one at a time, each
 * after all threads had settled.
 */

export interface Sequence {
  readonly name: string;
  readonly steps: readonly (readonly string[])[];
}

/** Parses a table in which each sequence has a name followed by one line of columns per call. */
export function parseSequences(table: string): readonly Sequence[] {
  return table
    .split(/\n(?= {2}\S)/)
    .filter((text) => text.trim() !== '')
    .map((text) => {
      const [name = '', ...lines] = text.trim().split('\n');
      return { name, steps: lines.map((line) => line.trim().split(/ {2,}/)) };
    });
}

/**
 * `RWLock` results. The columns are the call, `rwlock` and `writers_waiting`, and the state of the
 * threads. *Stuck* means that a correct program has no call left that would free the waiters.
 */
export const RWLOCK_ANSWERS = `
  two readers share
    R1 read      1 0  reading R1
    R2 read      2 0  reading R1, R2
    R1 release   1 0  reading R2
    R2 release   0 0
  a writer keeps a reader out
    W write     -1 0  writing W
    R read      -1 0  writing W; waiting R
    W release    1 0  reading R
    R release    0 0
  the last reader lets the writer in
    R1 read      1 0  reading R1
    R2 read      2 0  reading R1, R2
    W write      2 1  reading R1, R2; waiting W
    R1 release   1 1  reading R2; waiting W
    R2 release  -1 0  writing W
    W release    0 0
  a waiting writer stops new readers
    R1 read      1 0  reading R1
    W write      1 1  reading R1; waiting W
    R2 read      1 1  reading R1; waiting W, R2
    R1 release  -1 0  writing W; waiting R2
    W release    1 0  reading R2
    R2 release   0 0
  writers in order, readers last
    W1 write    -1 0  writing W1
    W2 write    -1 1  writing W1; waiting W2
    R read      -1 1  writing W1; waiting W2, R
    W3 write    -1 2  writing W1; waiting W2, R, W3
    W1 release  -1 1  writing W2; waiting R, W3
    W2 release  -1 0  writing W3; waiting R
    W3 release   1 0  reading R
    R release    0 0
  a reader starves while writers overlap
    W1 write    -1 0  writing W1
    R read      -1 0  writing W1; waiting R
    W2 write    -1 1  writing W1; waiting R, W2
    W1 release  -1 0  writing W2; waiting R
    W1 write    -1 1  writing W2; waiting R, W1
    W2 release  -1 0  writing W1; waiting R
    W2 write    -1 1  writing W1; waiting R, W2
    W1 release  -1 0  writing W2; waiting R
  nested read, no writer
    R read       1 0  reading R
    R read       2 0  reading R 2 times
    R release    1 0  reading R
    R release    0 0
  nested read, writer waiting: deadlock
    R read       1 0  reading R
    W write      1 1  reading R; waiting W
    R read       1 1  reading R; waiting W, R; stuck
  write then read, same thread: deadlock
    W write     -1 0  writing W
    W read      -1 0  writing W; waiting W; stuck
  write twice, same thread: deadlock
    W write     -1 0  writing W
    W write     -1 1  writing W; waiting W; stuck
  sole reader promotes at once
    P read       1 0  reading P
    P promote   -1 0  writing P
    P release    0 0
  promote waits for the other reader
    P read       1 0  reading P
    R read       2 0  reading P, R
    P promote    1 1  reading R; waiting P
    R release   -1 0  writing P
    P release    0 0
  double promote: the second wins at once
    P1 read      1 0  reading P1
    P2 read      2 0  reading P1, P2
    P1 promote   1 1  reading P2; waiting P1
    P2 promote  -1 1  writing P2; waiting P1
    P2 release  -1 0  writing P1
    P1 release   0 0
  promote overtakes a waiting writer
    P read       1 0  reading P
    W write      1 1  reading P; waiting W
    P promote   -1 1  writing P; waiting W
    P release   -1 0  writing W
    W release    0 0
  a writer gets in between read and promoted write
    P read       1 0  reading P
    R read       2 0  reading P, R
    W write      2 1  reading P, R; waiting W
    P promote    1 2  reading R; waiting W, P
    R release   -1 1  writing W; waiting P
    W release   -1 0  writing P
    P release    0 0
  nested read then promote: deadlock
    P read       1 0  reading P
    P read       2 0  reading P 2 times
    P promote    1 1  reading P; waiting P; stuck
  promote without a read lock: waits forever
    X promote   -1 1  waiting X; stuck
  demote lets readers in
    W write     -1 0  writing W
    R read      -1 0  writing W; waiting R
    W demote     2 0  reading R, W
    W release    1 0  reading R
    R release    0 0
  demote with a writer waiting: readers stay out
    W1 write    -1 0  writing W1
    W2 write    -1 1  writing W1; waiting W2
    R read      -1 1  writing W1; waiting W2, R
    W1 demote    1 1  reading W1; waiting W2, R
    W1 release  -1 0  writing W2; waiting R
    W2 release   1 0  reading R
    R release    0 0
  demote by a reader loses a count: reader and writer together
    R1 read      1 0  reading R1
    R2 read      2 0  reading R1, R2
    R1 demote    1 0  reading R1, R2
    R1 release   0 0  reading R2
    W write     -1 0  reading R2; writing W
  release of a free lock: looks write-locked, next release heals
    X release   -1 0
    R read      -1 0  waiting R; stuck
    X release    1 0  reading R
    R release    0 0
  release by a stranger: reader and writer together
    R read       1 0  reading R
    X release    0 0  reading R
    W write     -1 0  reading R; writing W
  release by a stranger frees a writer's lock: two writers
    W1 write    -1 0  writing W1
    X release    0 0  writing W1
    W2 write    -1 0  writing W1, W2
`;

/**
 * `Lock` and `RLock` results. The columns are the call (`try` is non-blocking), the lock's state or
 * its owner and count, and the return value or exception.
 */
export const PYTHON_ANSWERS = `
  Lock: nested acquire waits for itself
    A acquire       locked  true
    A acquire       locked  waits
  Lock: another thread may release it, and that ends the nested wait
    A acquire       locked  true
    A acquire       locked  waits
    B release       locked  ok, then A
  Lock: try and timeout
    A acquire       locked  true
    B try           locked  false
    B acquire 50ms  locked  false
    A release       free    ok
    B try           locked  true
  Lock: released twice
    A acquire       locked  true
    A release       free    ok
    A release       free    RuntimeError: release unlocked lock
  Lock: wrong arguments
    A try 50ms      free    ValueError: can't specify a timeout for a non-blocking call
    A acquire -2    free    ValueError: timeout value must be positive
  RLock: nested acquire counts
    A acquire       A 1     true
    A acquire       A 2     true
    A release       A 1     ok
    A release       free    ok
  RLock: released once of two: still held
    A acquire       A 1     true
    A acquire       A 2     true
    A release       A 1     ok
    B try           A 1     false
    B acquire       A 1     waits
    A release       B 1     ok, then B
    B release       free    ok
  RLock: release by a stranger
    A acquire       A 1     true
    B release       A 1     RuntimeError: cannot release un-acquired lock
    A release       free    ok
  RLock: released once too often
    A acquire       A 1     true
    A release       free    ok
    A release       free    RuntimeError: cannot release un-acquired lock
  RLock: the owner's try succeeds, a stranger's does not
    A acquire       A 1     true
    A try           A 2     true
    B try           A 2     false
    B acquire 50ms  A 2     false
    A release       A 1     ok
    A release       free    ok
    B try           B 1     true
  RLock: release while free
    B release       free    RuntimeError: cannot release un-acquired lock
  RLock: hand-over
    A acquire       A 1     true
    B acquire       A 1     waits
    A release       B 1     ok, then B
    A try           B 1     false
    B release       free    ok
    A try           A 1     true
`;
