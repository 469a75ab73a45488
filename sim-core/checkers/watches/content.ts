/** Watch guarantees about the content of events: filter, previous value and is create. */
import { canonical, type Json } from '../../base/json.ts';
import { breach, named, type WatchBreach } from './breach.ts';
import type { StoreChange } from './changes.ts';
import type { FollowedWatch, SeenChange } from './follow.ts';
import type { ObservedEvent, WatchOpened } from './record.ts';

/** Filter: a watch receives only the keys that it subscribed to, and no change that it excluded. */
export function filter({ seen, opened }: FollowedWatch): WatchBreach[] {
  return seen.flatMap((one) => {
    if (one.wanted) return [];
    const kind = one.value === null ? `the removal in ${named(one)}` : named(one);
    const words = `${one.watcher} received ${kind}, but was watching ${filterWords(opened)}`;
    return [breach('filter', { about: one, by: one, with: [opened.event] }, words)];
  });
}

/** A watcher without a watch must receive nothing. No other guarantee can be checked for it. */
export function neverAsked(told: ObservedEvent): WatchBreach {
  const words = `${told.watcher} received ${named(told)}, but had no watch`;
  return breach('filter', { about: told, by: told }, words);
}

/** Previous value: an event's previous value is the key's value just before that version. */
export function previousValue({ seen, history }: FollowedWatch): WatchBreach[] {
  return seen.flatMap((one) => {
    if (!one.change || one.previous === undefined) return [];
    const before = history.before(one.key, one.version);
    if (canonical(one.previous) === canonical(before?.value ?? null)) return [];
    const [told, truth] = [held(one.previous), held(before?.value ?? null)];
    const previous = `${one.key} ${told} before version ${one.version}`;
    const claim = `${one.watcher} was notified that ${previous}`;
    return [breach('previous value', shownBy(one, before), `${claim}, but it ${truth}`)];
  });
}

/** Is create: an event is marked as a creation exactly if the key was absent and is now present. */
export function isCreate({ seen, history }: FollowedWatch): WatchBreach[] {
  return seen.flatMap((one) => {
    if (!one.change || one.creates === undefined) return [];
    const before = history.before(one.key, one.version);
    const creates = (before?.value ?? null) === null && one.change.value !== null;
    if (one.creates === creates) return [];
    const [told, truth] = one.creates ? ['created', 'did not'] : ['did not create', 'did'];
    const claim = `${one.watcher} was notified that version ${one.version} ${told} ${one.key}`;
    return [breach('is create', shownBy(one, before), `${claim}, but it ${truth}`)];
  });
}

function shownBy(one: SeenChange, before: StoreChange | null) {
  return { about: one, by: one, with: [before?.event, one.change?.event] };
}

/** Describes a value: "held sedan", "held nothing". */
function held(value: Json): string {
  if (value === null) return 'held nothing';
  return `held ${typeof value === 'string' ? value : canonical(value)}`;
}

/** Describes a filter: "car", "keys that begin with ca, without removals". */
function filterWords({ keys, without }: WatchOpened): string {
  const what = 'key' in keys ? keys.key : `keys that begin with ${keys.prefix}`;
  return without === undefined ? what : `${what}, without ${without}`;
}
