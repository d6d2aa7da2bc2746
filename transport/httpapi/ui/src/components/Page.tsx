import type { ComponentChildren } from "preact";
import { useEffect, useLayoutEffect } from "preact/hooks";
import type { Answer } from "../api/query";
import { t } from "../i18n/i18n";
import { reachable } from "../live/live";
import { zoneLabel } from "../time/wallclock";
import { pageZone, zoneFor } from "../time/zone";
import { Icon } from "./Icon";

interface PageProps {
  title: string;
  /** What stands in place of the title as the heading, and beside it. */
  heading?: ComponentChildren;
  aside?: ComponentChildren;
  actions?: ComponentChildren;
  /** The page is as high as the window, and what it holds scrolls by itself. */
  fill?: boolean;
  /** The zone of the times on the page, if it is not the zone of times that belong to no job. */
  zone?: string;
  children?: ComponentChildren;
}

export function Page({ title, heading, aside, actions, fill, zone = zoneFor(), children }: PageProps) {
  useLayoutEffect(() => {
    pageZone.value = zone;
  }, [zone]);
  useEffect(() => {
    document.title = `${title} · rota`;
  }, [title]);
  return (
    <div class={fill ? "page fill" : "page"}>
      <div class="heading">
        <h1>{heading ?? title}</h1>
        {aside}
        <small class="zone">{t("Time zone: {zone}", { zone: zoneLabel(zone) })}</small>
        {actions && <div class="actions">{actions}</div>}
      </div>
      {children}
    </div>
  );
}

interface CardProps {
  title: ComponentChildren;
  actions?: ComponentChildren;
  class?: string;
  children?: ComponentChildren;
}

export function Card({ title, actions, class: kind = "", children }: CardProps) {
  return (
    <section class={`card ${kind}`}>
      <div class="card-head">
        <h2>{title}</h2>
        {actions && <div class="actions">{actions}</div>}
      </div>
      {children}
    </section>
  );
}

export const Empty = ({ children }: { children: ComponentChildren }) => <div class="empty">{children}</div>;

export function NotFound() {
  return (
    <Page title={t("There is no such page")}>
      <Empty>
        <a href="/ui/">{t("Overview")}</a>
      </Empty>
    </Page>
  );
}

const noticeIcons = { bad: "cross", warn: "alert", info: "info" } as const;

export function Notice({ tone, children }: { tone: "bad" | "warn" | "info"; children: ComponentChildren }) {
  return (
    <div class={`notice ${tone}`} role={tone === "bad" ? "alert" : undefined}>
      <Icon name={noticeIcons[tone]} />
      <div>{children}</div>
    </div>
  );
}

/** Says why an answer is missing or old. Of a lost node the banner speaks. */
export function Failure({ of: { data, error } }: { of: Answer<unknown> }) {
  return error && (reachable.value || !data) ? <Notice tone="bad">{error.message}</Notice> : null;
}

export function Loading() {
  return (
    <div class="empty loading" aria-busy>
      {t("Loading…")}
    </div>
  );
}

/** Shows an answer once it is there. */
export function Await<T>({ of, children }: { of: Answer<T>; children: (data: T) => ComponentChildren }) {
  return (
    <>
      <Failure of={of} />
      {of.data !== undefined ? children(of.data) : !of.error && <Loading />}
    </>
  );
}

/** Names and values, side by side. One without a value is left out. */
export function Facts({ rows }: { rows: [name: string, value: ComponentChildren][] }) {
  return (
    <dl class="facts">
      {rows.map(
        ([name, value]) =>
          !!value && (
            <div key={name}>
              <dt>{name}</dt>
              <dd>{value}</dd>
            </div>
          ),
      )}
    </dl>
  );
}

export function Labels({ of = {}, to }: { of?: Record<string, string>; to?: (label: string) => string }) {
  const labels = Object.entries(of).map(([key, value]) => `${key}=${value}`);
  const Tag = to ? "a" : "span";
  return (
    <span class="spaced">
      {labels.map((label) => (
        <Tag key={label} class="tag" href={to?.(label)} title={label}>
          {label}
        </Tag>
      ))}
    </span>
  );
}
