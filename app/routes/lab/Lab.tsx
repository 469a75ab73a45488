/** Lab page for one run: story, diagram, inspector, playback controls and tables. */
import { useEffect, type CSSProperties, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { Section } from '../../ui/failures/Section.tsx';
import { MainView } from './MainView.tsx';
import { player } from '../../session/player.ts';
import { current } from '../../session/current.ts';
import { hasSpec, type OpenRecording, type OpenRun } from '../../model/run/open-run.ts';
import { Announcer } from '../../panels/notices/Announcer.tsx';
import { Banners } from '../../panels/notices/Banners.tsx';
import { lazyComponent } from '../../ui/controls/lazy-component.tsx';
import { presenting } from '../../session/presenting.ts';
import { getInset } from '../../timeline/insets/inset.ts';
import { Magnified } from './Magnified.tsx';
import { Footer } from './Footer.tsx';
import { Header } from './header/Header.tsx';
import { PANELS, panels, useIsPanelOpen, type Panels } from '../../panels/open-panels.ts';
import { Busy } from './Busy.tsx';
import { DiagramToolbar } from './diagram/DiagramToolbar.tsx';
import { EditorSide, PanelButton, Side, SideButton, SideSheet } from './Side.tsx';
import { Skeleton } from './Skeleton.tsx';
import { NARROW, useMedia } from '../../ui/page/use-media.ts';
import { preloadLinkParser } from '../../model/run/link-parser.ts';
import { drawOnNextFrame } from '../../ui/page/frames.ts';
import styles from './lab.module.css';

export function Lab({ run }: { readonly run: OpenRecording }) {
  const asking = useStore(current, (state) => state.asking);
  const large = useStore(presenting, ({ on }) => on);
  const isTopology = useStore(player, ({ show }) => !asking && show === 'topology');
  const isComparing = useStore(current, ({ comparedSpec }) => comparedSpec !== null);
  // Back must reach an edited run even if the connection is lost by then.
  useEffect(() => void drawOnNextFrame(preloadLinkParser), []);
  if (!hasSpec(run)) return <FullLab run={run} />;
  const question = asking && (
    <QuestionView
      key={asking.whole.fingerprint}
      run={run}
      asking={asking}
      mode={large ? 'large' : 'whole'}
    />
  );
  if (!large) return question ?? <FullLab run={run} />;
  const isTall = !isTopology && (isComparing || getInset(run) !== null);
  return (
    <Magnified content={isTall ? 'tall' : 'figure'}>
      {question ?? <Presented run={run} />}
    </Magnified>
  );
}

function FullLab({ run }: { readonly run: OpenRecording }) {
  const narrow = useMedia(NARROW);
  const story = hasSpec(run) && (
    <Section name="The story" about={run}>
      <Story run={run} />
    </Section>
  );
  const inspector = (
    <Section name="The inspector" about={run}>
      <Inspector run={run} />
    </Section>
  );
  const forStudents = useStore(current, (state) => state.forStudents);
  const isProtocol = hasSpec(run) && run.spec.code !== undefined && !forStudents;
  const hasStoryColumn = hasSpec(run) && !isProtocol;
  const inspectorButton = <SideButton side="inspector">{inspector}</SideButton>;
  return (
    <PanelLayout>
      <Top run={run} />
      <main className={styles['main']}>
        <Busy />
        {hasStoryColumn && <Side side="story">{story}</Side>}
        {isProtocol && <Editor run={run} />}
        <InspectorOverlay hasStory={hasStoryColumn} hasEditor={isProtocol}>
          {inspector}
        </InspectorOverlay>
        <div className={styles['picture']}>
          <Section name="The toolbar" about={run}>
            <DiagramToolbar
              run={run}
              start={
                <>
                  {hasStoryColumn && <SideButton side="story">{story}</SideButton>}
                  {isProtocol && <PanelButton side="editor" />}
                  {isProtocol && <SideSheet side="story">{story}</SideSheet>}
                  {narrow && inspectorButton}
                </>
              }
              end={!narrow && inspectorButton}
            />
          </Section>
          <MainView run={run} />
        </div>
        <Side side="inspector">{inspector}</Side>
      </main>
      <Footer run={run} />
      <Section name="The screen reader announcements" about={run}>
        <Announcer run={run} />
      </Section>
    </PanelLayout>
  );
}

/** The header, and the banners below it. */
function Top({ run }: { readonly run: OpenRecording }) {
  return (
    <div className={styles['top']}>
      <Section name="The header" about={run}>
        {hasSpec(run) ? <Header run={run} /> : <RecordingHeader recording={run} />}
      </Section>
      <Section name="The keyboard shortcuts">
        <Shortcuts />
      </Section>
      <Banners />
      <ChallengeBanner run={run} />
      <DiagnosisBanner run={run} />
      <FileSummary run={run} />
    </div>
  );
}

/** A user's protocol has the editor in place of the story column. */
function Editor({ run }: { readonly run: OpenRun }) {
  if (!useIsPanelOpen('editor')) return null;
  return (
    <EditorSide>
      <Section name="The editor">
        <EditorPanel run={run} />
      </Section>
    </EditorSide>
  );
}

function FileSummary({ run }: { readonly run: OpenRecording }) {
  if (!run.recorded) return null;
  return (
    <Section name="The file’s summary" about={run}>
      <ImportBar run={run} />
    </Section>
  );
}

/** Shows the goal of the active challenge, if there is one. */
function ChallengeBanner({ run }: { readonly run: OpenRecording }) {
  const challenge = useStore(current, (state) => state.challenge);
  if (challenge === null || !hasSpec(run)) return null;
  return (
    <Section name="The challenge" about={run}>
      <Strip run={run} challenge={challenge} />
    </Section>
  );
}

/** Names a broken assumption while the story, which explains it, is out of sight. */
function DiagnosisBanner({ run }: { readonly run: OpenRecording }) {
  const narrow = useMedia(NARROW);
  const isStoryOpen = useIsPanelOpen('story');
  if (!hasSpec(run) || !run.diagnoses || (isStoryOpen && !narrow)) return null;
  return <Diagnoses run={run} isBrief />;
}

/** Passes the user's panel sizes to CSS as custom properties. Other sizes use the CSS defaults. */
function PanelLayout({ children }: { readonly children: ReactNode }) {
  const sizes = useStore(panels);
  return (
    <div className={styles['lab']} style={toSizeProperties(sizes)}>
      {children}
    </div>
  );
}

function toSizeProperties(sizes: Panels): CSSProperties {
  const chosen = PANELS.flatMap((name) => {
    const { size } = sizes[name];
    return size === null ? [] : [[`--${name}`, `${size}px`]];
  });
  return Object.fromEntries(chosen) as CSSProperties;
}

const RecordingHeader = lazyComponent(
  async () => (await import('./header/RecordingHeader.tsx')).RecordingHeader,
  null,
);
const Shortcuts = lazyComponent(async () => (await import('./keys/Shortcuts.tsx')).Shortcuts, null);
const ImportBar = lazyComponent(
  async () => (await import('../../panels/importing/ImportBar.tsx')).ImportBar,
  null,
);
const QuestionView = lazyComponent(
  async () => (await import('../ask/PredictionView.tsx')).PredictionView,
  <Skeleton />,
);
const Strip = lazyComponent(async () => (await import('../challenges/Strip.tsx')).Strip, null);
const Presented = lazyComponent(async () => (await import('./Presentation.tsx')).Presentation);
const Diagnoses = lazyComponent(
  async () => (await import('../../panels/story/Diagnoses.tsx')).Diagnoses,
  null,
);
const Story = lazyComponent(async () => (await import('../../panels/story/Story.tsx')).Story);
const EditorPanel = lazyComponent(
  async () => (await import('../playground/EditorPanel.tsx')).EditorPanel,
);
const InspectorOverlay = lazyComponent(
  async () => (await import('./InspectorOverlay.tsx')).InspectorOverlay,
  null,
);
const Inspector = lazyComponent(
  async () => (await import('../../panels/inspector/Inspector.tsx')).Inspector,
);

// The user may be typing when the playground's first run arrives, so the editor must move at once.
const preloadEditor = (): void => {
  if (current.getState().place === 'playground') EditorPanel.preload();
};
current.subscribe(preloadEditor);
preloadEditor();
