/** The tour's diagram: the real timeline, without its controls and under a spotlight. */
import { useMemo } from 'react';
import { formatIntervention } from '../../panels/editing/offers/format-intervention.ts';
import { messageAt } from '../../panels/editing/offers/message.ts';
import { getDiagramSettings } from '../../model/run/diagram-settings.ts';
import { computeHighlights } from '../../model/run/highlights.ts';
import type { OpenRun } from '../../model/run/open-run.ts';
import { findStoryView } from '../../model/run/story-view.ts';
import { describeTimedEvent } from '../../model/text/sentences.ts';
import type { ToolTarget } from '../../timeline/props.ts';
import { Timeline } from '../../timeline/Timeline.tsx';
import { Spotlight } from './Spotlight.tsx';
import { findSpots } from './spots.ts';
import type { Subject } from './steps.ts';
import { DOUBLE_BOOKING, type TourRun } from './tour-run.ts';
import type { Interaction } from './use-interaction.ts';

export interface TourDiagramProps {
  readonly subject: Subject;
  readonly shown: TourRun;
  readonly interaction: Interaction;
}

/** The story's steps and the violation appear in the step that explains them. */
const BEFORE_STORY: ReadonlySet<Subject> = new Set(['lanes', 'time', 'messages', 'values']);

export function TourDiagram({ subject, shown, interaction }: TourDiagramProps) {
  const { run } = shown;
  const { trace, spans } = run;
  const { selected, hasTool, select, drop } = interaction;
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
      options={getDiagramSettings(run, false)}
      showsSteps={showsStory && subject !== 'causes'}
      isInset
      isFixed
      arrangement={null}
      previousRun={null}
      differs={null}
      aim={hasTool ? 'message' : null}
      overlay={(scene) => (
        <Spotlight
          spots={findSpots(subject, scene, shown, selected)}
          gutter={scene.plot.area.left}
        />
      )}
      onSelect={select}
      onTools={(target) => {
        if (target.on === 'event') (hasTool ? drop : select)(target.event);
      }}
      onView={ignore}
      onSeek={ignore}
      onVerdict={ignore}
      onArrange={ignore}
      describeEdit={(target) => describeDropAt(run, target)}
      describe={(event) => describeTimedEvent(trace.event(event))}
    />
  );
}

function ignore(): void {
  return;
}

function describeDropAt({ trace, links }: OpenRun, target: ToolTarget): string {
  const message = target.on === 'event' ? messageAt(trace, target.event) : null;
  return message ? formatIntervention({ do: 'drop', ...message }, links) : '';
}
