/** The cluster and the nodes' rows. On a phone, the timeline and the console open below them. */
import type { CSSProperties } from 'react';
import { useStore } from 'zustand';
import { acting } from '../../panels/live/acting.ts';
import { LiveCluster } from '../../panels/live/cluster/LiveCluster.tsx';
import { Console } from '../../panels/live/Console.tsx';
import { LiveRows } from '../../panels/live/rows/LiveRows.tsx';
import { live } from '../../session/live/live.ts';
import { lazyComponent } from '../../ui/controls/lazy-component.tsx';
import { Section } from '../../ui/failures/Section.tsx';
import { chooseChart, choosePicture, findSubject, screen, type ScreenProps } from './screen.ts';
import { Scrubber } from './Scrubber.tsx';
import styles from './live.module.css';
import popups from './popups.module.css';

const LiveChart = lazyComponent(
  async () => (await import('../../panels/live/chart/LiveChart.tsx')).LiveChart,
  null,
);

interface PicturesProps extends Pick<ScreenProps, 'layout'> {
  /** A failed section tries again when this changes. */
  readonly about: unknown;
}

export function Pictures({ layout, about }: PicturesProps) {
  const { isSwapped, showsAll } = useStore(screen);
  const subject = useStore(live, findSubject);
  const nodes = useStore(live, ({ view }) => view?.status.nodes.length ?? 0);
  const style: CSSProperties & { '--nodes': number } = { '--nodes': nodes };
  const pair = choosePicture(subject, isSwapped);
  const shows = ({ full: 'both', tall: 'both', pair, phone: 'state' } as const)[layout];
  const chosen = useStore(acting, ({ lane }) => lane);
  const lane = useStore(live, (state) => chooseChart(state, chosen, shows === 'both'));
  return (
    <>
      <div className={styles['pictures']} style={style} data-subject={subject} data-shows={shows}>
        <div className={styles['cluster']}>
          <Section name="The topology" about={about}>
            <LiveCluster />
          </Section>
        </div>
        <div className={styles['rows']}>
          <Section name={shows === 'state' ? 'The stored state' : 'The timeline'} about={about}>
            <LiveRows shows={lane >= 0 && shows === 'both' ? pair : shows} showsAll={showsAll} />
          </Section>
        </div>
        {lane >= 0 && (
          <div className={styles['chart']}>
            <Section name="The state machine" about={about}>
              <LiveChart lane={lane} />
            </Section>
          </div>
        )}
      </div>
      {layout === 'phone' && <Drawer about={about} />}
    </>
  );
}

function Drawer({ about }: Pick<PicturesProps, 'about'>) {
  const isOpen = useStore(acting, ({ showsConsole }) => showsConsole);
  const showsAll = useStore(screen, (state) => state.showsAll);
  return (
    <>
      <button
        type="button"
        className={styles['handle']}
        aria-expanded={isOpen}
        onClick={() => acting.setState({ showsConsole: !isOpen })}
      >
        Timeline and console <i className={popups['caret']} />
      </button>
      {isOpen && (
        <div ref={reveal} className={styles['drawer']}>
          <div className={styles['rows']}>
            <Section name="The timeline" about={about}>
              <LiveRows shows="timeline" showsAll={showsAll} />
            </Section>
          </div>
          <Scrubber />
          <Console />
        </div>
      )}
    </>
  );
}

function reveal(drawer: HTMLElement | null): void {
  drawer?.scrollIntoView({ block: 'nearest' });
}
