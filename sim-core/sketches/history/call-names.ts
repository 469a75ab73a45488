/** Names that tell the calls of a history apart in a sentence. */
import { getItem } from '../../base/checked.ts';
import type { History } from '../notation/history.ts';

/** A call's name is its label, or `C2’s R(x)1` or `C2’s 2nd R(x)1` if others have that label. */
export function nameCalls(
  { calls, processes }: History,
  labels: readonly string[] = calls.map(({ label }) => label),
): string[] {
  return calls.map(({ process }, index) => {
    const label = getItem(labels, index);
    const twins = [...calls.keys()].filter((other) => labels[other] === label);
    if (twins.length === 1) return label;
    const own = twins.filter((other) => getItem(calls, other).process === process);
    const ordinal = own.length === 1 ? '' : `${formatOrdinal(own.indexOf(index) + 1)} `;
    return `${getItem(processes, process)}’s ${ordinal}${label}`;
  });
}

/** Returns the name for a sentence whose subject is this process. */
export function shortenName(name: string, process: string): string {
  const prefix = `${process}’s `;
  return name.startsWith(prefix) ? name.slice(prefix.length).replace(/^\d/, 'its $&') : name;
}

function formatOrdinal(number: number): string {
  const isTeen = Math.floor(number / 10) % 10 === 1;
  return `${number}${(isTeen ? undefined : ['th', 'st', 'nd', 'rd'][number % 10]) ?? 'th'}`;
}
