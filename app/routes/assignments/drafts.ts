/** The starter files, and the student's draft of each assignment in `localStorage`. */
import { ASSIGNMENTS, toStarter } from '../../../scenarios/assignments/all.ts';
import { StoredValue } from '../../ui/page/storage.ts';

const SOURCES = import.meta.glob<string>('/scenarios/assignments/starters/*.ts', {
  query: '?raw',
  import: 'default',
  eager: true,
});

export function getStarter(id: string): string {
  return toStarter(SOURCES[`/scenarios/assignments/starters/${id}.ts`] ?? '');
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
