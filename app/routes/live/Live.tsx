/** The live screen: a caption, the cluster, and each node's past and state, with the controls. */
import { useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { acting } from '../../panels/live/acting.ts';
import { LiveTargets } from '../../panels/live/LiveTargets.tsx';
import { Banners } from '../../panels/notices/Banners.tsx';
import { current } from '../../session/current.ts';
import { live } from '../../session/live/live.ts';
import { presenting } from '../../session/presenting.ts';
import { lazyComponent } from '../../ui/controls/lazy-component.tsx';
import { Section } from '../../ui/failures/Section.tsx';
import { useSize } from '../../ui/page/use-size.ts';
import { Busy } from '../lab/Busy.tsx';
import { Magnified } from '../lab/Magnified.tsx';
import { Announcer } from './Announcer.tsx';
import { CaptionBar } from './CaptionBar.tsx';
import { NextSteps } from './NextSteps.tsx';
import { Header } from './Header.tsx';
import { startKeys } from './keys.ts';
import { Pictures } from './Pictures.tsx';
import { chooseLayout, screen, type ScreenMode, type ScreenProps } from './screen.ts';
import { Transport } from './Transport.tsx';
import styles from './live.module.css';

const LiveDialog = lazyComponent(async () => (await import('./LiveDialog.tsx')).LiveDialog, null);

export function Live() {
  const title = useStore(live, ({ setup }) => setup?.lesson.title);
  const isEmbed = useStore(current, ({ embed }) => embed);
  const isPresented = useStore(presenting, ({ on }) => on);
  useEffect(startKeys, []);
  useEffect(() => {
    if (title !== undefined) document.title = `${title}, live · Lightcone`;
    return () => {
      screen.setState(screen.getInitialState());
      acting.setState({ lane: null });
    };
  }, [title]);
  if (title === undefined) return null;
  if (isEmbed || !isPresented) return <Screen mode={isEmbed ? 'embed' : 'page'} />;
  return (
    <Magnified content="live">
      <Screen mode="present" />
    </Magnified>
  );
}

function Screen({ mode }: { readonly mode: ScreenMode }) {
  const frame = useRef<HTMLDivElement>(null);
  const size = useSize(frame);
  return (
    <div ref={frame} className={styles['frame']} data-mode={mode}>
      <LiveTargets>{size && <Parts mode={mode} layout={chooseLayout(mode, size)} />}</LiveTargets>
    </div>
  );
}

function Parts({ mode, layout }: ScreenProps) {
  // A failed section tries again with the next run or action.
  const about = useStore(live, ({ spec }) => spec?.interventions);
  const dialog = useStore(screen, (state) => state.dialog);
  return (
    <div className={styles['screen']} data-layout={layout}>
      <Section name="The header" about={about}>
        <Header mode={mode} layout={layout} />
      </Section>
      <main className={styles['main']}>
        <Busy />
        <Banners />
        <Section name="The caption" about={about}>
          <CaptionBar>{layout !== 'phone' && <NextSteps isBrief={layout !== 'full'} />}</CaptionBar>
        </Section>
        <Pictures layout={layout} about={about} />
      </main>
      <footer className={styles['foot']}>
        <Transport mode={mode} layout={layout} />
        <Announcer />
        {dialog && (
          <Section name="The window" about={dialog}>
            <LiveDialog name={dialog} />
          </Section>
        )}
      </footer>
    </div>
  );
}
