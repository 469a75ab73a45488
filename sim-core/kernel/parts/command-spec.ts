/** Declarations of the commands that a user can give to a node, and the input that carries one. */

export const MAX_ARGUMENTS = 8;

export type CommandSpecs = { readonly [name: string]: CommandSpec };

export interface CommandSpec {
  /** What the command does, in a few words: "Creates an entry". */
  readonly about: string;
  readonly args: readonly ArgumentSpec[];
  /** Set for an event of a user's machine. Its arguments come from the option `events`. */
  readonly isEvent?: true;
}

export interface ArgumentSpec {
  readonly name: string;
  /** The only valid values. By default any word is valid. */
  readonly choices?: readonly string[];
  readonly isInteger?: true;
  /** The value that the command's button gives. `#` stands for the number of the command. */
  readonly example?: string;
}

export type CommandInput = {
  readonly type: 'command';
  readonly name: string;
  readonly args: readonly string[];
};
