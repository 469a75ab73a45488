/** Selectors of the live run. Its view changes many times a second, and most parts of it do not. */
import { useMemo } from 'react';
import { useStore } from 'zustand';
import type { Command, RunSpec } from '../../../sim-core/spec/spec.ts';
import { live } from '../../session/live/live.ts';

export type LiveState = ReturnType<typeof live.getState>;

/** Selects plain data, and renders again only if its content changes. */
export function useLiveData<Data extends object>(select: (state: LiveState) => Data): Data {
  const text = useStore(live, (state) => JSON.stringify(select(state)));
  // The text was written from this type.
  return useMemo(() => JSON.parse(text) as Data, [text]);
}

export function listGivenCommands(spec: RunSpec | null): Command[] {
  return spec?.interventions.filter((one) => one.do === 'command') ?? [];
}
