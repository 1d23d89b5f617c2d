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
  // These two stops keep the focus in the page. It would come back from the browser's own controls only after a delay, and miss a key.
  const [start, end] = [0, 0].map((tabIndex) => Object.assign(document.createElement("span"), { tabIndex }));
  end.addEventListener("keydown", (event) => event.preventDefault());
  scope.prepend(start);
  scope.append(end);
  start.focus();
  const missed = () => controls.filter((control) => isUsable(control) && !reached.has(nameOf(control)));
  const needsMouse = (element) => getComputedStyle(element).cursor === "pointer" && !element.closest(`${CONTROL}, label`);
  const finish = () => {
    removeEventListener("keyup", note);
    start.remove();
    end.remove();
    before.focus();
    scrollTo(0, scrolled);
    return [...missed(), ...[...scope.querySelectorAll("*")].filter(needsMouse)].map((element) => element.outerHTML.slice(0, 160));
  };
  return { count: controls.length, isAtEnd: () => document.activeElement === end, finish };
}

/** Presses Tab from the top of the page to its end, and returns the HTML of each control that never showed the focus. Then puts the focus back. */
export async function unreachableControls(page) {
  const watch = await page.evaluateHandle(watchFocus);
  const count = await watch.evaluate((watching) => watching.count);
  // A date field has four stops. The bound ends the walk if something traps the focus.
  for (let presses = 0; presses <= 4 * count; presses++) {
    if (presses >= count && (await watch.evaluate(({ isAtEnd }) => isAtEnd()))) break;
    await page.keyboard.press("Tab");
  }
  return watch.evaluate(({ finish }) => finish());
}
