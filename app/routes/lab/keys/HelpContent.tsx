/** Help content: how to read the diagram, and the keyboard shortcuts. Loaded on first use. */
import { SaveOffline } from '../../../panels/offline/SaveOffline.tsx';
import { Example } from '../../../timeline/Example.tsx';
import { lazyComponent } from '../../../ui/controls/lazy-component.tsx';
import { ManualLink } from '../../../ui/controls/ManualLink.tsx';
import { openExample } from './example.ts';
import { KEYS, type Key } from './keys.ts';
import styles from './help.module.css';
import controls from '../../../ui/style/controls.module.css';

const ExampleDiagram = lazyComponent(async () => {
  const { trace, spans } = await openExample();
  const isArrival = (event: number) => trace.kind(event) === 'deliver';
  const selection = [...Array(trace.length).keys()].findIndex(isArrival);
  return () => <Example trace={trace} spans={spans} selection={selection} />;
});

/** @param keys the shortcuts that apply here */
export function HelpContent({ keys = KEYS }: { readonly keys?: readonly Key[] }) {
  return (
    <>
      <p>
        The <ManualLink>manual</ManualLink> explains{' '}
        <ManualLink to="guide/lessons">lessons and runs</ManualLink>, and everything else that
        Lightcone does.
      </p>
      <h3 className={controls['heading']}>How to read the diagram</h3>
      <ExampleDiagram />
      <p className={styles['words']}>
        The legend below the diagram explains every visible mark. Drag to pan, scroll or pinch to
        zoom, and click an event to select it. The tables below the diagram contain the same
        information.
      </p>
      {keys === KEYS && (
        <p className={styles['words']}>
          Click or tap a message to drop, delay or duplicate it. Click a lane, or its name, to
          crash, pause or isolate the node. <b>More</b> has every other fault, including those of
          the whole network.
        </p>
      )}
      <p className={styles['words']}>
        The strip beside the play button shows the whole run. Press it to move the playhead. Drag
        the bar below it to pan, or the bar’s ends to zoom.
      </p>
      <p className={styles['words']}>
        <b>View</b> has the axes. The <b>Elastic</b> axis stretches the deciding messages and
        compresses idle time. The order of events and the tick labels are true, but a slope is not a
        latency. Choose <b>Time</b> to compare durations.
      </p>
      <p className={styles['words']}>
        A <b>claim</b> is a property that is checked in every run.
        <br />A <b>verdict</b> says whether a claim held in this run.
        <br />A <b>witness</b> is the set of events that a verdict is based on.
        <br />A <b>story step</b> is a numbered note on this run, in the story and in the diagram.
      </p>
      <h3 className={controls['heading']}>Keyboard shortcuts</h3>
      <dl className={styles['keys']}>
        {keys.map(({ shown, words }) => (
          <div key={shown}>
            <dt>
              <kbd>{shown}</kbd>
            </dt>
            <dd>{words}</dd>
          </div>
        ))}
      </dl>
      <p className={styles['words']}>
        On a non-Latin keyboard, such as Greek or Cyrillic, press the key in the position of the
        English letter. Type symbols such as [ as you normally do.
      </p>
      <h3 className={controls['heading']}>Offline use</h3>
      <SaveOffline />
    </>
  );
}
