/** The files of a file input. */

/** Makes an input choose a folder. React's types lack this attribute, which browsers support. */
export const FOLDER = { webkitdirectory: '' };

/** Names each file by its path. Resets the input, so that the same file can be chosen again. */
export function takeFiles(input: HTMLInputElement): readonly File[] {
  const files = [...(input.files ?? [])].map((file) => {
    return file.webkitRelativePath ? new File([file], file.webkitRelativePath) : file;
  });
  input.value = '';
  return files;
}
