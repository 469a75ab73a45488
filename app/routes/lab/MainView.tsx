/** The chosen view of a run, with its actions. The lab, Present and embeds all show it. */
import { useStore } from 'zustand';
import { hasSpec, type OpenRecording } from '../../model/run/open-run.ts';
import { Diagrams } from '../../panels/compare/Diagrams.tsx';
import { Diagram } from '../../panels/diagram/Diagram.tsx';
import { player } from '../../session/player.ts';
import { lazyComponent } from '../../ui/controls/lazy-component.tsx';
import { Section } from '../../ui/failures/Section.tsx';
import { DiagramOverlay } from './diagram/DiagramOverlay.tsx';
import { Drawable } from './Drawable.tsx';

const Topology = lazyComponent(
  async () => (await import('../../panels/topology/Topology.tsx')).default,
);

export function MainView({ run }: { readonly run: OpenRecording }) {
  const show = useStore(player, (state) => state.show);
  return (
    <DiagramOverlay run={run}>
      {show === 'timeline' ? (
        <Drawable>
          <Section name="The diagram" about={run}>
            {hasSpec(run) ? <Diagrams run={run} /> : <Diagram run={run} />}
          </Section>
        </Drawable>
      ) : (
        <Section name="The topology" about={run}>
          <Topology run={run} />
        </Section>
      )}
    </DiagramOverlay>
  );
}
