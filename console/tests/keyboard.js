// Checks that a page can be used without a mouse.

/** Runs in the page. It starts to record which controls get a visible focus. */
function watchFocus() {
  const CONTROL = "a[href], button, input, select, textarea, summary";
  const scope = document.querySelector("dialog[open]") ?? document.body;
  // The arrow keys move inside a group of radio buttons, so Tab reaches only one of them.
  const nameOf = (control) => (control.type === "radio" && control.name) || control;
  const isUsable = (element) => element.isConnected && element.checkVisibility() && !element.disabled;
  const controls = [...scope.querySelectorAll(CONTROL)].filter(isUsable);
  const [before, scrolled] = [document.activeElement, scrollY];
  const reached = new Set();
  const note = ({ target }) => {
    if ([target, target.closest("label")].some((one) => one && getComputedStyle(one).outlineStyle !== "none")) reached.add(nameOf(target));
  };
  addEventListener("keyup", note);
  const missed = () => controls.filter((control) => isUsable(control) && !reached.has(nameOf(control)));
  const needsMouse = (element) => getComputedStyle(element).cursor === "pointer" && !element.closest(`${CONTROL}, label`);
  const finish = () => {
    removeEventListener("keyup", note);
    before.focus();
    scrollTo(0, scrolled);
    return [...missed(), ...[...scope.querySelectorAll("*")].filter(needsMouse)].map((element) => element.outerHTML.slice(0, 160));
  };
  return { missed, finish };
}

/** Presses Tab all around the page, and returns the HTML of each control that never showed the focus. Then puts the focus back. */
export async function unreachableControls(page) {
  const watch = await page.evaluateHandle(watchFocus);
  const countMissed = () => watch.evaluate(({ missed }) => missed().length);
  // A date field has a stop for each of its parts, and the browser has stops of its own.
  const SPARE_STOPS = 8;
  for (let before = Infinity, left = await countMissed(); left > 0 && left < before; [before, left] = [left, await countMissed()]) {
    for (let presses = 0; presses < left + SPARE_STOPS; presses++) await page.keyboard.press("Tab");
  }
  return watch.evaluate(({ finish }) => finish());
}
