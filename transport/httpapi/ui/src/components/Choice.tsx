interface Props<T extends string> {
  label: string;
  value: string;
  options: readonly (readonly [value: T, text: string])[];
  onChange: (value: T) => void;
}

/** A few buttons of which one is pressed. */
export function Choice<T extends string>({ label, value, options, onChange }: Props<T>) {
  return (
    <div class="choice" role="group" aria-label={label}>
      {options.map(([option, text]) => (
        <button key={option} type="button" value={option} aria-pressed={option === value} onClick={() => onChange(option)}>
          {text}
        </button>
      ))}
    </div>
  );
}
