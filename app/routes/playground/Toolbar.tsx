/** The editor's toolbar: new, examples, drafts, the tutorial, going live, open and download. */
import { useRef, useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { CARDS } from '../../../scenarios/cards.ts';
import { PopupButton } from '../../ui/controls/OverlayButton.tsx';
import { useReportError } from '../../ui/failures/Section.tsx';
import { CLASSIC_IDS, loadClassicSource } from '../../panels/code/classic-source.ts';
import { Button } from '../../ui/controls/Button.tsx';
import type { RunStart } from '../../session/protocol/run-source.ts';
import { keepEditorOpen } from '../../panels/open-panels.ts';
import { DraftList } from './DraftList.tsx';
import { EXAMPLES, STARTER } from './examples.ts';
import { downloadText, openSourceFile } from './files.ts';
import { GoLive } from './GoLive.tsx';
import { loadBugSource, REAL_BUGS } from './real-bugs/real-bugs.ts';
import { countLines, findTitle } from './source-text.ts';
import { toggleTutorial, tutorial } from './tutorial-state.ts';
import { visitText } from './workspace.ts';
import styles from './playground.module.css';
import controls from '../../ui/style/controls.module.css';

export function Toolbar() {
  const hasTutorial = useStore(tutorial, ({ isOpen }) => isOpen);
  const picker = useRef<HTMLInputElement>(null);
  return (
    <div className={styles['bar']} role="group" aria-label="Files">
      <Button onClick={() => visitText(STARTER)}>New</Button>
      <Menu name="Examples">
        {(choose) => (
          <>
            <ul>
              {EXAMPLES.map((source) => (
                <li key={source}>
                  <button type="button" className={styles['choice']} onClick={() => choose(source)}>
                    {findTitle(source)} <small>{countLines(source)}</small>
                  </button>
                </li>
              ))}
            </ul>
            <h2>Real bugs</h2>
            <ul aria-label="Real bugs">
              <RealBugItems onChoose={choose} />
            </ul>
            <h2>Classics</h2>
            <ul aria-label="Classics">
              <ClassicItems onChoose={choose} />
            </ul>
          </>
        )}
      </Menu>
      <Menu name="Drafts">{(choose) => <DraftList onChoose={choose} />}</Menu>
      {!hasTutorial && (
        <Button id="open-tutorial" onClick={() => toggleTutorial(true)}>
          Tutorial
        </Button>
      )}
      <GoLive />
      <span className={styles['space']} />
      <Button title="Open a .ts file" onClick={() => picker.current?.click()}>
        Open
      </Button>
      <Button title="Download as a .ts file" onClick={downloadText}>
        Download
      </Button>
      <input
        ref={picker}
        type="file"
        accept=".ts,.mts,.js,.mjs"
        aria-label="Protocol file"
        hidden
        onChange={({ target }) => {
          const [file] = target.files ?? [];
          if (file) void openSourceFile(file);
          // Reset, so that the same file can be chosen again.
          target.value = '';
        }}
      />
    </div>
  );
}

type ChooseSource = (source: string, start?: RunStart) => void;

interface MenuProps {
  readonly name: string;
  readonly children: (choose: ChooseSource) => ReactNode;
}

function Menu({ name, children }: MenuProps) {
  const [open, setOpen] = useState(false);
  return (
    <PopupButton
      button={{ className: controls['button'], children: name }}
      open={open}
      onOpenChange={setOpen}
      className={styles['menu']}
      aria-label={name}
      align="start"
    >
      {children((source, start) => {
        setOpen(false);
        visitText(source, start);
      })}
    </PopupButton>
  );
}

/** Each opens its model at a stored counterexample. */
function RealBugItems({ onChoose }: { readonly onChoose: ChooseSource }) {
  const fail = useReportError();
  return REAL_BUGS.map((bug) => {
    const { title, summary, variant, claim, run } = bug;
    const open = (source: string) => {
      keepEditorOpen();
      onChoose(source, { spec: { ...run, variant }, claim });
    };
    return (
      <li key={title}>
        <button
          type="button"
          className={styles['choice']}
          onClick={() => void loadBugSource(bug).then(open).catch(fail)}
        >
          {title} <small>{summary}</small>
        </button>
      </li>
    );
  });
}

function ClassicItems({ onChoose }: { readonly onChoose: ChooseSource }) {
  const fail = useReportError();
  return CLASSIC_IDS.map((id) => (
    <li key={id}>
      <button
        type="button"
        className={styles['choice']}
        onClick={() => void loadClassicSource(id).then(onChoose).catch(fail)}
      >
        {CARDS.find((card) => card.id === id)?.title ?? id} <small>{id}</small>
      </button>
    </li>
  ));
}
