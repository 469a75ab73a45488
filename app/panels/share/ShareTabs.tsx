/** Tabs of the Share dialog: link, image, embed and export. */
import { Tabs } from 'radix-ui';
import { lazy, Suspense, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { writeLink, writeRunLink } from '../../../sim-core/spec/link.ts';
import { getMaxLinkLength } from '../../../sim-core/spec/link-fields.ts';
import { unpackCode } from '../../../sim-core/spec/protocol-code.ts';
import { protocolStore } from '../../session/protocol-store.ts';
import { current } from '../../session/current.ts';
import { player } from '../../session/player.ts';
import { hasSpec, type OpenRun, type OpenRecording } from '../../model/run/open-run.ts';
import { CopyField } from './CopyField.tsx';
import { EmbedTab } from './EmbedTab.tsx';
import { toFullUrl, buildHash } from '../../session/build-link.ts';
import { ImageTab, type ImageTabProps } from './ImageTab.tsx';
import { ShareCode } from './ShareCode.tsx';
import { StudentsLinks } from './StudentsLinks.tsx';
import { Fetching } from '../../ui/controls/Fetching.tsx';
import { load } from '../../ui/page/loads.ts';
import styles from './share.module.css';
import { LocalRunAddress } from './LocalAddress.tsx';
import { useQuestionSpec } from './use-question-spec.ts';

const ExportTab = lazy(load(() => import('./ExportTab.tsx')));

interface RunTabProps {
  readonly run: OpenRun;
}

interface ShareMethod {
  readonly title: string;
  readonly content: ReactNode;
}

/** An imported recording has no link or embed, because only its file can restore it. */
function listShareMethods(run: OpenRecording): readonly ShareMethod[] {
  const image = { title: 'Image', content: <ImageTab run={run} /> };
  const exported = { title: 'Export', content: <ExportTab run={run} /> };
  if (!hasSpec(run)) return [exported, image];
  return [
    { title: 'Link', content: <LinkTab run={run} /> },
    image,
    { title: 'Embed', content: <EmbedTab run={run} /> },
    exported,
  ];
}

export default function ShareTabs({ run, question }: ImageTabProps) {
  const source = useStore(protocolStore, (state) => state.source);
  if (source !== null && hasSpec(run) && !isRunOf(run, source)) {
    return <ShareCode source={source} spec={run.spec} />;
  }
  // A link, an embed and a file would name the variant, or hold the whole run.
  if (question) {
    const content = <ImageTab run={run} question={question} />;
    return <ShareMethods methods={[{ title: 'Image', content }]} />;
  }
  return (
    <>
      {hasSpec(run) && run.spec.code !== undefined && <StudentsLinks lesson={run.lesson} />}
      <ShareMethods methods={listShareMethods(run)} />
    </>
  );
}

/** False if the run is of an earlier text than the one in the playground's editor. */
function isRunOf({ spec }: OpenRun, source: string): boolean {
  const ran = spec.code === undefined ? null : unpackCode(spec.code);
  return !ran?.ok || ran.value === source;
}

export function ShareMethods({ methods }: { readonly methods: readonly ShareMethod[] }) {
  return (
    <Tabs.Root defaultValue={methods[0]?.title ?? ''}>
      <Tabs.List className={styles['tabs'] ?? ''} aria-label="Ways to share">
        {methods.map(({ title }) => (
          <Tabs.Trigger key={title} value={title}>
            {title}
          </Tabs.Trigger>
        ))}
      </Tabs.List>
      {methods.map(({ title, content }) => (
        <Tabs.Content key={title} value={title} className={styles['way'] ?? ''} tabIndex={-1}>
          <Suspense fallback={<Fetching />}>{content}</Suspense>
        </Tabs.Content>
      ))}
    </Tabs.Root>
  );
}

function LinkTab({ run }: RunTabProps) {
  const link = toFullUrl(buildHash(run, player.getState()));
  // The link to a lesson's stage names the question's run, and another run may be on the screen.
  const replayed = current.getState().asking ? toFullUrl(writeRunLink(run)) : link;
  const asked = useQuestionSpec(run);
  return (
    <>
      <CopyField
        name="Link"
        text={link}
        hint="Restores exactly this view and verifies the replay."
      />
      <LocalRunAddress />
      {link.length > getMaxLinkLength(link) && (
        <p role="alert" className={styles['long']}>
          This link is too long to open. Remove some edits.
        </p>
      )}
      {run.spec.interventions.length === 0 && asked && (
        <CopyField
          name="Question"
          text={toFullUrl(writeLink({ spec: asked, view: { ask: true } }))}
          hint="The same run, but the reader first predicts its outcome."
        />
      )}
      <CopyField
        name="Terminal"
        text={`node lightcone replay "${replayed}"`}
        hint="Replays the run without a browser. Run it in Lightcone’s folder."
        rows={2}
      />
    </>
  );
}
