/** The toolbar's content: the View menu, a hint on editing, and the run's other screens. */
import { lazy, Suspense, useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { hasOwnElasticScale } from '../../../model/axis/elastic-axis.ts';
import { load } from '../../../ui/page/loads.ts';
import { CompareMenu } from '../../../panels/compare/CompareMenu.tsx';
import { EditMenus } from './DiagramOverlay.tsx';
import { LessonButtons } from './LessonButtons.tsx';
import { player } from '../../../session/player.ts';
import { ChevronIcon } from '../../../ui/controls/icons.tsx';
import { lazyComponent } from '../../../ui/controls/lazy-component.tsx';
import { PopupButton } from '../../../ui/controls/OverlayButton.tsx';
import { Section } from '../../../ui/failures/Section.tsx';
import { PHONE, useMedia } from '../../../ui/page/use-media.ts';
import { hasSpec, isEditable, type OpenRecording } from '../../../model/run/open-run.ts';
import styles from './diagram-bar.module.css';
import controls from '../../../ui/style/controls.module.css';

const FilterSelect = lazy(load(() => import('./FilterSelect.tsx')));
const ViewOptions = lazyComponent(async () => (await import('./ViewOptions.tsx')).ViewOptions);

export interface DiagramToolsProps {
  readonly run: OpenRecording;
  /** The side panels' buttons, at the two ends of the toolbar. */
  readonly start: ReactNode;
  readonly end: ReactNode;
}

export function DiagramTools({ run, start, end }: DiagramToolsProps) {
  const showsTimeline = useStore(player, (state) => state.show === 'timeline');
  const hasFilter = showsTimeline && hasOwnElasticScale(run.trace);
  return (
    <>
      {start}
      <ViewMenu run={run} />
      <Suspense>{hasFilter && <FilterSelect run={run} />}</Suspense>
      <EditMenus run={run} />
      <div className={styles['space']}>{isEditable(run) && <EditHint />}</div>
      {hasSpec(run) && <CompareMenu run={run} />}
      <LessonButtons run={run} />
      {end}
    </>
  );
}

function ViewMenu({ run }: { readonly run: OpenRecording }) {
  const [open, setOpen] = useState(false);
  const phone = useMedia(PHONE);
  const isChanged = useStore(player, ({ lanes, show }) => lanes !== null || show !== 'timeline');
  return (
    <PopupButton
      button={{
        className: controls['button'],
        title: 'Timeline or topology, axis, speed and lanes',
        'data-on': isChanged || undefined,
        children: <>View {!phone && <ChevronIcon down />}</>,
      }}
      open={open}
      onOpenChange={setOpen}
      className={styles['menu']}
      aria-label="View"
      align="start"
    >
      <Section name="“View”">
        <ViewOptions run={run} onChosen={() => setOpen(false)} />
      </Section>
    </PopupButton>
  );
}

const TOUCH = matchMedia('(pointer: coarse)');

/** The style sheet shows the wording that fits. */
function EditHint() {
  const verb = useMedia(TOUCH) ? 'Tap' : 'Click';
  return (
    <p className={styles['hint']}>
      <span>{`${verb} a message to drop or delay it, or a node to crash or isolate it`}</span>
      <span>
        {verb} a node <span>or message</span> to edit
      </span>
    </p>
  );
}
