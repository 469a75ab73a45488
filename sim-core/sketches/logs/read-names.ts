/** Checks that each row of logs is meant as a server, because every server changes the majority. */
import { majoritySize } from '../../base/random/integers.ts';
import { quoted } from '../../base/text/quoted.ts';
import { listWords, reject, type Row, type SketchResult } from '../notation/rows.ts';

/** Names that are not a server's, in lower case and without separators, and what to do instead. */
const KEYWORDS: readonly (readonly [RegExp, string])[] = [
  [/commit|applied|^safe$/, 'The logs alone decide which entries are safe. Remove this row.'],
  [
    /majority|quorum|^(?:servers|nodes|replicas|(?:cluster)?size|cluster)$/,
    'The number of logs decides the majority. Remove this row, and give each server a row.',
  ],
  [/voted|^(?:votes?|candidates?)$/, 'Every server is a candidate in a new term. Remove this row.'],
  [
    /^(?:next|match|last|prev)(?:log)?(?:index|idx|term)?$|(?:next|match)index/,
    'The answers depend only on the logs. Remove this row.',
  ],
  [
    /^(?:init|initial|initially|start|snapshot|lastincluded.*)$/,
    'If the logs start after index 1, type a row such as “index: 10 11”.',
  ],
  [/^(?:logindex|index|indexes|indices|idx)$/, 'Put the indices in one row, above the logs.'],
  [/currentterm|^(?:terms|latestterm|epoch)$/, 'A row such as “term: 3” gives the latest term.'],
];

/** Returns an error for a row such as `commitIndex: 1`. */
export function findKeyword(
  servers: readonly Row[],
  header: Row | null,
): SketchResult<never> | null {
  // `servers: 5` is a count, and `servers: 1 2 3` is the head of a table.
  const counts = header && /^(?:servers|nodes)$/i.test(header.name) ? [header] : [];
  for (const row of [...counts.filter((one) => listWords(one).length === 1), ...servers]) {
    const name = row.name.toLowerCase().replace(/[\s_.-]/g, '');
    const advice = KEYWORDS.find(([pattern]) => pattern.test(name))?.[1];
    if (advice === undefined) continue;
    const fact = `${quoted(row.name)} is neither a server nor a setting.`;
    return reject(row, row.text.search(/\S/), `${fact} ${advice}`);
  }
  return null;
}

/** Warns of each name that is unlike the others. A leader often has a name of its own kind. */
export function warnOfOddNames(servers: readonly Row[]): string[] {
  const followers = servers.filter(({ name }) => !/^(?:L$|[Ll]eader)/.test(name));
  const patterns = followers.map(({ name }) => toPattern(name));
  const usual = patterns.find((one, at) => patterns.includes(one, at + 1)) ?? patterns[0];
  const majority = `A majority is ${majoritySize(servers.length)} of ${servers.length}.`;
  return followers
    .filter(({ name }) => toPattern(name) !== usual)
    .map(({ name, line }) => {
      const fact = `${quoted(name)} counts as a server, although its name is unlike the others.`;
      return `${fact} ${majority} If it is not a server, remove it from row ${line}.`;
    });
}

/** `S1` and `S2` share a pattern, as do `a` and `b`, `Node A` and `Node B`, and all other words. */
function toPattern(name: string): string {
  const stem = /^(.*?)(?:\d+|(?<=^|[\s_-])\p{L}\p{M}*)'*$/u.exec(name)?.[1];
  return stem === undefined ? 'word' : `${stem.toLowerCase()}#`;
}
