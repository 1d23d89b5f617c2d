import type { RefObject } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import uPlot from "uplot";
import "uplot/dist/uPlot.min.css";
import "../styles/charts.css";

export const PLOT_HEIGHT = 160;

/** The value of a CSS variable. It is read at each redraw, so that it follows the theme. */
export function colourOf(element: HTMLElement, variable: string): () => string {
  return () => getComputedStyle(element).getPropertyValue(variable);
}

export function axisOf(element: HTMLElement): uPlot.Axis {
  return { stroke: colourOf(element, "--lesser"), font: "13px system-ui, sans-serif", ticks: { show: false }, grid: { stroke: colourOf(element, "--line"), width: 1 } };
}

/** Draws into the element that gets the returned ref. `options` is called again when the number of series changes. */
export function usePlot(options: (element: HTMLElement) => uPlot.Options, data: uPlot.AlignedData, changes: unknown[]): RefObject<HTMLDivElement | null> {
  const canvas = useRef<HTMLDivElement>(null);
  const plot = useRef<uPlot>(undefined);
  useLayoutEffect(() => {
    const element = canvas.current as HTMLDivElement;
    const made = (plot.current = new uPlot(options(element), data, element));
    const fit = () => made.setSize({ width: element.clientWidth, height: PLOT_HEIGHT });
    const [sizes, themes, dark] = [new ResizeObserver(fit), new MutationObserver(fit), matchMedia("(prefers-color-scheme: dark)")];
    sizes.observe(element);
    themes.observe(document.documentElement, { attributeFilter: ["data-theme"] });
    dark.addEventListener("change", fit);
    return () => {
      sizes.disconnect();
      themes.disconnect();
      dark.removeEventListener("change", fit);
      made.destroy();
    };
  }, [data.length]);
  useLayoutEffect(() => plot.current?.setData(data), changes);
  return canvas;
}
