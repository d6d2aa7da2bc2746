import assert from "node:assert/strict";
import { test } from "node:test";
import { asStored, asTyped, storedText, typedText } from "./templates";

void test("a typed reference is stored as one, and a script keeps its shell variables", () => {
  for (const [typed, script, stored, ...sources] of [
    ["--day=${params.day}", false, "--day=${params.day}"],
    ["${ run.id }", true, "${run.id}"],
    ["$${params.day}", true, "$${params.day}"],
    ["${HOME}", false, "${HOME}"],
    ["${param.day}", true, "${param.day}"],
    ["${HOME} ${#a} ${params[@]} ${f%.gz} ${f:-run.log}", true, "$${HOME} $${#a} $${params[@]} $${f%.gz} $${f:-run.log}"],
    ["${DAY:-${params.day}}", true, "$${DAY:-${params.day}}"],
    ['${secret("a")} ${secret("a")}', false, "${expr.0} ${expr.0}", 'secret("a")'],
    ['${upper("}\\"${run.id}")}!', true, "${expr.0}!", 'upper("}\\"${run.id}")'],
    ["${params.day", true, undefined],
  ] as const) {
    const exprs: { source?: string }[] = [];
    assert.equal(storedText(typed, script, exprs), stored);
    assert.deepEqual(
      exprs.map(({ source }) => source),
      sources,
    );
  }
});

void test("every stored string survives the form", () => {
  const exprs = [{ source: '{ "a" = "}" }[params.x]' }, { source: "!true" }];
  const parts = ["$", "$${", "{", "}", "HOME", "run.id", " ", "${run.id}", "${expr.0}", "${expr.1}", "$&"];
  const extend = (texts: string[]) =>
    texts.flatMap((text) => parts.filter((part) => !(text.endsWith("$") && /^\$?\{/.test(part))).map((part) => text + part));
  for (const stored of extend(extend(extend(extend([""]))))) {
    for (const script of [false, true]) assert.equal(storedText(typedText(stored, script, exprs), script, [...exprs]), stored);
  }
});

void test("the strings that the form does not show keep their expressions", () => {
  const task = {
    driver: "shell",
    command: "$${HOME} ${expr.1}",
    when: "${expr.0}",
    exprs: [{ source: "a()" }, { source: "b()" }],
  };
  const typed = asTyped({ tasks: [task] });
  assert.equal(typed.tasks?.[0]?.command, "${HOME} ${b()}");
  assert.deepEqual(JSON.parse(JSON.stringify(asStored(typed))), { tasks: [task] });
});
