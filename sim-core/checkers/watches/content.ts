/** Watch guarantees about the content of events: filter, previous value and is create. */
import { canonical, type Json } from '../../base/json.ts';
import { createViolation, formatVersion, type WatchViolation } from './violation.ts';
import type { StoreChange } from './changes.ts';
import type { AlignedWatch, ReceivedChange } from './align.ts';
import type { ObservedEvent, WatchOpened } from './record.ts';

/** Filter: a watch receives only the keys that it subscribed to, and no change that it excluded. */
export function checkFilter({ seen, opened }: AlignedWatch): WatchViolation[] {
  return seen.flatMap((one) => {
    if (one.wanted) return [];
    const kind = one.value === null ? `the removal in ${formatVersion(one)}` : formatVersion(one);
    const text = `${one.watcher} received ${kind}, but was watching ${describeFilter(opened)}`;
    return [createViolation('filter', { about: one, by: one, with: [opened.event] }, text)];
  });
}

/** A watcher without a watch must receive nothing. No other guarantee can be checked for it. */
export function reportUnwatched(reported: ObservedEvent): WatchViolation {
  const text = `${reported.watcher} received ${formatVersion(reported)}, but had no watch`;
  return createViolation('filter', { about: reported, by: reported }, text);
}

/** Previous value: an event's previous value is the key's value just before that version. */
export function checkPreviousValue({ seen, history }: AlignedWatch): WatchViolation[] {
  return seen.flatMap((one) => {
    if (!one.change || one.previous === undefined) return [];
    const before = history.before(one.key, one.version);
    if (canonical(one.previous) === canonical(before?.value ?? null)) return [];
    const reported = describeHeld(one.previous);
    const truth = describeHeld(before?.value ?? null);
    const previous = `${one.key} ${reported} before version ${one.version}`;
    const claim = `${one.watcher} was notified that ${previous}`;
    return [
      createViolation('previous value', createSite(one, before), `${claim}, but it ${truth}`),
    ];
  });
}

/** Is create: an event is marked as a creation exactly if the key was absent and is now present. */
export function checkIsCreate({ seen, history }: AlignedWatch): WatchViolation[] {
  return seen.flatMap((one) => {
    if (!one.change || one.creates === undefined) return [];
    const before = history.before(one.key, one.version);
    const creates = (before?.value ?? null) === null && one.change.value !== null;
    if (one.creates === creates) return [];
    const [reported, truth] = one.creates ? ['created', 'did not'] : ['did not create', 'did'];
    const claim = `${one.watcher} was notified that version ${one.version} ${reported} ${one.key}`;
    return [createViolation('is create', createSite(one, before), `${claim}, but it ${truth}`)];
  });
}

function createSite(one: ReceivedChange, before: StoreChange | null) {
  return { about: one, by: one, with: [before?.event, one.change?.event] };
}

/** Describes a value: "held sedan", "held nothing". */
function describeHeld(value: Json): string {
  if (value === null) return 'held nothing';
  return `held ${typeof value === 'string' ? value : canonical(value)}`;
}

/** Describes a filter: "car", "keys that begin with ca, without removals". */
function describeFilter({ keys, without }: WatchOpened): string {
  const subject = 'key' in keys ? keys.key : `keys that begin with ${keys.prefix}`;
  return without === undefined ? subject : `${subject}, without ${without}`;
}
