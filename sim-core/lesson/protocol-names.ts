/** Names in a user's protocol. Its author may type a variant or a claim as the file spells it. */
import { printable } from '../base/text/quoted.ts';
import { PROTOCOL_ID } from '../spec/protocol-link.ts';
import type { Lesson } from './lesson.ts';
import type { Scenario } from './scenario.ts';

/** The source of a claim that the protocol's author wrote. */
export const OWN_CLAIM_SOURCE = 'The protocol';

/** Returns a lesson's id, or a protocol's title, because all protocols have the same id. */
export function getDisplayName({ id, title }: Lesson): string {
  return id === PROTOCOL_ID ? printable(title) : id;
}

/** Returns any other name unchanged. */
export function findVariantId({ lesson }: Scenario, name: string): string {
  return lesson.variants.find(({ title }) => title === name)?.id ?? name;
}

/** Returns any other name unchanged. */
export function findClaimId({ family }: Scenario, name: string): string {
  const titles = Object.entries(family?.guide.claims ?? {});
  return titles.find(([, title]) => title === name)?.[0] ?? name;
}
