/** The ways to hand out a course: two files, a link if it is small, or a web server. */
import { useMemo } from 'react';
import type { Result } from '../../sim-core/base/result.ts';
import { LONGEST_PACKED, packText } from '../../sim-core/teaching/in-link.ts';
import { writePack, writePackForLink, type Pack } from '../../sim-core/teaching/pack.ts';
import { readPack, type ReadPack } from '../../sim-core/teaching/read-pack.ts';
import { fileName, saveJson } from '../page/save.ts';
import { Copied } from '../share/Copied.tsx';
import { packOf, type Draft } from './draft.ts';
import { keepPack } from './packs.ts';
import { goTo } from './scrolling.ts';
import controls from '../style/controls.module.css';
import styles from './teach.module.css';

export function HandOut({ draft }: { readonly draft: Draft }) {
  // As it will be read: what would be refused then is said now.
  const read = useMemo(() => readPack(writePack(packOf(draft), 'with solutions')), [draft]);
  return (
    <section aria-labelledby="hand-out">
      <h2 id="hand-out">Hand it out</h2>
      {draft.rows.length === 0 ? (
        <p className={styles['soft']}>As soon as it has a step.</p>
      ) : (
        <Ready read={read} />
      )}
    </section>
  );
}

function Ready({ read }: { readonly read: Result<ReadPack> }) {
  if (!read.ok) {
    return (
      <p role="status" className={styles['trouble']}>
        Not yet. {read.error}
      </p>
    );
  }
  return <Files pack={read.value.pack} />;
}

function Files({ pack }: { readonly pack: Pack }) {
  const name = fileName([pack.title.toLowerCase()], 'json');
  const link = `#/teach?packed=${packText(writePackForLink(pack))}`;
  const hasQuestions = pack.steps.some((step) => 'question' in step);
  const show = () => {
    keepPack(pack);
    goTo(`#/teach?course=${pack.id}`);
  };
  return (
    <>
      <p className={styles['ways']}>
        <button
          type="button"
          className={controls['primary']}
          onClick={() => saveJson(name, writePack(pack, 'without'))}
        >
          Save for students
        </button>
        {hasQuestions && (
          <button
            type="button"
            className={controls['button']}
            onClick={() => {
              saveJson(name.replace('.json', '-answers.json'), writePack(pack, 'with solutions'));
            }}
          >
            Save with the answers, for you
          </button>
        )}
        <button type="button" className={controls['button']} onClick={show}>
          See it as a course
        </button>
      </p>
      {hasQuestions && (
        <p className={styles['soft']}>
          The answers to your own questions are in your file only. Keep it: it is also the one to
          change later, and <code>lightcone grade</code> asks for it.
        </p>
      )}
      {link.length <= LONGEST_PACKED ? (
        <Copied
          name="Link"
          text={`${location.href.replace(/#.*/s, '')}${link}`}
          hint="The whole course is in it."
        />
      ) : (
        <p className={styles['soft']}>This course is too large for a link: hand out the file.</p>
      )}
      <p className={styles['soft']}>
        On a web server of your own? Put the file beside this page, in a folder <code>courses</code>
        , and hand out the page’s address with <code>#/teach?pack=courses/{name}</code> at its end.
      </p>
    </>
  );
}
