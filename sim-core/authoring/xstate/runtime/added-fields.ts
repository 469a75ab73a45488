/** Whether a machine's plain code adds a field to a stored object, in place or in a copy. */
import { findOpening, readList } from '../../program/tokens.ts';
import { escapeName, listContextReads } from './field-reads.ts';
import { toPlainTokens } from './plain-code.ts';

/** @param holder the object's name in the context, or that of its collection, or null for any */
export function addsField(code: string, holder: string | null, field: string): boolean {
  if (!code.includes(field)) return false;
  const ofContext = listContextReads(code);
  return listTargets(code, field).some((target) => {
    const [path = ''] = /^[\w$]+(?:\.[\w$]+(?![\w$(]))*/.exec(target) ?? [];
    const names = path.split('.');
    if (path === 'context' || holder === null) return path !== 'context';
    if (names[0] === 'context' || ofContext.has(path)) return names.at(-1) === holder;
    // Any other variable may stand for an object that the code names.
    return new RegExp(String.raw`(?<![\w$])${escapeName(holder)}(?![\w$])`).test(code);
  });
}

/** Returns the expressions for the objects that get the field. */
function listTargets(code: string, field: string): string[] {
  const bare = (text: string): string => text.replaceAll(/^\(+|\?(?=\.)/g, '');
  const inPlace = String.raw`([\w$.()[\]]+)\.${escapeName(field)}(?:\?\?|\|\|)?=[^=>]`;
  const changed = [...code.matchAll(new RegExp(inPlace, 'g'))].map(([, target = '']) => target);
  const tokens = toPlainTokens(code);
  const copied = tokens.flatMap((token, index) => {
    if (token !== field || !/^[{,][:,}]$/.test(`${tokens[index - 1]}${tokens[index + 1]}`))
      return [];
    const items = readList(tokens, findOpening(tokens, index) + 1).map((one) => one.join(''));
    return items.flatMap((one) => (one.startsWith('...') ? one.slice(3) : []));
  });
  return [...changed, ...copied].map(bare);
}
