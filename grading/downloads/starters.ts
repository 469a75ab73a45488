/** Comparison of code that ignores formatting and comments, and recognition of starters. */
import { hashText } from '../../sim-core/base/hash.ts';
import { splitSource } from '../../sim-core/spec/protocol-source.ts';
import { GAP_COMMENT } from '../../sim-core/teaching/students-copy.ts';
import { removeComments } from './readers/code.ts';

/** Equal for two sources that differ only in what an editor or a formatter changes. */
export function normaliseCode(source: string): string {
  const { main, rest } = splitSource(source);
  const code = removeComments(main)
    .replaceAll(/[\s;]+/g, '')
    .replaceAll('"', "'")
    .replaceAll(/,(?=[)\]}])/g, '')
    .replaceAll(/\((\w+)\)=>/g, '$1=>')
    .replace("'#lightcone'", "'lightcone'");
  // The hash of the main file would change with its formatting.
  return code + rest.replace(/"pruned:":"\d+"/, '');
}

/** The six starters of version 0.2.0, and those of 0.3.0. */
const RELEASED = new Set([
  1388083781, 291770862, 3976265458, 933099515, 2605232280, 4284181357, 278204063, 3376073102,
  2490805722, 2495453157, 753033553, 3264525314,
]);

export function isStarter(source: string, starter: string): boolean {
  const code = normaliseCode(source);
  return code === normaliseCode(starter) || RELEASED.has(hashText(code));
}

/** True if the code around every gap is the starter's, as in an earlier version of the starter. */
export function hasUntouchedGaps(source: string, starter: string): boolean {
  const own = listGaps(source);
  const given = listGaps(starter);
  return given.length > 0 && given.join('\n') === own.join('\n');
}

/** Returns the end of the code before each gap, and the code up to the next comment or gap. */
function listGaps(source: string): readonly string[] {
  const parts = splitSource(source).main.split(GAP_COMMENT);
  return parts.slice(1).map((part, index) => {
    const [after = ''] = part.replace(/^.*(?:\s*\/\/.*)*/, '').split(/\n\s*\n[ \t]*\/\//, 1);
    return `${normaliseCode(parts[index]!).slice(-40)} ${normaliseCode(after).slice(0, 400)}`;
  });
}
