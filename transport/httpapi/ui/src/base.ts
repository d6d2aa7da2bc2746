// A reverse proxy may serve the cluster under a path prefix. Addresses in the code, such as /ui/jobs and /v1/jobs, never
// contain the prefix: it is added where they reach the browser.

import { options } from "preact";

/** The path prefix, such as "/rota", or "". The scripts are served from PREFIX/ui/assets/. */
export const prefix = new URL("../..", import.meta.url).pathname.slice(0, -1);

/** The full URL of an address. A relative URL would inherit a password from the address bar, which fetch refuses. */
export const absolute = (address: string) => location.origin + prefix + address;

/** The full URL of a file that the bundle refers to. */
export const asset = (name: string) => absolute(`/ui/assets/${name.replace("./", "")}`);

/** Adds the prefix to every link that is rendered from now on. */
export function prefixLinks(): void {
  // The link is relative, and would be resolved again after each navigation.
  const icon = document.querySelector<HTMLLinkElement>("link[rel=icon]");
  icon?.setAttribute("href", icon.href);
  if (!prefix) return;
  const next = options.vnode?.bind(options);
  options.vnode = (vnode) => {
    const props = vnode.props as { href?: unknown };
    if (vnode.type === "a" && typeof props.href === "string" && props.href.startsWith("/")) props.href = prefix + props.href;
    next?.(vnode);
  };
}
