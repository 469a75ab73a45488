/** Lab page for one run: story, diagram, inspector, playback controls and tables. */
import { useEffect, type CSSProperties, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { Pictures } from '../compare/Pictures.tsx';
import { Section } from '../failures/Section.tsx';
import { OverPicture } from './OverPicture.tsx';
import { player } from '../session/player.ts';
import { current } from '../session/current.ts';
import { hasRecipe, type OpenRecording } from '../run/open-run.ts';
import { Announcer } from '../panels/notices/Announcer.tsx';
import { Banners } from '../panels/notices/Banners.tsx';
import { Drawable } from './Drawable.tsx';
import { fetched } from '../controls/fetched.tsx';
import { Transport } from './Transport.tsx';
import { presenting } from '../session/presenting.ts';
import { Magnified } from './Magnified.tsx';
import { Foot } from './Foot.tsx';
import { Header } from './header/Header.tsx';
import { Picture } from '../picture/Picture.tsx';
import { startKeys } from './keys/keys.ts';
import { PANELS, panels, type Panels } from './keys/panels.ts';
import { PictureBar } from './PictureBar.tsx';
import { Side, SideButton } from './Side.tsx';
import { Skeleton } from './Skeleton.tsx';
import { NARROW, PHONE, useMedia } from '../page/use-media.ts';
import styles from './lab.module.css';

export function Lab({ run }: { readonly run: OpenRecording }) {
  const asking = useStore(current, (state) => state.asking);
  const large = useStore(presenting, ({ on }) => on);
  if (!hasRecipe(run)) return <WholeLab run={run} />;
  const transport = <Transport run={run} />;
  const asked = asking && (
    <Asked
      key={run.fingerprint}
      run={run}
      asking={asking}
      transport={transport}
      way={large ? 'large' : 'whole'}
    />
  );
  if (!large) return asked ?? <WholeLab run={run} />;
  return <Magnified>{asked ?? <Presented run={run} />}</Magnified>;
}

function WholeLab({ run }: { readonly run: OpenRecording }) {
  const [narrow, phone] = [useMedia(NARROW), useMedia(PHONE)];
  useEffect(startKeys, []);
  const story = hasRecipe(run) && (
    <Section name="The story" about={run}>
      <Story run={run} />
    </Section>
  );
  const inspector = (
    <Section name="The inspector" about={run}>
      <Inspector run={run} />
    </Section>
  );
  const storyButton = story && <SideButton side="story">{story}</SideButton>;
  const inspectorButton = <SideButton side="inspector">{inspector}</SideButton>;
  return (
    <Room>
      <Section name="The header" about={run}>
        {hasRecipe(run) ? <Header run={run} /> : <RecordingHeader recording={run} />}
      </Section>
      <Busy />
      <div>
        <Banners />
        <ChallengeOf run={run} />
      </div>
      <main className={styles['main']}>
        {story && <Side side="story">{story}</Side>}
        <div className={styles['picture']}>
          {phone && story && <p className={styles['question']}>{run.lesson.question}</p>}
          <Section name="The toolbar" about={run}>
            <PictureBar
              run={run}
              start={
                <>
                  {storyButton}
                  {narrow && inspectorButton}
                </>
              }
              end={!narrow && inspectorButton}
            />
          </Section>
          <OverPicture run={run}>
            <Shown run={run} />
          </OverPicture>
        </div>
        <Side side="inspector">{inspector}</Side>
      </main>
      <Foot run={run} />
      <Section name="The screen reader announcements" about={run}>
        <Announcer run={run} />
      </Section>
    </Room>
  );
}

/** Shows the goal of the active challenge, if there is one. */
function ChallengeOf({ run }: { readonly run: OpenRecording }) {
  const challenge = useStore(current, (state) => state.challenge);
  if (challenge === null || !hasRecipe(run)) return null;
  return (
    <Section name="The challenge" about={run}>
      <Strip run={run} challenge={challenge} />
    </Section>
  );
}

/** Passes the user's panel sizes to CSS as custom properties. Other sizes use the CSS defaults. */
function Room({ children }: { readonly children: ReactNode }) {
  const sizes = useStore(panels);
  return (
    <div className={styles['lab']} style={sizesOf(sizes)}>
      {children}
    </div>
  );
}

function sizesOf(sizes: Panels): CSSProperties {
  const chosen = PANELS.flatMap((name) => {
    const { size } = sizes[name];
    return size === null ? [] : [[`--${name}`, `${size}px`]];
  });
  return Object.fromEntries(chosen) as CSSProperties;
}

const RecordingHeader = fetched(
  async () => (await import('./header/RecordingHeader.tsx')).RecordingHeader,
  null,
);
const Asked = fetched(async () => (await import('../ask/Asked.tsx')).Asked, <Skeleton />);
const Strip = fetched(async () => (await import('../challenges/Strip.tsx')).Strip, null);
const Presented = fetched(async () => (await import('./Presented.tsx')).Presented);
const Story = fetched(async () => (await import('../panels/story/Story.tsx')).Story);
const Inspector = fetched(
  async () => (await import('../panels/inspector/Inspector.tsx')).Inspector,
);
const Topology = fetched(async () => (await import('../panels/topology/Topology.tsx')).default);

function Shown({ run }: { readonly run: OpenRecording }) {
  const show = useStore(player, (state) => state.show);
  if (show === 'timeline') {
    return (
      <Drawable>
        <Section name="The diagram" about={run}>
          {hasRecipe(run) ? <Pictures run={run} /> : <Picture run={run} />}
        </Section>
      </Drawable>
    );
  }
  return (
    <Section name="The topology" about={run}>
      <Topology run={run} />
    </Section>
  );
}

/** Progress bar that appears when a run takes longer than a moment. */
function Busy() {
  const pending = useStore(current, ({ pending: wish, comparedSpec, against }) => {
    return wish !== null || (comparedSpec !== null && against === null);
  });
  if (!pending) return <div className={styles['idle']} />;
  return <div role="progressbar" aria-label="Running" className={styles['busy']} />;
}
