/**
 * Jepsen's bank test: transfers move money between accounts, and each read returns all balances.
 * Under snapshot isolation every read has the same total.
 *
 *     p0 |- read {a: 9, b: 1} -| |- transfer 3 from a to b -|
 *     p1                           |- read {a: 6, b: 1} -|        the total is 7, not 10
 *
 * A read may be stale, but a balance can differ from its initial value only by transfers that have
 * begun. Each read therefore confines each initial balance to an interval, and those intervals must
 * overlap. The cost is one sort, and one pass over the balances.
 */
import { isEqualJson, isList } from '../models/model.ts';
import { getFields, isObject } from '../../base/text/fields.ts';
import { countLarge, formatNumber } from '../../base/text/format.ts';
import type { Json } from '../../base/json.ts';
import { formatValue } from '../models/format-value.ts';
import { advise } from '../claims/remedies.ts';
import { conclude, formatJson, isOk, Violations, warnOfInitial, type Example } from './results.ts';
import type { Warning, Workload, WorkloadOperation } from './workload.ts';
import type { WorkloadOptions, WorkloadResult } from './workload.ts';

export const bank: Workload = {
  name: 'bank',
  noun: 'a bank with transfers',
  property: 'Every read has the same total, and transfers explain its balances.',
  source: 'Jepsen, jepsen.tests.bank',
  fits: (operation) =>
    operation.name === 'read'
      ? typeof operation.value === 'object'
      : operation.name === 'transfer' && readTransfer(operation) !== null,
  isRecognised: (operations) => operations.some(({ name }) => name === 'transfer'),
  takesInitial: true,
  check: checkBank,
};

const TYPES = [
  'wrong-total',
  'missing-balance',
  'unknown-account',
  'unexplained-balance',
  'negative-balance',
] as const;

/** The total of Jepsen's test, unless it is configured. Reads that all have it confirm it. */
const USUAL_TOTAL = 100;

/** An error can change the total for good, so only the first reads vote on it. */
const VOTING_READS = 9;

type BankViolations = Violations<(typeof TYPES)[number]>;

interface Transfer {
  readonly operation: WorkloadOperation;
  readonly from: string;
  readonly to: string;
  readonly amount: number;
}

interface Read {
  readonly operation: WorkloadOperation;
  /** A list of balances has the accounts 0, 1, 2 and so on. */
  readonly balances: readonly (readonly [account: string, balance: Json])[];
  /** Null if a balance is not a number. A missing account counts as 0, as in Jepsen. */
  readonly total: number | null;
}

/** A limit of an account's initial balance, and the read that sets it. Null if it is stated. */
interface Limit {
  readonly initial: number;
  readonly read: WorkloadOperation | null;
  readonly balance: number;
}

interface Account {
  /** The totals of the transfers that have begun and do not fail. */
  received: number;
  paid: number;
  lowest: Limit | null;
  highest: Limit | null;
}

function readTransfer(operation: WorkloadOperation): Transfer | null {
  const { from, to, amount } = getFields(operation.input);
  const isName = (name: Json | undefined): boolean => ['number', 'string'].includes(typeof name);
  if (!isName(from) || !isName(to) || typeof amount !== 'number') return null;
  const [payer, payee] = amount < 0 ? [to, from] : [from, to];
  return { operation, from: String(payer), to: String(payee), amount: Math.abs(amount) };
}

function listBalances(value: Json): Read['balances'] {
  return isList(value) || isObject(value) ? Object.entries(value) : [];
}

function addUp(balances: Read['balances']): number | null {
  let total = 0;
  for (const [, balance] of balances) {
    if (typeof balance !== 'number') return null;
    total += balance;
  }
  return round(total);
}

/** Removes the error of adding decimal fractions. */
function round(amount: number): number {
  return Number.isInteger(amount) ? amount : Math.round(amount * 1e6) / 1e6;
}

function checkBank(
  operations: readonly WorkloadOperation[],
  { initial = null, assume = [] }: WorkloadOptions,
): WorkloadResult {
  const violations: BankViolations = new Violations(TYPES);
  const transfers = operations.flatMap((one) =>
    one.name === 'read' ? [] : (readTransfer(one) ?? []),
  );
  const effective = transfers.filter(({ operation }) => operation.outcome !== 'fail');
  const reads = operations
    .filter((operation) => operation.name === 'read' && isOk(operation))
    .sort((a, b) => a.ended - b.ended)
    .map((operation): Read => {
      const balances = listBalances(operation.value);
      return { operation, balances, total: addUp(balances) };
    });
  const opening = addUp(listBalances(initial)) === null ? [] : listBalances(initial);
  const stated = typeof initial === 'number' ? initial : opening.length > 0 ? addUp(opening) : null;
  const start = effective[0]?.operation.begun ?? Infinity;
  const untouched = reads.filter(({ operation }) => operation.ended < start);
  const total = stated ?? inferTotal(untouched) ?? inferTotal(reads);
  const accounts = listAccounts(transfers, reads, opening);
  const plausible = checkReads(reads, { total, accounts }, violations);
  checkBalances(plausible, effective, opening, violations);
  const overdrawn = reads.filter(({ balances }) => balances.some(([, one]) => Number(one) < 0));
  const [first] = assume.includes('no-overdrafts') ? overdrawn : [];
  if (first) violations.add('negative-balance', () => describeOverdraft(first));

  const findings = violations.list();
  const warnings: Warning[] = [];
  if (initial !== null && stated === null)
    warnings.push(warnOfInitial(initial, 'a total or a map of balances'));
  const isGuessed =
    stated === null && total !== null && total !== USUAL_TOTAL && findings.length === 0;
  if (isGuessed && untouched.length === 0) warnings.push(warnOfGuessedTotal(total));
  if (findings.length === 0) {
    if (overdrawn.length > 0) warnings.push(warnOfOverdrafts(overdrawn.length));
    if (ignoresTransfers(reads, effective, opening)) warnings.push(NO_TRANSFER_SEEN);
  }
  const all = countLarge(reads.length, 'read');
  const wrong = violations.count('wrong-total');
  // An inferred total cannot contradict the first read.
  const compared = total === null ? 0 : reads.length - (stated === null ? 1 : 0);
  return conclude(findings, {
    sentence:
      total === null
        ? 'No read returned a balance.'
        : `Every read has a total of ${formatNumber(total)} (${all}, ` +
          `${countLarge(effective.length, 'transfer')}).`,
    extent: wrong > 0 ? `The total is wrong in ${formatNumber(wrong)} of ${all}.` : '',
    premises: Math.max(findings.length, compared),
    witness: reads.slice(-2).map(({ operation }) => operation),
    warnings,
    figures: {
      total,
      reads: reads.length,
      wrongTotals: wrong,
      negativeReads: overdrawn.length,
    },
  });
}

function describeOverdraft({ operation, balances }: Read): Example {
  const [account = '', balance = null] = balances.find(([, one]) => Number(one) < 0) ?? [];
  return {
    title: `Account ${formatValue(account)} is overdrawn`,
    sentence: `${operation.lane} read ${formatJson(balance)} in account ${formatValue(account)}.`,
    culprit: operation,
  };
}

function warnOfGuessedTotal(total: number): Warning {
  return {
    kind: 'guessed-total',
    sentence:
      `The total of ${formatJson(total)} is taken from the reads, and a transfer may have ` +
      `changed it before the first read. ${advise('stateTotal')}`,
    undermines: 'holds',
  };
}

function warnOfOverdrafts(reads: number): Warning {
  return {
    kind: 'negative-balance',
    sentence:
      `A balance is negative in ${countLarge(reads, 'read')}. Jepsen rejects that ` +
      'unless the test allows it, which the history does not say.',
    undermines: 'holds',
    settledBy: ['overdrafts', 'no-overdrafts'],
  };
}

const NO_TRANSFER_SEEN: Warning = {
  kind: 'unseen-transfers',
  sentence:
    'Nothing was tested: the balances never change, so no read saw a transfer. Check that ' +
    'transfers are stored, and read before and after them.',
  undermines: 'holds',
};

/** True if no read follows a transfer, or if equal balances show that none had an effect. */
function ignoresTransfers(
  reads: readonly Read[],
  transfers: readonly Transfer[],
  opening: Read['balances'],
): boolean {
  const [first] = reads;
  const last = reads.at(-1)?.operation;
  if (!first || !last) return false;
  if (!transfers.some(({ operation }) => operation.begun < last.ended)) return true;
  const expected = Object.fromEntries(first.balances);
  const isSame = (balances: Read['balances']): boolean =>
    isEqualJson(Object.fromEntries(balances), expected);
  const start = isSame(opening) ? -1 : first.operation.ended;
  const isBetween = ({ operation, from, to, amount }: Transfer): boolean =>
    isOk(operation) &&
    from !== to &&
    amount > 0 &&
    start < operation.begun &&
    operation.ended < last.begun;
  const hasChanged = opening.length > 0 && !isSame(opening);
  const isIdle = !hasChanged && !transfers.some(({ operation }) => isOk(operation));
  return reads.every(({ balances }) => isSame(balances)) && (isIdle || transfers.some(isBetween));
}

/** Returns the most common total of the first reads that have balances. Ties go to the earliest. */
function inferTotal(reads: readonly Read[]): number | null {
  const totals = reads
    .filter(({ total, balances }) => total !== null && balances.length > 0)
    .slice(0, VOTING_READS)
    .map(({ total }) => total);
  const countVotes = (total: number | null): number => totals.filter((one) => one === total).length;
  return [...totals].sort((a, b) => countVotes(b) - countVotes(a))[0] ?? null;
}

/** An account exists if it is stated, is named by a transfer, or is in at least half the reads. */
function listAccounts(
  transfers: readonly Transfer[],
  reads: readonly Read[],
  opening: Read['balances'],
): ReadonlySet<string> {
  const accounts = new Set(opening.map(([account]) => account));
  for (const { from, to } of transfers) accounts.add(from).add(to);
  const sightings = new Map<string, number>();
  for (const { balances } of reads)
    for (const [account] of balances) sightings.set(account, (sightings.get(account) ?? 0) + 1);
  const voters = reads.filter(({ balances }) => balances.length > 0).length;
  for (const [account, times] of sightings) if (2 * times >= voters) accounts.add(account);
  return accounts;
}

/** Checks each read on its own, and returns those that pass. */
function checkReads(
  reads: readonly Read[],
  expected: { readonly total: number | null; readonly accounts: ReadonlySet<string> },
  violations: BankViolations,
): Read[] {
  const passed: Read[] = [];
  for (const read of reads) {
    const { operation: culprit, balances, total } = read;
    const stranger = balances.find(([account]) => !expected.accounts.has(account));
    const blank = balances.find(([, balance]) => typeof balance !== 'number');
    if (stranger !== undefined)
      violations.add('unknown-account', () => ({
        title: `Account ${formatValue(stranger[0])} is unknown`,
        sentence:
          `${culprit.lane} read account ${formatValue(stranger[0])}, which no transfer names ` +
          'and most reads lack.',
        culprit,
      }));
    else if (blank !== undefined)
      violations.add('missing-balance', () => ({
        title: `Account ${formatValue(blank[0])} has no balance`,
        sentence:
          `${culprit.lane} read ${formatJson(blank[1])} as the balance of account ` +
          `${formatValue(blank[0])}.`,
        culprit,
      }));
    else if (expected.total === null || total === expected.total) passed.push(read);
    else
      violations.add('wrong-total', () =>
        describeTotal(read, expected.total, passed.at(-1) ?? findRight(reads, expected.total)),
      );
  }
  return passed;
}

function findRight(reads: readonly Read[], total: number | null): Read | undefined {
  return reads.find((read) => read.total === total);
}

function describeTotal(read: Read, expected: number | null, right: Read | undefined): Example {
  const total = formatJson(read.total);
  const wanted = formatJson(expected);
  const present = new Set(read.balances.map(([account]) => account));
  const absent = right?.balances.find(([account]) => !present.has(account));
  const reason = right
    ? `${right.operation.lane} read ${wanted}`
    : `the bank started with ${wanted}`;
  return {
    title: `The total is ${total}, not ${wanted}`,
    sentence:
      `${read.operation.lane} read a total of ${total}` +
      `${absent ? ` without account ${formatValue(absent[0])}` : ''}, but ${reason}.`,
    culprit: read.operation,
    others: [right?.operation],
  };
}

/** @param reads in order of completion */
function checkBalances(
  reads: readonly Read[],
  transfers: readonly Transfer[],
  opening: Read['balances'],
  violations: BankViolations,
): void {
  const stated = new Map(opening);
  const accounts = new Map<string, Account>();
  const open = (name: string): Account => {
    const balance = Number(stated.get(name) ?? 0);
    const limit = stated.size === 0 ? null : { initial: balance, read: null, balance };
    const account = { received: 0, paid: 0, lowest: limit, highest: limit };
    accounts.set(name, account);
    return account;
  };
  let begun = 0;
  for (const { operation: read, balances } of reads) {
    for (let next = transfers[begun]; next && next.operation.begun < read.ended;) {
      if (next.from !== next.to) {
        (accounts.get(next.from) ?? open(next.from)).paid += next.amount;
        (accounts.get(next.to) ?? open(next.to)).received += next.amount;
      }
      next = transfers[++begun];
    }
    for (const [name, value] of balances) {
      const balance = Number(value);
      const other = confine(accounts.get(name) ?? open(name), read, balance);
      if (other === null) continue;
      violations.add('unexplained-balance', () => ({
        title: `The balance of account ${formatValue(name)} is impossible`,
        sentence:
          `${read.lane} read ${formatNumber(balance)} in account ${formatValue(name)}, ` +
          `${other.read === null ? 'which started with' : `where ${other.read.lane} had read`} ` +
          `${formatNumber(other.balance)}. The transfers that had begun and did not fail are too ` +
          'small to explain the difference.',
        culprit: read,
        others: [other.read],
      }));
    }
  }
}

/** Narrows the account's possible initial balances, or returns the limit that excludes the read. */
function confine(account: Account, read: WorkloadOperation, balance: number): Limit | null {
  const { lowest, highest } = account;
  const low = round(balance - account.received);
  const high = round(balance + account.paid);
  if (highest !== null && low > highest.initial) return highest;
  if (lowest !== null && high < lowest.initial) return lowest;
  if (lowest === null || low > lowest.initial) account.lowest = { initial: low, read, balance };
  if (highest === null || high < highest.initial)
    account.highest = { initial: high, read, balance };
  return null;
}
