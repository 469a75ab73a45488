/** A rendered page of the manual, in the manual's route or beside the editor. */
import type { Root } from 'hast';
import { toJsxRuntime, type Components, type ExtraProps } from 'hast-util-to-jsx-runtime';
import { createContext, useContext, useMemo, useState } from 'react';
import type { ComponentProps, ReactNode } from 'react';
import { Button } from '../../ui/controls/Button.tsx';
import { Fragment, jsx, jsxs } from '../../ui/jsx/jsx-runtime.ts';
import { copyText } from '../../ui/page/clipboard.ts';
import { toManualHash } from '../../ui/page/manual-address.ts';
import controls from '../../ui/style/controls.module.css';
import styles from './markdown.module.css';

export interface MarkdownProps {
  readonly path: string;
  readonly tree: Root;
  /** True beside the editor. Links then open a new tab. */
  readonly isBeside?: boolean;
  /** Renders the control that loads a step of the tutorial. */
  readonly renderStep: (step: number) => ReactNode;
}

export function Markdown(props: MarkdownProps) {
  const { tree, isBeside } = props;
  const content = useMemo(
    () => toJsxRuntime(tree, { Fragment, jsx, jsxs, components: COMPONENTS, passNode: true }),
    [tree],
  );
  return (
    <div className={styles[isBeside ? 'beside' : 'text']}>
      <Page value={props}>{content}</Page>
    </div>
  );
}

/** Returns the id of a heading's element. The prefix keeps it apart from the page's own ids. */
export function toElementId(section: string): string {
  return `section-${section}`;
}

const Page = createContext<Omit<MarkdownProps, 'tree'>>({ path: '', renderStep: () => null });

const COMPONENTS: Partial<Components> = {
  a: Link,
  h2: Heading,
  h3: Heading,
  pre: CodeBlock,
  table: Table,
};

function Link({ node: _, ...link }: ComponentProps<'a'> & ExtraProps) {
  const { isBeside } = useContext(Page);
  const leaves = isBeside || !link.href?.startsWith('#');
  return <a {...link} {...(leaves && { target: '_blank', rel: 'noopener noreferrer' })} />;
}

function Heading({ node, id = '', children }: ComponentProps<'h2'> & ExtraProps) {
  const { path, isBeside, renderStep } = useContext(Page);
  const Tag = node?.tagName === 'h2' ? 'h2' : 'h3';
  const step = node?.properties['dataStep'];
  return (
    <>
      <Tag id={toElementId(id)} tabIndex={-1}>
        {isBeside ? children : <a href={toManualHash(`${path}#${id}`)}>{children}</a>}
      </Tag>
      {typeof step === 'number' && <p>{renderStep(step)}</p>}
    </>
  );
}

function CodeBlock({ node, children }: ComponentProps<'pre'> & ExtraProps) {
  const { renderStep } = useContext(Page);
  const [code, setCode] = useState<HTMLPreElement | null>(null);
  const [label, setLabel] = useState('Copy');
  const { dataName, dataHref, dataAction, dataStep } = node?.properties ?? {};
  const copy = async () => {
    setLabel((await copyText(code?.textContent ?? '')) ? 'Copied' : 'Could not copy');
  };
  return (
    <div className={styles['block']}>
      {/* A keyboard can scroll only what it can focus. */}
      <pre ref={setCode} tabIndex={0}>
        {children}
      </pre>
      <p>
        {typeof dataStep === 'number' && renderStep(dataStep)}
        {typeof dataHref === 'string' && (
          <a className={controls['primary']} href={dataHref} title={String(dataName)}>
            {dataAction}
          </a>
        )}
        <code>{dataName}</code>
        <Button onClick={() => void copy()} onBlur={() => setLabel('Copy')} aria-live="polite">
          {label}
        </Button>
      </p>
    </div>
  );
}

function Table({ children }: ComponentProps<'table'>) {
  return (
    <div className={styles['table']} tabIndex={0}>
      <table>{children}</table>
    </div>
  );
}
