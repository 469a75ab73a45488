/** One assignment: its task, the editor, the result and the ways to hand it in. */
import { useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import type { AssignmentCard } from '../../../scenarios/assignments/all.ts';
import { packCode, PROTOCOL_ID } from '../../../sim-core/spec/protocol-code.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { ShortRunView } from '../explore/counterexample/ShortRunView.tsx';
import { copyText } from '../../ui/page/clipboard.ts';
import { trackWork } from '../../ui/page/loads.ts';
import { save } from '../../ui/page/save.ts';
import { CodeEditor } from '../playground/editor/code-editor.ts';
import { startLanguageService } from '../playground/language/client.ts';
import type { Grading, GradingRequest } from '../../worker/assignment-messages.ts';
import styles from './assignments.module.css';
import { getDraft } from './drafts.ts';
import { getStarter } from './starters.ts';
import { useGrading } from './use-grading.ts';

export function Assignment({ card }: { readonly card: AssignmentCard }) {
  const { id, title, task, roles } = card;
  const draft = getDraft(id);
  const source = useStore(draft) ?? getStarter(id);
  const { problem } = useStore(draft.status);
  const [request, setRequest] = useState<GradingRequest | null>(null);
  const grading = useGrading(request);
  const host = useRef<HTMLDivElement>(null);
  const [editor] = useState(
    () =>
      new CodeEditor({
        onEdit: (text) => draft.update(() => text),
        onRun: () => setRequest({ assignment: { id }, source: draft.getState() ?? getStarter(id) }),
        onFocus: startLanguageService,
        onDropFile: (file) => void trackWork(file.text()).then((text) => draft.update(() => text)),
      }),
  );
  useEffect(() => (host.current ? editor.mount(host.current) : undefined), [editor]);
  useEffect(() => {
    if (source !== editor.getText()) editor.open(source);
  }, [editor, source]);
  const isWorking = grading?.status === 'working';
  const reset = (): void => {
    if (confirm('Replace your code with the starter file?')) draft.update(() => getStarter(id));
  };
  return (
    <>
      <h1>{title}</h1>
      <p>{task}</p>
      <p>
        Edit the code of <code>{roles.join(', ')}</code> at “Your code”. It may not use clocks,
        timers or choices. The rule is from {card.source}. See{' '}
        <a href={`#/classics/${id}`}>the lesson</a>.
      </p>
      <div ref={host} className={styles['editor']} />
      {problem && (
        <p role="alert">This browser cannot store your code. Save the file before you leave.</p>
      )}
      <div className={styles['actions']}>
        <Button
          look="primary"
          onClick={() => setRequest(isWorking ? null : { assignment: { id }, source })}
        >
          {isWorking ? 'Stop' : 'Grade'}
        </Button>
        <Button onClick={reset}>Start again</Button>
        {isWorking && <span>{grading.text}</span>}
      </div>
      <Result grading={grading} isOutdated={request !== null && request.source !== source} />
      <HandIn id={id} source={source} />
    </>
  );
}

function Result({
  grading,
  isOutdated,
}: {
  readonly grading: Grading | null;
  readonly isOutdated: boolean;
}) {
  const done = grading?.status === 'done' ? grading : null;
  return (
    <>
      <p role="status">
        <strong>{grading && summarise(grading)}</strong>
        {done && !done.short && ` ${done.sentence}`}
        {done && ' This result is advisory: your teacher grades the code that you hand in.'}
        {done && isOutdated && ' You have edited the code since.'}
      </p>
      {done?.short && <ShortRunView short={done.short} caption={done.failure?.shorter} />}
    </>
  );
}

const SUMMARIES = {
  right: 'Your code passes.',
  wrong: 'Your code fails.',
  unread: 'Your code was not marked.',
};

function summarise(grading: Grading): string {
  if (grading.status === 'done') return SUMMARIES[grading.mark];
  return grading.status === 'working' ? 'Grading …' : `The grader stopped. ${grading.text}`;
}

function HandIn({ id, source }: { readonly id: string; readonly source: string }) {
  const [copy, setCopy] = useState<{ source: string; isCopied: boolean } | null>(null);
  const copyLink = async (): Promise<void> => {
    const link = new URL(`#/${PROTOCOL_ID}?code=${packCode(source)}&seed=1`, location.href);
    setCopy({ source, isCopied: await copyText(link.href) });
  };
  return (
    <>
      <h2>Hand in</h2>
      <p>
        Send your teacher the file or the link. <code>lightcone grade --assignment {id}</code> reads
        both.
      </p>
      <div className={styles['actions']}>
        <Button onClick={() => save(`${id}.ts`, source)}>Save the file</Button>
        <Button onClick={() => void copyLink()}>Copy the link</Button>
        <span aria-live="polite">
          {copy?.source === source &&
            (copy.isCopied ? 'Copied.' : 'The link could not be copied. Save the file.')}
        </span>
      </div>
    </>
  );
}
