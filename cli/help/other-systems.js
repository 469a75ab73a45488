/** Entries of the command table: the commands for other systems' files and programs. */
import { CORES, flag, JSON_OUTPUT, list, PORT, SHARD, value } from './entry.js';

/** @import { Entry } from './entry.js' */

const HISTORY_OPTIONS = [
  value(
    'consistency',
    'c',
    '`sequential`, `causal`, `weak-causal`, or isolation levels such as `repeatable-read`',
    'linearizable; strict-serializable for transactions',
  ),
  value('model', 'm', "Overrides the history's model or workload"),
  value('initial', 'json', 'The initial state: one for all keys, or `{"key": state}`'),
  flag('nil-means-unknown', "Ignores a Jepsen history's reads of nil, as Knossos does"),
  flag('nil-means-empty', 'Checks those reads, which is the default'),
  list('assume', 'a,b', 'States what the history leaves open; an unknown verdict names these'),
  value('budget', 'n', 'Limits the search steps; a long history gets more', 20_000_000),
];

const IMPORT_OPTIONS = [
  value('trace', 'id', 'The trace or execution, or `all`'),
  value('input', 'name', 'The run or file, among several'),
  flag('logged-times', 'Leaves the clock skew of spans uncorrected'),
  value('expression', 'regex', 'Parses a ShiViz log'),
  value('from', 't', 'Starts this long after the first event: `1.5s`, `200ms` or `40steps`'),
  value('until', 't', 'Ends at this time'),
  ...HISTORY_OPTIONS,
];

/** @type {Entry} */
export const JUDGE = {
  summary: 'Checks histories for linearizability and other guarantees',
  examples: ['run store/counter --history > counter.json', 'judge counter.json'],
  operands: '<files…>',
  description: `Checks histories in Lightcone's or Jepsen's formats or in CSV, sketched histories,
    and Jepsen or Maelstrom folders. It also recognises transactions and other workloads. It prints
    the valid order of up to 30 operations.`,
  options: [...HISTORY_OPTIONS, flag('strict', 'Exits with 2 on a warning'), JSON_OUTPUT],
  exits: {
    1: 'a history is not valid, or its `results.edn` rejects it',
    2: 'a verdict is unknown: it lacks evidence, or the search gave up',
  },
  guide: 'docs/guide/importing.md',
};

/** @type {Entry} */
export const CONVERT = {
  summary: 'Converts histories, traces and logs to a recording, Mermaid or EDN',
  examples: ['convert counter.json --to mermaid'],
  operands: '<files… | "link">',
  description: `Converts histories, Jepsen and Maelstrom folders, spans, ShiViz logs, recordings, and
    sketches of histories or diagrams. Standard error says what it assumed. \`--model none\` omits
    the verdict. A link takes only \`--to\`.`,
  options: [
    value('to', 'format', '`recording`, `mermaid` or `edn`', 'recording'),
    value('claim', 'c', "Draws this claim's witness in Mermaid", 'the first failure'),
    flag('view', 'Draws all events instead, as `--from` and `--until` do'),
    value('lanes', 'a,b', "Draws these lanes' events"),
    flag('list', 'Lists the traces and inputs'),
    ...IMPORT_OPTIONS,
  ],
  exits: { 2: 'EDN would change the verdict or hide a doubt' },
  guide: 'docs/guide/importing.md',
};

/** @type {Entry} */
export const OPEN = {
  summary: "Shows your protocol, or another tool's files, in the browser",
  examples: ['open ./mine.ts', 'open counter.json'],
  operands: '<./mine.ts | files… | "link">',
  description: `Serves the playground, which runs your protocol again after each save, a sketch
    with its answers, or the diagram of whatever \`convert\` takes. Only this machine can connect.`,
  options: [PORT, ...IMPORT_OPTIONS],
  exits: { 2: 'the page is not built' },
  guide: 'docs/guide/importing.md',
};

/** @type {Entry} */
export const TEST = {
  summary: "Tests a real program that speaks Maelstrom's protocol",
  examples: ['test -w echo --bin echo.mjs --time-limit 5'],
  operands: '--bin <program> [-- arguments…]',
  description: `Tests a program under faults, with all your rights, and shrinks its first failure.
    JavaScript, TypeScript and Go source run in virtual time, and other executables in real time.`,
  options: [
    value('bin', 'program', 'The program'),
    {
      ...value(
        'workload',
        'w',
        `echo, unique-ids, broadcast, g-set, g-counter, pn-counter, lin-kv, kafka, txn-list-append
        or txn-rw-register`,
        'lin-kv',
      ),
      letter: 'w',
    },
    value('node-count', 'n', 'The nodes', 5),
    list('nodes', 'a,b', 'The names of the nodes, if there is no `--node-count`'),
    { ...list('node', 'name', 'One more name'), letter: 'n' },
    value('concurrency', 'n', 'The clients; `2n` is two per node', '1n'),
    value('time-limit', 's', 'The seconds of requests', 60),
    value('rate', 'n', 'Requests per second', 5),
    value('latency', 'ms', 'The mean latency', 0),
    value('latency-dist', 'd', 'constant, uniform or exponential', 'constant'),
    value('nemesis', 'a,b', 'Any of partition, kill, pause, loss, duplicate and clock'),
    value('nemesis-interval', 's', 'The mean time between faults and repairs', 10),
    value(
      'recovery',
      's',
      'The deadline for the final reads; `30+` reads after 30 s, and then keeps waiting',
      '10+; with the hard plan, the time limit plus 10',
    ),
    value('reply-timeout', 's', 'The deadline for each reply'),
    value('topology', 't', 'grid, line, total, tree, tree2, tree3 or tree4', 'grid'),
    value('availability', 'x', 'The share of requests that must succeed: `total`, or 0 to 1'),
    value('consistency-models', 'a,b', 'Isolation levels', 'strict-serializable'),
    value('key-count', 'n', 'The keys in use', '10, or 2 for lin-kv'),
    value('max-txn-length', 'n', 'Operations per transaction', 4),
    value('max-writes-per-key', 'n', 'Writes per key', 16),
    value('test-count', 'n', 'The runs', 'up to 20, or 1 in real time'),
    value('seed', 'n', 'The first seed', '1, after the hard plan if there is a nemesis'),
    flag('real-time', 'Runs source as processes too'),
    flag('no-shrink', 'Skips shrinking'),
    flag('open', "Serves the figure, with each node's log"),
    value('out', 'file', 'Writes the figure as a recording, or the shard'),
    flag('log-stderr', "Prints the nodes' logs of the first run"),
    ...['log-net-send', 'log-net-recv'].map((name) => flag(name, 'Accepted, and ignored')),
    CORES,
    SHARD,
    JSON_OUTPUT,
  ],
  exits: {
    1: 'a claim is violated, or a node crashes or breaks the protocol',
    2: 'there is no verdict: nothing was tested, or the nodes may only be slow',
  },
  guide: 'docs/guide/testing-programs.md',
  notes: [
    `The flags have Maelstrom's meanings and defaults, but a test in virtual time has several runs,
    and [waits longer](programs.md#slow-programs) than Maelstrom's
    10 s for the final reads. Nodes start at \`n0\`; without \`--node-count\`, Maelstrom's are \`n1\` to
    \`n5\`. \`--rate 0 --log-stderr\` shows what idle nodes do until the time limit, and gives no
    verdict.`,
    `Lightcone rejects some programs that Maelstrom accepts. Every node's final read must be
    complete, every read must be possible, and a read's error 20 claims that the key is absent.
    Maelstrom's Elle accepts a register's value that nobody wrote. Its \`kafka\` client asks for the
    committed offsets but starts a new key at 0, so a wrong list fails only here.`,
    `Lightcone only warns about extra fields, empty lines and stale committed offsets. Its \`lww-kv\`
    honours \`create_if_not_exists\` and merges its replicas; Maelstrom's in effect does neither.`,
  ],
};
