/**
 * Client sessions, which prevent a command from being executed twice (thesis, section 6.3). The
 * session table is part of the replicated state, so it is the same on every server.
 *
 * If sessions expire, a client registers and is forgotten once it has been idle for too long. Idle
 * time is measured by the log's clock, which is also the same on every server.
 */
import type { Json } from '../../../../sim-core/base/json.ts';
import type { Micros } from '../../../../sim-core/base/time.ts';
import type { Command, Session, Sessions } from './messages.ts';
import type { Mistake } from './mistakes.ts';

export interface SessionRules {
  /** If false, a command that arrives twice is executed twice. */
  readonly isEnabled: boolean;
  /** Idle time after which a session expires, or null if sessions never expire. */
  readonly timeout: Micros | null;
  readonly mistake: Mistake | null;
}

/** A command's status in the session table before it is executed. */
export type CommandStatus =
  | { readonly is: 'new' | 'expired' | 'registers' | 'keeps alive' }
  | { readonly is: 'recalled'; readonly response: Json };

export function findSession(sessions: Sessions, command: Command): Session | undefined {
  const key = getSessionKey(command);
  return Object.hasOwn(sessions, key) ? sessions[key] : undefined;
}

/** Returns the session id if the client has registered, and otherwise its name. */
function getSessionKey({ clientId, session }: Command): string {
  return session === undefined ? clientId : String(session);
}

export function getCommandStatus(
  sessions: Sessions,
  command: Command,
  rules: SessionRules,
): CommandStatus {
  if (!rules.isEnabled) return { is: 'new' };
  const op = getOp(command);
  if (rules.timeout !== null && op === 'RegisterClient') return { is: 'registers' };
  const session = findSession(sessions, command);
  if (session === undefined) return { is: canStartSession(rules) ? 'new' : 'expired' };
  if (rules.timeout !== null && op === 'KeepAlive') return { is: 'keeps alive' };
  if (session.sequenceNum < command.sequenceNum) return { is: 'new' };
  const isLast = session.sequenceNum === command.sequenceNum || rules.timeout === null;
  // Only the response to the last command is cached.
  return isLast ? { is: 'recalled', response: session.response } : { is: 'expired' };
}

/** A command may start its own session if sessions never expire. */
function canStartSession({ timeout, mistake }: SessionRules): boolean {
  const recreatesSessions =
    mistake === 'makes sessions anew' || mistake === 'expires sessions by its own clock';
  return timeout === null || recreatesSessions;
}

function getOp({ command }: Command): string {
  return String((command as { readonly op?: string } | null)?.op ?? '');
}

interface LoggedCommand {
  readonly command: Command;
  /** The index of the command's entry, which is also the id of a session that starts there. */
  readonly index: number;
  readonly now: Micros;
}

/** Returns the table after an executed command, or after one that only refreshes its session. */
export function updateSessions(
  sessions: Sessions,
  { command, index, now }: LoggedCommand,
  { known, response }: { readonly known: CommandStatus; readonly response: Json },
  rules: SessionRules,
): Sessions {
  if (!rules.isEnabled) return sessions;
  const { sequenceNum } = command;
  if (rules.timeout === null)
    return { ...sessions, [getSessionKey(command)]: { sequenceNum, response } };
  const key = known.is === 'registers' ? String(index) : getSessionKey(command);
  const before = sessions[key];
  const last = known.is === 'new' || !before ? { sequenceNum, response } : before;
  return { ...sessions, [key]: { ...last, lastActive: now } };
}

/** Removes the sessions that have been idle for too long. */
export function expire(sessions: Sessions, now: Micros, timeout: Micros): Sessions {
  const active = Object.entries(sessions).filter(([, { lastActive = now }]) => {
    return now - lastActive <= timeout;
  });
  return active.length === Object.keys(sessions).length ? sessions : Object.fromEntries(active);
}
