/** Command search. Returns the matching commands, best match first. */
import type { CommandGroup, PageCommand } from './commands.ts';

export function searchCommands(
  groups: readonly CommandGroup[],
  search: string,
): readonly CommandGroup[] {
  const words = search.toLowerCase().split(/\s+/).filter(Boolean);
  if (words.length === 0) return groups;
  const scored = groups.flatMap((group) => {
    const score = ({ title }: PageCommand) => scoreMatch(`${group.name}: ${title}`, words);
    const commands = group.commands.filter((command) => score(command) > 0);
    commands.sort((a, b) => score(b) - score(a));
    const [best] = commands;
    return best ? [{ group: { ...group, commands }, best: score(best) }] : [];
  });
  return scored.toSorted((a, b) => b.best - a.best).map(({ group }) => group);
}

/**
 * Scores a title that contains all the words, in any order. Other titles score 0. A match at the
 * start of a word scores higher, and a match of the leading node name scores highest. So `crash a`
 * ranks "A, at 40 ms: A crashes" above "Master crashes".
 */
function scoreMatch(title: string, words: readonly string[]): number {
  const text = title.toLowerCase();
  if (!words.every((word) => text.includes(word))) return 0;
  const prefixes = words.filter((word) => new RegExp(`\\b${escapeRegExp(word)}`).test(text));
  const subjects = words.filter((word) => new RegExp(`^${escapeRegExp(word)}\\b`).test(text));
  return 1 + prefixes.length + subjects.length;
}

function escapeRegExp(word: string): string {
  return word.replace(/[^a-z0-9]/g, '\\$&');
}
