/** XState's type declarations, by path. Only a protocol that imports XState needs them. */
export const XSTATE_DECLARATIONS: readonly (readonly [string, string])[] = Object.entries(
  import.meta.glob<string>(
    ['/node_modules/xstate/dist/declarations/src/**/*.d.ts', '!**/graph/*'],
    {
      query: '?raw',
      import: 'default',
      eager: true,
      exhaustive: true,
    },
  ),
);
