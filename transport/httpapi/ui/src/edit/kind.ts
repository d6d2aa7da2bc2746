// What the editor needs to know about a kind of object. Everything else is the same for all kinds.

import type { ComponentType } from "preact";
import type { Right } from "../api/identity";
import type { Definition, Diagnostic, Revision } from "../api/schema";
import type { Merged } from "./merge";

export type ObjectKey = Omit<Revision, "revision">;
export type KindName = ObjectKey["kind"];

/** An object while it is being edited. Any field may be missing, and the node validates it before it is saved. */
export type Editable<T> = T extends string
  ? string
  : T extends (infer Item)[]
    ? Editable<Item>[]
    : T extends object
      ? string extends keyof T
        ? T
        : { [Field in keyof T]?: Editable<T[Field]> }
      : T;

export interface Named {
  namespace?: string;
  name?: string;
}

export interface FormProps<Spec> {
  spec: Spec;
  /** `removed` must be set if an item of a list was removed, because inputs keep state by their position. */
  change: (change: Spec, removed?: boolean) => void;
  /** The problems of a block of the job file, such as "task 0". */
  problemsOf: (block: string) => Diagnostic[];
  /** The stored object. It is missing for a new one. */
  stored?: Definition;
}

export interface Result<Spec> {
  /** Turns the state of a form into the object to save. `original` is the object from which the form was filled. */
  finish: (form: Spec, original?: Spec) => Spec;
  /** Why the form cannot be saved yet; empty if it can. */
  incomplete: string;
}

export interface Kind<Spec extends Named> {
  name: KindName;
  /** The title of the editor. `label` is empty for a new object. */
  title: (label: string) => string;
  /** The page that shows an object. */
  page: (key: ObjectKey) => string;
  requires: (spec: Spec) => Right;
  /** The form of a new object. */
  blank: () => Spec;
  Fields: ComponentType<FormProps<Spec>>;
  useResult: (form: Spec, stored?: Definition) => Result<Spec>;
  /** Prepares an object for the form. `finish` is its inverse. */
  toForm?: (spec: Spec) => Spec;
  /** Whether the form can show an object. */
  fits?: (spec: Spec) => boolean;
  /** Replaces the usual merge. */
  merge?: (base: Spec, mine: Spec, theirs: Spec) => Merged<Spec>;
  /** The form has fields for secrets, so its draft is neither stored nor shown beside it. */
  hasSecrets?: boolean;
}
