/** Formatting of counts, numbers and lists in English. */

/** "1 call", "2 calls", "3 entries", "4 sketches". */
export function count(number: number, noun: string): string {
  if (number === 1) return `1 ${noun}`;
  return `${number} ${noun.replace(/([^aeiou])y$/, '$1ie').replace(/tch$/, 'tche')}s`;
}

/** "1 span", "40,000 spans". */
export function countLarge(number: number, noun: string): string {
  return count(number, noun).replace(String(number), formatNumber(number));
}

/** "1 job, given to a worker", "3 jobs, each given to a worker". */
export function formatEach(number: number, noun: string, phrase: string): string {
  return `${count(number, noun)}, ${number === 1 ? '' : 'each '}${phrase}`;
}

/** "once", "twice", "3 times". */
export function formatTimes(times: number): string {
  return ['never', 'once', 'twice'][times] ?? `${times} times`;
}

/** "A", "A and B", "A, B and C". */
export function formatList(names: readonly string[]): string {
  return joinNames(names, 'and');
}

/** "A, B or C" */
export function formatAlternatives(names: readonly string[]): string {
  return joinNames(names, 'or');
}

function joinNames(names: readonly string[], conjunction: string): string {
  const last = names.at(-1) ?? '';
  return names.length < 2 ? last : `${names.slice(0, -1).join(', ')} ${conjunction} ${last}`;
}

/** Omits a repeated verb: "appends x at index 2", "y at index 3". */
export function mergeVerbs([first = '', ...others]: readonly string[]): string[] {
  const verb = first.slice(0, first.indexOf(' ') + 1);
  // After another verb, a bare object would seem to belong to that verb.
  const rest = others.map((action, index) => {
    const isRepeated = [others[index - 1] ?? first, action].every((one) => one.startsWith(verb));
    return isRepeated ? action.slice(verb.length) : action;
  });
  return first === '' ? [] : [first, ...rest];
}

/** Formats 3412 as "3,412". */
export function formatNumber(number: number): string {
  return String(number).replace(/\B(?=(\d{3})+$)/g, ',');
}

/**
 * Returns the rest of a sentence that starts with its own headline, or else null. Another program
 * may have written both, so only their text shows the repetition.
 */
export function omitHeadline(sentence: string, headline: string): string | null {
  return sentence.startsWith(headline) ? sentence.slice(headline.length) : null;
}

/** Formats a rate as "78.5%", or as "1 in 4000" if it is very small. */
export function formatRate(num: number, of: number): string {
  return num * 200 < of ? `1 in ${Math.round(of / num)}` : `${Math.round((num * 1000) / of) / 10}%`;
}

export function lowerFirst(text: string): string {
  return text.charAt(0).toLowerCase() + text.slice(1);
}

export function capitalise(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}
