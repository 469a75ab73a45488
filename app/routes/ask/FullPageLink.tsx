/** Link from an embedded lesson to the same stage and step in the full page. */
import { useStore } from 'zustand';
import type { OpenRun } from '../../model/run/open-run.ts';
import { buildHash, toFullUrl } from '../../session/build-link.ts';
import { player, START } from '../../session/player.ts';

export function FullPageLink({ run }: { readonly run: OpenRun }) {
  const step = useStore(player, (state) => state.step);
  return (
    <a href={toFullUrl(buildHash(run, { ...START, step }))} target="_blank" rel="noopener">
      Open in Lightcone <span aria-hidden>↗</span>
    </a>
  );
}
