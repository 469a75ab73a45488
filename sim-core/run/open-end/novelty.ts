/** Tells values that keep changing into new ones from those that only cycle. */
export class Novelty {
  private readonly seen = new Set<string>();

  isNew(text: string): boolean {
    const { size } = this.seen;
    return this.seen.add(text).size > size;
  }
}
