import { Icon } from "../components/Icon";
import { count, t } from "../i18n/i18n";
import { numberParam, param, replaceParams } from "../router";

/** The position of the current one among so many matches. */
export const matchPosition = (matches: number) => numberParam("match") % Math.max(matches, 1);

interface Props {
  matches: number;
  /** The current match, if the view steps through them. */
  found?: { name: string; link: string };
}

/** Sets `find` in the address to the words to search for, and `match` to the position of the current match. */
export function Search({ matches, found }: Props) {
  const position = matchPosition(matches);
  const step = (by: number) => replaceParams({ match: (position + by + matches) % matches || null });
  return (
    <div class="graph-search" role="search" aria-label={t("Find a task")}>
      <input
        type="search"
        name="find"
        data-key="/"
        aria-label={t("Find a task")}
        placeholder={t("Find a task")}
        spellcheck={false}
        autocomplete="off"
        value={param("find")}
        onInput={(event) => replaceParams({ find: event.currentTarget.value, match: null })}
        onKeyDown={(event) => event.key === "Enter" && !event.isComposing && found && step(event.shiftKey ? -1 : 1)}
      />
      <span class="clip" role="status">
        {found ? (
          <a href={found.link} title={found.name}>
            {count(position + 1)} / {count(matches)}: {found.name}
          </a>
        ) : (
          param("find").trim() && t("Matches: {count}", { count: matches })
        )}
      </span>
      {found && matches > 1 && (
        <div class="choice">
          <button aria-label={t("Previous match")} title={t("Previous match")} onClick={() => step(-1)}>
            <Icon name="left" />
          </button>
          <button aria-label={t("Next match")} title={t("Next match")} onClick={() => step(1)}>
            <Icon name="right" />
          </button>
        </div>
      )}
    </div>
  );
}
