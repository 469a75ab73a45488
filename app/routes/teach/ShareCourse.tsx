/** Course distribution: as two files, as a link if the course is small, or from a web server. */
import { useMemo } from 'react';
import type { Result } from '../../../sim-core/base/result.ts';
import { MAX_PACKED_LENGTH, packText } from '../../../sim-core/teaching/packed-text.ts';
import { writePack, writePackForLink, type Pack } from '../../../sim-core/teaching/pack.ts';
import { readPack, type ParsedPack } from '../../../sim-core/teaching/read-pack.ts';
import { completeSketchStep } from '../../../sim-core/teaching/sketch-texts.ts';
import { fileName, saveJson } from '../../ui/page/save.ts';
import { CopyField } from '../../panels/share/CopyField.tsx';
import { Button } from '../../ui/controls/Button.tsx';
import { draftToPack, type Draft } from './editor/draft.ts';
import { storePack } from '../../session/courses/packs.ts';
import { goTo } from './scrolling.ts';
import styles from './parts/teach.module.css';
import { LocalAddress } from '../../panels/share/LocalAddress.tsx';

export function ShareCourse({ draft }: { readonly draft: Draft }) {
  // Reads the pack back, so that validation errors appear before it is distributed.
  const read = useMemo(() => {
    return readPack(writePack(draftToPack(draft), 'with solutions'), completeSketchStep);
  }, [draft]);
  return (
    <section aria-labelledby="hand-out">
      <h2 id="hand-out">Hand it out</h2>
      {draft.rows.length === 0 ? (
        <p className={styles['soft']}>Add a step first.</p>
      ) : (
        <ShareOptions read={read} />
      )}
    </section>
  );
}

function ShareOptions({ read }: { readonly read: Result<ParsedPack> }) {
  if (!read.ok) {
    return (
      <p role="status" className={styles['trouble']}>
        Not ready yet. {read.error}
      </p>
    );
  }
  return <Files pack={read.value.pack} />;
}

function Files({ pack }: { readonly pack: Pack }) {
  // `lightcone site` publishes the course under the same name.
  const path = `courses/${pack.id}.json`;
  const name = fileName([pack.title.toLowerCase()], 'json');
  const link = useMemo(() => `#/teach?packed=${packText(writePackForLink(pack))}`, [pack]);
  const show = () => {
    storePack(pack);
    goTo(`#/teach?course=${pack.id}`);
  };
  return (
    <>
      <p className={styles['ways']}>
        <Button look="primary" onClick={() => saveJson(name, writePack(pack, 'without'))}>
          Save for students
        </Button>
        <Button
          onClick={() => {
            saveJson(name.replace('.json', '-solutions.json'), writePack(pack, 'with solutions'));
          }}
        >
          Save with solutions
        </Button>
        <Button onClick={show}>Preview the course</Button>
      </p>
      <p className={styles['soft']}>
        Only your file has the solutions. Keep it: you need it to present the course, to edit it
        later, and to grade your own questions.
      </p>
      {link.length <= MAX_PACKED_LENGTH ? (
        <>
          <CopyField
            name="Link"
            text={`${location.href.replace(/#.*/s, '')}${link}`}
            hint="The link contains the whole course."
          />
          <LocalAddress>Students can open the course’s file in their own Lightcone.</LocalAddress>
        </>
      ) : (
        <p className={styles['soft']}>This course is too large for a link. Share the file.</p>
      )}
      <p className={styles['soft']}>
        To use your own web server, put the students’ file next to this page, and name it{' '}
        <code>{path}</code>. Students then add <code>#/teach?pack={path}</code> to the page’s URL.
      </p>
    </>
  );
}
