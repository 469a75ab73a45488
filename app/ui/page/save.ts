/** File downloads. */

export function save(name: string, content: Blob | string): void {
  const blob = typeof content === 'string' ? new Blob([content], { type: 'text/plain' }) : content;
  const url = URL.createObjectURL(blob);
  const link = document.createElement('a');
  link.href = url;
  link.download = name;
  link.click();
  URL.revokeObjectURL(url);
}

export function saveJson(name: string, text: string): void {
  save(name, new Blob([text], { type: 'application/json' }));
}

/** Returns a portable file name, such as `store-put-versus-update-both-put-7.txt`. */
export function fileName(words: readonly (string | number)[], extension: string): string {
  const name = words
    .join('-')
    .replaceAll(/[^\p{L}\p{N}]+/gu, '-')
    .slice(0, 80);
  return `${name.replaceAll(/^-|-$/g, '') || 'lightcone'}.${extension}`;
}
