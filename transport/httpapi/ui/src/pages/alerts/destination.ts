// The attributes that say where a receiver sends its messages. The dialog to add a receiver and its form share them.

import { splitList } from "../../edit/lists";
import { t } from "../../i18n/i18n";
import { secretValue } from "../access/secretValue";

export interface Attribute {
  name: "url" | "secret" | "routing_key" | "server" | "from" | "to" | "username" | "password" | "command";
  label: string;
  required?: boolean;
  /** Its text is hidden while it is typed. */
  masked?: boolean;
  placeholder?: string;
}

export function destinationOf(kind = ""): Attribute[] {
  if (kind === "command") return [{ name: "command", label: t("Program"), required: true }];
  if (kind === "pagerduty") return [{ name: "routing_key", label: t("Routing key"), masked: true, required: true }];
  if (kind === "email") {
    return [
      { name: "server", label: t("Mail server"), placeholder: "mail.example.com:587", required: true },
      { name: "from", label: t("Sender"), required: true },
      { name: "to", label: t("Recipients, separated by commas"), required: true },
      { name: "username", label: t("User name") },
      { name: "password", label: t("Password"), masked: true },
    ];
  }
  const url: Attribute = { name: "url", label: t("Webhook URL"), required: true };
  const signs = ["dingtalk", "feishu", "webhook"].includes(kind);
  return signs ? [url, { name: "secret", label: t("Signing secret"), masked: true }] : [url];
}

/** The value of an attribute from the text of its field. */
export function valueOf(name: Attribute["name"], text: string): string | string[] {
  if (name === "to") return splitList(text);
  // Spaces can be part of a password, but not of a URL or a routing key.
  return name === "secret" || name === "password" ? secretValue(text) : text.trim();
}
