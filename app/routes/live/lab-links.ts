/** The ways from the live screen to the lab and to Explore. Each opens the same run. */
import { useStore } from 'zustand';
import { writeLink, type LinkView } from '../../../sim-core/spec/link.ts';
import { toFullUrl } from '../../session/build-link.ts';
import { current } from '../../session/current.ts';
import { pauseLive } from '../../session/live/controls.ts';
import {
  buildLiveHash,
  getLiveFields,
  live,
  withStage,
  type LiveState,
} from '../../session/live/live.ts';
import { present } from '../../session/presenting.ts';
import { toExploreHash } from '../../session/routes.ts';
import { openPanel } from '../../panels/open-panels.ts';
import { withoutEdits, type RunSpec } from '../../../sim-core/spec/spec.ts';

/** The lab opens at the claim, or else at the time to which the user has rewound. */
export function openInLab(view: LinkView = {}): Promise<void> {
  return leave(() => {
    const { time } = getLiveFields();
    const hasTime = time !== undefined && view.claim === undefined;
    const fields = { ...(hasTime && { time }), ...view, screen: 'lab' } as const;
    const spec = findOrdinarySpec(live.getState());
    return spec ? writeLink({ spec, view: withStage(fields) }) : buildLiveHash(fields);
  });
}

/** A lesson that was only watched to its end needs no end, which could cut another seed short. */
function findOrdinarySpec({ spec, setup, view }: LiveState): RunSpec | null {
  if (!spec || spec.open || spec.interventions.length > 0) return null;
  const { ends = 0 } = spec;
  const scriptEnds = setup?.scriptEnds ?? Infinity;
  const isSame = ends === scriptEnds || (ends > scriptEnds && view?.nextAt === null);
  return isSame ? withoutEdits(spec) : null;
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
