/** Drop-down list of a lesson's variants. */
import controls from '../../ui/style/controls.module.css';

export interface VariantSelectProps {
  readonly variants: readonly { readonly id: string; readonly title: string }[];
  readonly chosen: string;
  readonly onChoose: (variant: string) => void;
}

export function VariantSelect({ variants, chosen, onChoose }: VariantSelectProps) {
  return (
    <select
      className={controls['field']}
      value={chosen}
      onChange={({ target }) => onChoose(target.value)}
    >
      {variants.map(({ id, title }) => (
        <option key={id} value={id}>
          {title}
        </option>
      ))}
    </select>
  );
}
