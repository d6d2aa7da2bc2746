import Anser from "anser";

// eslint-disable-next-line no-control-regex -- they are what is looked for
const controls = /[\x00-\x08\x0a-\x1f]/g;

/** Control characters become their pictures, such as ␀. */
export const visible = (text: string) => text.replace(controls, (c) => String.fromCharCode(0x2400 + c.charCodeAt(0)));

const colourOf = (name: string | null) => /^ansi-(?:bright-)?(red|green|yellow|blue|magenta|cyan)$/.exec(name ?? "")?.[1];

/** A line of output in the six colours of terminals, and bold. It is text nodes throughout, never markup or a link. */
export function Ansi({ text }: { text: string }) {
  if (!text.includes("\x1b[")) return <>{visible(text)}</>;
  return (
    <>
      {Anser.ansiToJson(text, { use_classes: true, remove_empty: true }).map(({ content, fg, decorations }, i) => (
        <span key={i} data-colour={colourOf(fg)} class={decorations.includes("bold") ? "bold" : undefined}>
          {visible(content)}
        </span>
      ))}
    </>
  );
}
