/**
 * Protocol source files, for showing the rule that ran. A family's files are fetched together as
 * text when the user first opens a rule's source.
 *
 * `Function.toString` would return compiled code without comments, types or line numbers. The
 * function is therefore found by name in the original file (`find-rule.ts`).
 */
import { memoize } from '../../../ui/page/memoize.ts';

const texts = import.meta.glob<string>(
  [
    '../../../../scenarios/*/protocol/**/*.ts',
    '../../../../scenarios/shared/{program,redis,zeromq}/**/*.ts',
    '!**/*.test.ts',
    '!**/testing/**',
    '!**/*claims.ts',
    '!**/*claim-words.ts',
    '!**/messages.ts',
    '!**/index.ts',
    '!**/shown-data.ts',
    '!**/words.ts',
  ],
  { query: '?raw', import: 'default' },
);

/** File contents by path below `scenarios/`, such as `raft/protocol/nodes/rules.ts`. */
export type ProtocolFiles = ReadonlyMap<string, string>;

const cache = new Map<string, Promise<ProtocolFiles>>();

/** @param protocols their folders below `scenarios/` */
export function loadProtocolFiles(protocols: readonly string[]): Promise<ProtocolFiles> {
  return memoize(cache, protocols.join(), async () => {
    const files = Object.entries(texts).map(([path, fetch]) => {
      return { file: path.split('/scenarios/')[1] ?? path, fetch };
    });
    const wanted = files.filter(({ file }) =>
      protocols.some((folder) => file.startsWith(`${folder}/`)),
    );
    return new Map(
      await Promise.all(wanted.map(async ({ file, fetch }) => [file, await fetch()] as const)),
    );
  });
}
