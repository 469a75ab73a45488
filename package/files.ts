/** The library’s types for the files of other tools. */
import type { Json } from '../sim-core/base/json.ts';

/** A file's text or bytes, which may be compressed with gzip. */
export type FileContent = string | Uint8Array;

export interface NamedFile {
  /** A path with `/` between folders. It matters only in a Jepsen or Maelstrom run's folder. */
  readonly name: string;
  readonly content: FileContent;
}

/** The flags of `lightcone convert`. Times are microseconds after the first event. */
export interface ConvertOptions {
  /** The default is `recording`. */
  readonly to?: 'recording' | 'mermaid' | 'edn' | undefined;
  /** A model's name, or `none`. By default, the operations decide. */
  readonly model?: string | undefined;
  /** As in `judge`. The default is `linearizable`, and `strict-serializable` for transactions. */
  readonly consistency?: string | undefined;
  /** The initial value of every key, or an object with the values by key. */
  readonly initial?: Json | undefined;
  /** False is `--nil-means-unknown`. */
  readonly nilMeansEmpty?: boolean | undefined;
  readonly assume?: readonly string[] | undefined;
  readonly budget?: number | undefined;
  /** An id from `choices.parts`, or `all`. */
  readonly part?: string | undefined;
  /** A name from `choices.inputs`. */
  readonly input?: string | undefined;
  /** False keeps the logged times of spans. */
  readonly correctSkew?: boolean | undefined;
  /** A regular expression for a ShiViz log. */
  readonly expression?: string | undefined;
  readonly from?: number | undefined;
  readonly until?: number | undefined;
  /** For Mermaid: the claim whose witness to draw. The default is the first failure. */
  readonly claim?: string | undefined;
  /** For Mermaid: draws all events, or those of `lanes`, in place of a witness. */
  readonly view?: boolean | undefined;
  readonly lanes?: readonly string[] | undefined;
}

export interface Converted {
  readonly text: string;
  /** What was recognised and assumed. */
  readonly summary: string;
  /** Defects of the files, and what the text leaves out. */
  readonly notices: readonly string[];
  readonly verdicts: readonly {
    readonly claim: string;
    readonly outcome: 'holds' | 'violated' | 'unknown';
    readonly sentence: string;
    /** The line on which the failing operation is invoked. */
    readonly line?: number;
  }[];
  /** The options that apply to these files, with their values. */
  readonly choices: {
    readonly model?: { readonly chosen: string; readonly offered: readonly string[] };
    readonly inputs?: { readonly chosen: string; readonly names: readonly string[] };
    readonly parts?: {
      readonly chosen: string;
      readonly rows: readonly {
        readonly id: string;
        readonly title: string;
        readonly size: number;
      }[];
    };
    readonly skew?: { readonly spans: number; readonly isCorrected: boolean };
    readonly stretch?: { readonly from: number; readonly until: number; readonly total: number };
  };
}
