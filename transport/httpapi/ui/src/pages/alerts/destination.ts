// The attributes that say where a receiver sends its messages. The dialog to add a receiver and its form share them.

import type { ReceiverSpec } from "../../api/schema";
import { splitList } from "../../edit/lists";
import { t } from "../../i18n/i18n";
import { secretValue } from "../access/secretValue";

export interface Attribute {
  name: keyof ReceiverSpec;
  label: string;
  required?: boolean;
  /** Its text is hidden while it is typed. */
  masked?: boolean;
  placeholder?: string;
}

export function destinationOf(kind = ""): Attribute[] {
  const labels: Partial<Record<Attribute["name"], string>> = {
    url: t("Webhook URL"),
    secret: t("Signing secret"),
    routing_key: t("Routing key"),
    server: t("Mail server"),
    from: t("Sender"),
    to: t("Recipients, separated by commas"),
    username: t("User name"),
    password: t("Password"),
    command: t("Program"),
  };
  return (RECEIVER_KINDS.find(({ name }) => name === kind)?.destination ?? []).map(({ name, required, secret }) => ({
    name,
    label: labels[name] ?? name,
    required,
    masked: secret && name !== "url", // a URL is too long to check without seeing it
    placeholder: name === "server" ? "mail.example.com:587" : undefined,
  }));
}

/** The value of an attribute from the text of its field. */
export function valueOf(name: Attribute["name"], text: string): string | string[] {
  if (name === "to") return splitList(text);
  // Spaces can be part of a password, but not of a URL or a routing key.
  return name === "secret" || name === "password" ? secretValue(text) : text.trim();
}
