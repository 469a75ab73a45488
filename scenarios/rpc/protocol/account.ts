/** An account that a server can keep. Every call adds its amount, and returns the balance. */
import { requestId, type Request } from './messages.ts';

/** The balance, followed by the latest executions: `'call 3': 'A#2 deposit 10'`. */
export type Account = { readonly balance: number } & { readonly [call: string]: string | number };

export const NEW_ACCOUNT: Account = { balance: 0 };

const MAX_CALLS = 6;

/** @param execution counted from 1 */
export function applyCall(account: Account, request: Request, execution: number): Account {
  const { procedure = 'call', amount } = request;
  const { [`call ${execution - MAX_CALLS}`]: _oldest, ...kept } = account;
  return {
    ...kept,
    balance: account.balance + (amount ?? 0),
    [`call ${execution}`]: [requestId(request), procedure, amount].join(' ').trimEnd(),
  };
}
