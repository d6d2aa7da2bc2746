// Finds elements for eval.go and input.go. It is sent with each call, and so survives navigations.

const visible = (e) => e.checkVisibility({ visibilityProperty: true }) && e.getClientRects().length > 0;

const textOf = (e) => (e.matches("input, textarea, select") ? e.value : (e.innerText ?? e.textContent));

const find = (selector, root = document) => {
  const found = [...root.querySelectorAll(selector)].filter(visible);
  return found.length > 0 ? found : [...root.querySelectorAll("*")].flatMap((e) => (e.shadowRoot ? find(selector, e.shadowRoot) : []));
};

const texts = (selector) => find(selector).map(textOf);

// choose returns the first element with exactly that text, or else the first that contains it.
const choose = (selector, text) => {
  const found = find(selector);
  return text === "" ? found[0] : (found.find((e) => textOf(e).trim() === text) ?? found.find((e) => textOf(e).includes(text)));
};

// locate returns a point at which the mouse reaches the element, which it scrolls into view if need be.
const locate = (selector, text) => {
  const e = choose(selector, text);
  if (!e) throw "no such element is visible";
  if (e.matches(":disabled")) throw "it is disabled";
  let top;
  for (const scroll of [false, true]) {
    if (scroll) e.scrollIntoView({ block: "center", inline: "center", behavior: "instant" });
    const box = e.getClientRects()[0];
    const point = { x: box.x + box.width / 2, y: box.y + box.height / 2 };
    top = e.getRootNode().elementFromPoint(point.x, point.y);
    if (e.contains(top)) return point;
  }
  throw top ? `it is covered by ${top.cloneNode().outerHTML}` : "it is outside the viewport";
};

const guardKey = Symbol.for("rota.test.click");

// guard swallows the events of the next click that miss the element, since it has moved or been replaced.
const guard = (selector, text) => {
  window[guardKey]?.listeners.abort();
  const state = (window[guardKey] = { listeners: new AbortController(), pressed: null, clicked: false });
  const check = (event) => {
    if (state.clicked || !event.isTrusted) return;
    const e = [state.pressed, choose(selector, text)].find((e) => event.composedPath().includes(e));
    if (e && event.type === "pointerdown") state.pressed = e;
    // A page that captures the pointer has the click go to an ancestor.
    const captured = state.pressed?.isConnected && state.captured;
    if (event.type === "gotpointercapture") state.captured = true;
    else if (e || captured) state.clicked = event.type === "click";
    else {
      event.preventDefault();
      event.stopImmediatePropagation();
    }
  };
  for (const type of ["pointerdown", "mousedown", "gotpointercapture", "click"]) {
    addEventListener(type, check, { capture: true, signal: state.listeners.signal });
  }
};

// missed ends the guard. An element that the press has removed was not missed, nor one that led to another document.
const missed = (selector, text) => {
  const state = window[guardKey];
  state?.listeners.abort();
  return state !== undefined && !state.clicked && !(state.pressed && !choose(selector, text));
};
