/** The starter files of the built-in assignments. */

/** The build removes their solutions (`scripts/build/remove-solutions.ts`). */
const SOURCES = import.meta.glob<string>('/scenarios/assignments/protocols/*.ts', {
  query: '?raw',
  import: 'default',
  eager: true,
});

export function getStarter(id: string): string {
  return SOURCES[`/scenarios/assignments/protocols/${id}.ts`] ?? '';
}
