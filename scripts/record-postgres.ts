/**
 * Recorder of list-append histories from a real PostgreSQL, in Jepsen's EDN. It made the files in
 * `examples/postgres/`, and no test runs it.
 *
 *     PGHOST=127.0.0.1 PGPORT=5432 PGUSER=postgres \
 *       npx tsx scripts/record-postgres.ts repeatable-read 50 > history.edn
 *
 * The arguments are the isolation level, the number of transactions and the number of clients.
 * Each client is one `psql` process, which takes the server from the usual `PG…` variables. The
 * recorder replaces the table `lightcone_lists` in that database.
 *
 * The workload is that of the Elle paper (Kingsbury and Alvaro, 2020): each transaction reads some
 * lists and appends unique numbers to some, with one statement per step.
 */
import { spawn } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { createInterface } from 'node:readline';

const LEVELS = ['read-committed', 'repeatable-read', 'serializable'];
/** Few keys make conflicts likely. A full key is replaced, so that reads stay short. */
const KEYS = { active: 3, appends: 8 } as const;
const MAX_STEPS = 3;
/** The SQLSTATEs after which a transaction has certainly not committed. */
const ABORTS: Readonly<Record<string, string>> = {
  '40001': ':serialization-failure',
  '40P01': ':deadlock',
};

/** An append of `element`, or a read if that is null. */
interface Step {
  readonly key: number;
  readonly element: number | null;
}

interface Reply {
  /** The SQLSTATE, or '' if the connection was lost. */
  readonly state: string;
  readonly row: string;
}

interface Connection {
  query(sql: string): Promise<Reply>;
  close(): void;
}

const SUCCESS = '00000';

const [level = '', transactions = '50', clients = '4'] = process.argv.slice(2);
if (!LEVELS.includes(level) || !/^\d+ [1-9]\d*$/.test(`${transactions} ${clients}`)) {
  console.error(`Usage: record-postgres.ts ${LEVELS.join('|')} [transactions] [clients]`);
  process.exit(2);
}
const isolation = level.replace('-', ' ').toUpperCase();
const lists = Array.from({ length: KEYS.active }, (_, key) => ({ key, length: 0 }));
const next = { index: 0, key: KEYS.active, transaction: 0 };

console.log(`; PostgreSQL ${await createTable()}, isolation level ${isolation}.
; ${transactions} random list-append transactions of ${clients} concurrent psql clients.
; Recorded by Lightcone's scripts/record-postgres.ts, and not edited.`);
const connections = Array.from({ length: Number(clients) }, connect);
await Promise.all(connections.map((connection) => connection.query('SELECT 1')));
const origin = process.hrtime.bigint();
await Promise.all(connections.map(runClient));

/** Returns the server's version. */
async function createTable(): Promise<string> {
  const { query, close } = connect();
  await query('DROP TABLE IF EXISTS lightcone_lists');
  const { state } = await query('CREATE TABLE lightcone_lists (key int PRIMARY KEY, list int[])');
  const { row } = await query('SHOW server_version');
  close();
  if (state === SUCCESS) return row;
  throw new Error('The table could not be created. Check PGHOST, PGPORT and PGUSER.');
}

/** After an unknown outcome, a client continues as a new process, as in Jepsen. */
async function runClient(first: Connection, client: number): Promise<void> {
  let connection = first;
  let id = client;
  while (next.transaction++ < Number(transactions)) {
    if (await runTransaction(connection, id)) continue;
    connection.close();
    connection = connect();
    id = id + Number(clients);
  }
  connection.close();
}

/** Returns false if the outcome is unknown. */
async function runTransaction({ query }: Connection, id: number): Promise<boolean> {
  const steps = Array.from({ length: randomInt(2, MAX_STEPS + 1) }, drawStep);
  const invoked = steps.map((step) => formatStep(step, ''));
  log(id, 'invoke', invoked);
  const rows: string[] = [];
  for (const sql of [`BEGIN ISOLATION LEVEL ${isolation}`, ...steps.map(toSql), 'COMMIT']) {
    const { state, row } = await query(sql);
    rows.push(row);
    if (state === SUCCESS) continue;
    const abort = ABORTS[state];
    if (abort && sql !== 'COMMIT') await query('ROLLBACK');
    log(id, abort ? 'fail' : 'info', invoked, abort ?? `"${state || 'connection lost'}"`);
    return abort !== undefined;
  }
  log(
    id,
    'ok',
    steps.map((step, index) => formatStep(step, rows[index + 1]!)),
  );
  return true;
}

function drawStep(): Step {
  const list = lists[randomInt(lists.length)]!;
  if (randomInt(2) === 0) return { key: list.key, element: null };
  if (list.length === KEYS.appends) Object.assign(list, { key: next.key++, length: 0 });
  return { key: list.key, element: ++list.length };
}

function toSql({ key, element }: Step): string {
  return element === null
    ? `SELECT array_to_string(list, ' ') FROM lightcone_lists WHERE key = ${key}`
    : `INSERT INTO lightcone_lists AS old VALUES (${key}, ARRAY[${element}]) ` +
        `ON CONFLICT (key) DO UPDATE SET list = old.list || ${element}`;
}

function formatStep({ key, element }: Step, row: string): string {
  if (element !== null) return `[:append ${key} ${element}]`;
  return `[:r ${key} ${row === '' ? 'nil' : `[${row}]`}]`;
}

function log(id: number, type: string, steps: readonly string[], error?: string): void {
  const time = process.hrtime.bigint() - origin;
  const head = `:index ${next.index++}, :time ${time}, :type :${type}, :process ${id}, :f :txn`;
  console.log(`{${head}, :value [${steps.join(' ')}]${error ? `, :error ${error}` : ''}}`);
}

/** After each statement, `psql` prints its SQLSTATE, which also marks the end of the reply. */
function connect(): Connection {
  const flags = ['--no-psqlrc', '--quiet', '--no-align', '--tuples-only'];
  const psql = spawn('psql', flags, { stdio: ['pipe', 'pipe', 'ignore'] });
  // A lost connection ends `psql`, and `query` reports the end of its output.
  psql.stdin.on('error', () => undefined);
  const lines = createInterface(psql.stdout)[Symbol.asyncIterator]();
  return {
    async query(sql: string): Promise<Reply> {
      psql.stdin.write(`${sql};\n\\echo state :SQLSTATE\n`);
      for (let row = ''; ;) {
        const { done, value } = await lines.next();
        if (done) return { state: '', row };
        if (value.startsWith('state ')) return { state: value.slice('state '.length), row };
        row = value;
      }
    },
    close: () => void psql.stdin.end(),
  };
}
