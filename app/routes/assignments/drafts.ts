/** The starter files, and the student's draft of each assignment in `localStorage`. */
import { ASSIGNMENTS } from '../../../scenarios/assignments/all.ts?data';
import { StoredValue } from '../../ui/page/storage.ts';

/** The build removes their solutions (`scripts/remove-solutions.ts`). */
const SOURCES = import.meta.glob<string>('/scenarios/assignments/protocols/*.ts', {
  query: '?raw',
  import: 'default',
  eager: true,
});

export function getStarter(id: string): string {
  return SOURCES[`/scenarios/assignments/protocols/${id}.ts`] ?? '';
}

/** By assignment id. If two tabs edit one draft, the later edit wins. */
export const DRAFTS: ReadonlyMap<string, StoredValue<string>> = new Map(
  ASSIGNMENTS.map(({ id }) => [
    id,
    new StoredValue<string>({
      key: `lightcone.assignment.${id}`,
      empty: () => getStarter(id),
      parse: (text) => text,
      serialise: (source) => source,
    }),
  ]),
);
