/** The lesson data of a protocol: its variants, parameters and claims, and their display names. */
import { formatKey } from '../../../conventions/packed.ts';
import type { ClaimInfo } from '../../../checkers/claims/claim.ts';
import type { Family } from '../../../lesson/family.ts';
import type { Expectation, HeldValue, Lesson, Parameter, Variant } from '../../../lesson/lesson.ts';
import { isReserved } from '../../../spec/link-fields.ts';
import { PROTOCOL_ID } from '../../../spec/protocol-link.ts';
import type { DisplayNames, Guide } from '../../../trace/guide.ts';
import { CALLS_RETURN } from '../../../conventions/calls-return.ts';
import { NO_ERRORS } from '../../../conventions/no-errors.ts';
import type {
  Declaration,
  RoleDeclaration,
  VariantDeclaration,
} from '../../program/declaration.ts';
import { suggestName, UsageError } from '../../program/errors.ts';
import { ESCAPED_FIELDS } from '../../program/payload.ts';
import { listBookkeeping } from '../claims/bookkeeping.ts';

/** A variant, built with the default parameters. */
export interface BuiltVariant {
  readonly variant: VariantDeclaration;
  readonly declaration: Declaration;
  readonly claims: readonly ClaimInfo[];
}

const MAX_PARAMETERS = 32;

/** The display names of every protocol. */
export const WORDS: DisplayNames = {
  isLiteral: true,
  fields: Object.fromEntries(ESCAPED_FIELDS.map((field) => [`$${field}`, field])),
};

/** Throws a `UsageError` if the variants contradict each other. */
export function createLesson(
  title: string,
  built: readonly BuiltVariant[],
  code: string | null,
): Lesson {
  const claims = built.flatMap((one) => one.claims);
  const holds = built.flatMap(({ declaration }) => declaration.roles.flatMap(listHeldValues));
  const assignment = built[0]?.declaration.assignment;
  return {
    id: PROTOCOL_ID,
    ...(assignment && { assignment }),
    ...(code !== null && { code }),
    title,
    theme: 'playground',
    question: title,
    source: { document: 'Your protocol', where: '' },
    text: [],
    advice: '',
    challenge: '',
    goal: null,
    seed: 1,
    variants: built.map(toVariant),
    parameters: listParameters(built),
    picture: { holds: keepFirst(holds, ({ part, name }) => `${part}/${name}`) },
    claims: keepFirst(claims, ({ name }) => name).map(
      ({ name, kind, sentence, source, historyModel }) => {
        return { name, kind, sentence, source, ...(historyModel && { historyModel }) };
      },
    ),
  };
}

export function createFamily(lesson: Lesson, built: readonly BuiltVariant[]): Family {
  const claims = built.flatMap(({ declaration }) => declaration.claims);
  const possible = claims.filter(({ kind }) => kind === 'possible');
  const declaration = built[0]?.declaration;
  const guide: Guide = {
    words: WORDS,
    ...(declaration?.assignment && { bookkeeping: listBookkeeping(declaration) }),
    claims: {
      ...Object.fromEntries(claims.map(({ id, title }) => [id, title])),
      [NO_ERRORS]: 'no errors',
    },
    happened: Object.fromEntries(possible.map(({ id, title }) => [id, `“${title}” happens`])),
    didNotHappen: Object.fromEntries(
      possible.map(({ id, title }) => [id, `“${title}” does not happen`]),
    ),
  };
  const about = 'A protocol that you wrote.';
  return {
    id: 'playground',
    title: 'Playground',
    about,
    documents: [],
    lessons: [lesson],
    protocols: [],
    guide,
  };
}

function toVariant({ variant, declaration, claims }: BuiltVariant): Variant {
  const titles = new Map(claims.map(({ name }) => [name, name]));
  for (const { id, title } of declaration.claims) titles.set(id, title);
  const broken = new Map(
    variant.breaks.map(({ claim, rate }) => {
      const [id] =
        [...titles].find(([, title]) => title === claim) ?? (titles.has(claim) ? [claim] : []);
      if (id !== undefined) return [id, rate];
      const hint = suggestName(claim, [...titles.values()]);
      throw new UsageError(
        `The variant “${variant.title}” has no claim “${claim}” to break. ${hint}`,
        variant.line,
      );
    }),
  );
  const expect = (id: string): Expectation => {
    const isPossible = declaration.claims.some(
      (claim) => claim.id === id && claim.kind === 'possible',
    );
    const rate = broken.get(id);
    if (isPossible && rate !== undefined) {
      throw new UsageError(
        `“${titles.get(id)}” is a possibility, which a variant cannot break.`,
        variant.line,
      );
    }
    if (rate === null) return { is: 'sometimes' };
    if (rate) return rate.num === rate.of ? { is: 'breaks' } : { is: 'sometimes', share: rate };
    if (id !== CALLS_RETURN && !isPossible) return { is: 'holds' };
    // A planted bug may rule out what the correct protocol makes possible.
    const isOptional = !isPossible || broken.size > 0;
    return { is: 'sometimes', isObservation: true, ...(isOptional && { isOptional }) };
  };
  return {
    id: variant.id,
    title: variant.title,
    ends: broken.size > 0 ? 'violated' : 'holds',
    expect: Object.fromEntries(claims.map(({ name }) => [name, expect(name)])),
    story: [],
  };
}

function listParameters(built: readonly BuiltVariant[]): Parameter[] {
  const all = built.flatMap(({ declaration }) => declaration.parameters);
  const distinct = keepFirst(all, ({ id }) => id);
  for (const { id, title, defaultValue, min, max, line } of all) {
    if (isReserved(id) || id === 'code') {
      throw new UsageError(`Links use the name “${id}”. Give this parameter another name.`, line);
    }
    const first = distinct.find((one) => one.id === id);
    if (first?.defaultValue === defaultValue && first.min === min && first.max === max) continue;
    throw new UsageError(
      `“${title}” should have the same default and range in every variant.`,
      line,
    );
  }
  if (distinct.length > MAX_PARAMETERS) {
    throw new UsageError(
      `A protocol can have at most ${MAX_PARAMETERS} parameters.`,
      distinct.at(-1)?.line,
    );
  }
  return distinct.map(({ id, title, unit, min, max, defaultValue }) => {
    return { name: id, title, unit, least: min, most: max, usual: defaultValue };
  });
}

function listHeldValues({ name: part, show, machine }: RoleDeclaration): HeldValue[] {
  const fields = show.map((key) => ({ name: formatKey(key), part, path: [key] }));
  return machine ? [{ name: '', part, path: [] }, ...fields] : fields;
}

function keepFirst<Item>(items: readonly Item[], getKey: (item: Item) => string): Item[] {
  return items.filter(
    (item, index) => items.findIndex((one) => getKey(one) === getKey(item)) === index,
  );
}
