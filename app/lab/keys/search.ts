/** Command search. Returns the matching commands, best match first. */
import type { CommandGroup, PageCommand } from './commands.ts';

export function found(groups: readonly CommandGroup[], search: string): readonly CommandGroup[] {
  const words = search.toLowerCase().split(/\s+/).filter(Boolean);
  if (words.length === 0) return groups;
  const scored = groups.flatMap((group) => {
    const score = ({ title }: PageCommand) => scoreOf(`${group.name}: ${title}`, words);
    const commands = group.commands.filter((command) => score(command) > 0);
    commands.sort((a, b) => score(b) - score(a));
    const [best] = commands;
    return best ? [{ group: { ...group, commands }, best: score(best) }] : [];
  });
  return scored.toSorted((a, b) => b.best - a.best).map(({ group }) => group);
}

/**
 * Scores a text that contains all words in any order, and returns 0 otherwise. A match at the start
 * of a word scores higher, and a match of the leading node name scores highest. So `crash a` ranks
 * "A, at 40 ms: A crashes" above "Master crashes".
 */
function scoreOf(said: string, words: readonly string[]): number {
  const text = said.toLowerCase();
  if (!words.every((word) => text.includes(word))) return 0;
  const begun = words.filter((word) => new RegExp(`\\b${escaped(word)}`).test(text));
  const about = words.filter((word) => new RegExp(`^${escaped(word)}\\b`).test(text));
  return 1 + begun.length + about.length;
}

function escaped(word: string): string {
  return word.replace(/[^a-z0-9]/g, '\\$&');
}
