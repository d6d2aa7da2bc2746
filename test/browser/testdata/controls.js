// Operates the controls of the editor's form, by their position.
{
  const all = () => [...document.querySelectorAll(".edit-form .item :is(input, select, textarea):not([readonly])")];
  const rendered = () => new Promise((resolve) => setTimeout(resolve));
  const set = (control, value) => {
    if (control.type === "checkbox") control.click();
    else {
      control.value = value;
      for (const type of ["input", "change"]) control.dispatchEvent(new Event(type, { bubbles: true }));
    }
    return rendered();
  };
  const otherOptions = (select) => [...select.options].map(({ value }) => value).filter((value) => value !== select.value);
  // The button exists while the draft differs from the stored object.
  const isChanged = () => [...document.querySelectorAll("button")].some((button) => button.textContent === "Discard changes");

  window.controls = {
    names: () =>
      all().map(
        (control) => control.name || control.closest(".field[role=group]")?.ariaLabel.replace(/^Notify.*/, "Notify") || control.labels[0].textContent,
      ),

    // Returns the first value after which the draft has not returned to the stored object, or "".
    async changeAndChangeBack(at) {
      const control = all()[at];
      const first = control.value;
      for (const value of control.options ? otherOptions(control) : control.type === "checkbox" ? ["a click"] : [`${first}1`, ""]) {
        await set(control, value);
        await set(control, first);
        if (isChanged() || document.querySelector("[aria-invalid=true]")) return JSON.stringify(value);
      }
      return "";
    },

    change(at, value, appends) {
      const control = all()[at];
      return set(control, appends ? control.value + value : value || (control.options && otherOptions(control)[0]));
    },
  };
}
