/** The tour's diagram: the real timeline, without its controls and under a spotlight. */
import { DropdownMenu } from 'radix-ui';
import { useMemo, useState } from 'react';
import { PointMenu } from '../../panels/editing/PointMenu.tsx';
import { messageAt } from '../../panels/editing/offers/message.ts';
import { getDiagramSettings } from '../../model/run/diagram-settings.ts';
import { computeHighlights } from '../../model/run/highlights.ts';
import { findStoryView } from '../../model/run/story-view.ts';
import { describeTimedEvent } from '../../model/text/sentences.ts';
import { HasActions, type MenuPlace } from '../../timeline/actions.ts';
import type { TimelineProps } from '../../timeline/props.ts';
import { Timeline } from '../../timeline/Timeline.tsx';
import { Spotlight } from './Spotlight.tsx';
import { findSpots } from './spots.ts';
import type { Subject } from './steps.ts';
import { DOUBLE_BOOKING, type TourRun } from './tour-run.ts';
import type { Interaction } from './use-interaction.ts';
import menuStyles from '../../panels/editing/edit-menu.module.css';

export interface TourDiagramProps {
  readonly subject: Subject;
  readonly shown: TourRun;
  readonly interaction: Interaction;
}

/** The story's steps and the violation appear in the step that explains them. */
const BEFORE_STORY: ReadonlySet<Subject> = new Set(['lanes', 'time', 'messages', 'values']);

/** A click on a message opens a menu, as in the lab. The tour's only action is *Drop*. */
export function TourDiagram(props: TourDiagramProps) {
  const { subject, shown, interaction } = props;
  const [menu, setMenu] = useState<{ readonly event: number; readonly at: MenuPlace } | null>(null);
  const onTools: TimelineProps['onTools'] = (target, at) => {
    if (target.on !== 'event') return;
    interaction.select(target.event);
    const canDrop = subject === 'drop' && messageAt(shown.run.trace, target.event) !== null;
    if (canDrop) setMenu({ event: target.event, at });
  };
  return (
    <HasActions value={subject === 'drop' && 'messages'}>
      <SpotlitTimeline {...props} onTools={onTools} />
      {menu && subject === 'drop' && (
        <PointMenu
          key={`${menu.at.x} ${menu.at.y}`}
          at={menu.at}
          name="This message"
          onClose={() => setMenu(null)}
        >
          <DropdownMenu.Item
            className={menuStyles['item'] ?? ''}
            onSelect={() => interaction.drop(menu.event)}
          >
            Drop
          </DropdownMenu.Item>
        </PointMenu>
      )}
    </HasActions>
  );
}

function SpotlitTimeline(props: TourDiagramProps & Pick<TimelineProps, 'onTools'>) {
  const { subject, shown, interaction, onTools } = props;
  const { run } = shown;
  const { trace, spans } = run;
  const { selected, select } = interaction;
  const showsStory = !BEFORE_STORY.has(subject);
  const view = useMemo(() => findStoryView(run, 'story'), [run]);
  const verdicts = useMemo(
    () => run.verdicts.filter(({ claim }) => showsStory && claim === DOUBLE_BOOKING),
    [run, showsStory],
  );
  const highlights = useMemo(
    () => computeHighlights(run, { selected, claim: null, order: 0, cone: subject === 'causes' }),
    [run, selected, subject],
  );
  return (
    <Timeline
      trace={trace}
      spans={spans}
      verdicts={verdicts}
      view={view}
      {...highlights}
      playhead={trace.ends}
      // The spotlight marks the selection. The diagram would also trace its whole request.
      selection={null}
      axis="story"
      options={getDiagramSettings(run)}
      showsSteps={showsStory && subject !== 'causes'}
      isInset
      isFixed
      arrangement={null}
      previousRun={null}
      differs={null}
      overlay={(scene) => (
        <Spotlight
          spots={findSpots(subject, scene, shown, selected)}
          gutter={scene.plot.area.left}
        />
      )}
      onSelect={select}
      onTools={onTools}
      onView={ignore}
      onSeek={ignore}
      onVerdict={ignore}
      onArrange={ignore}
      describe={(event) => describeTimedEvent(trace, event)}
    />
  );
}

function ignore(): void {
  return;
}
