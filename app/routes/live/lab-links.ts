/** The ways from the live screen to the lab and to Explore. Each opens the same run. */
import { useStore } from 'zustand';
import type { LinkView } from '../../../sim-core/spec/link.ts';
import { toFullUrl } from '../../session/build-link.ts';
import { current } from '../../session/current.ts';
import { pauseLive } from '../../session/live/controls.ts';
import { buildLiveHash, getLiveFields, live } from '../../session/live/live.ts';
import { present } from '../../session/presenting.ts';
import { toExploreHash } from '../../session/routes.ts';
import { openPanel } from '../lab/keys/panels.ts';

/** The lab opens at the claim, or else at the time to which the user has rewound. */
export function openInLab(view: LinkView = {}): Promise<void> {
  return leave(() => {
    const { time } = getLiveFields();
    const hasTime = time !== undefined && view.claim === undefined;
    return buildLiveHash({ ...(hasTime && { time }), ...view, screen: 'lab' });
  });
}

/** A lesson for students opens without the editor. */
export function useCanEditCode(): boolean {
  const forStudents = useStore(current, (state) => state.forStudents);
  return useStore(live, ({ spec }) => spec?.code !== undefined) && !forStudents;
}

export function editCode(): void {
  openPanel('editor');
  void openInLab();
}

export function openInExplore(claim: string): Promise<void> {
  return leave(() => toExploreHash(buildLiveHash({ claim }) ?? ''));
}

/** Pausing writes the URL, to which Back returns. An embed opens a new tab instead. */
async function leave(build: () => string | null): Promise<void> {
  await pauseLive();
  const hash = build();
  if (!hash) return;
  if (current.getState().embed) return void open(toFullUrl(hash), '_blank', 'noopener');
  location.hash = hash;
  present(false);
}
