/** Label templates, which a guide or a lesson gives for a message type or an operation. */
import { isObject } from '../../base/text/fields.ts';
import type { Json } from '../../base/json.ts';
import { formatBriefly } from '../display-message.ts';
import type { LabelTemplates } from '../guide.ts';

/**
 * Returns the labels of the templates that apply, from longest to shortest. `guide.ts` describes
 * the syntax.
 * @param sources the data to read; the first source that has a path supplies its value
 */
export function fillTemplates(
  templates: LabelTemplates | undefined,
  name: string,
  sources: readonly Json[],
): string[] {
  if (!templates || !Object.hasOwn(templates, name)) return [];
  const labels: string[] = [];
  for (const template of templates[name] ?? []) {
    const label = fillTemplate(template, sources);
    if (label !== null && label.length < (labels.at(-1)?.length ?? Infinity)) labels.push(label);
  }
  return labels;
}

/** Returns null if a value is missing or a condition is false. */
function fillTemplate(template: string, sources: readonly Json[]): string | null {
  let applies = true;
  const label = template.replace(/\{([^{}=]+)(?:=([^{}]*))?\}/g, (_, path: string, wanted) => {
    const values = sources.map((source) => formatBriefly(readPath(source, path.split('.'))));
    const value = values.find((text) => text !== '') ?? '';
    applies &&= wanted === undefined ? value !== '' : value === wanted;
    return wanted === undefined ? value : '';
  });
  return applies ? label.trim() : null;
}

function readPath(value: Json | undefined, [step, ...rest]: readonly string[]): Json | undefined {
  if (step === undefined) return value;
  if (!Array.isArray(value)) {
    return isObject(value) && Object.hasOwn(value, step) ? readPath(value[step], rest) : undefined;
  }
  const items = value as readonly Json[];
  if (step === 'length') return items.length;
  if (step === '*') return items.flatMap((item) => [readPath(item, rest) ?? []].flat());
  return /^-?\d+$/.test(step) ? readPath(items.at(Number(step)), rest) : undefined;
}
