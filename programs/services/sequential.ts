/**
 * `seq-kv`, a sequentially consistent store. A request runs on a random recent state that is not
 * older than the last one that its caller saw. If it would change that state, it runs on the newest
 * state instead. A read may therefore be stale, and so may a `cas` or write that changes nothing.
 */
import type { Json } from '../../sim-core/base/json.ts';
import { isEqualJson } from '../../sim-core/checkers/models/model.ts';
import type { Draw } from '../workloads/draw.ts';
import { execute, getKey } from './key-value.ts';
import type { Service } from './service.ts';

/** Maelstrom keeps 32 states, including the newest. */
const MAX_LAG = 31;

interface Change {
  readonly key: string;
  readonly before: Json | undefined;
}

export function createSequentialStore(draw: Draw): Service {
  const values = new Map<string, Json>();
  /** The changes that lead from the oldest kept state to the newest. */
  const changes: Change[] = [];
  const seen = new Map<string, number>();
  let newest = 0;
  return (caller, request, onStale) => {
    const key = getKey(request);
    const current = values.get(key);
    const lag = draw(Math.min(MAX_LAG, newest - (seen.get(caller) ?? 0)) + 1);
    const missed = changes.slice(changes.length - lag).find((change) => change.key === key);
    const past = missed ? missed.before : current;
    const tried = execute(request, past);
    if (tried.written === undefined || (past !== undefined && isEqualJson(past, tried.written))) {
      seen.set(caller, newest - lag);
      if (missed && missed.before !== current) onStale?.();
      return tried.reply;
    }
    const { reply, written } = missed ? execute(request, current) : tried;
    if (written !== undefined) values.set(key, written);
    // As in Maelstrom, a cas that fails only on the newest state also counts as a change.
    if (changes.push({ key, before: current }) > MAX_LAG) changes.shift();
    seen.set(caller, ++newest);
    return reply;
  };
}
