import { useRef, useState } from "preact/hooks";
import uPlot from "uplot";
import { axisOf, colourOf, PLOT_HEIGHT, usePlot } from "../parts/plot";
import { Table } from "../parts/table";
import { timeText, wallClock } from "../words/days";
import { metricText } from "./words";

export interface Line {
  name: string;
  /** One for each time; null leaves a gap. */
  values: (number | null)[];
}

interface Props {
  title: string;
  /** In milliseconds, rising. */
  times: number[];
  lines: Line[];
  /** By time, what happened then. */
  marks: Map<number, string>;
  zone: string;
}

// Lines differ by their dashes too, so that nothing is lost in grey.
const PENS = [
  { colour: "--press", dash: [] },
  { colour: "--text", dash: [6, 3] },
  { colour: "--third-line", dash: [2, 3] },
  { colour: "--lesser", dash: [8, 3, 2, 3] },
];

function penOf(index: number): { colour: string; dash: number[] } {
  return PENS[index % PENS.length] as (typeof PENS)[number];
}

function optionsOf(element: HTMLElement, latest: { current: Props }, point: (index: number | undefined) => void): uPlot.Options {
  const colour = (name: string) => colourOf(element, name);
  const axis = axisOf(element);
  const drawMarks = (plot: uPlot) => {
    plot.ctx.fillStyle = colour("--wait")();
    for (const time of latest.current.marks.keys()) plot.ctx.fillRect(plot.valToPos(time / 1000, "x", true), plot.bbox.top, uPlot.pxRatio, plot.bbox.height);
  };
  return {
    width: element.clientWidth,
    height: PLOT_HEIGHT,
    padding: [8, 24, 0, 0],
    legend: { show: false },
    cursor: { y: false, drag: { x: false, y: false } },
    scales: { x: { time: false }, y: { range: (_plot, _least, most) => [0, Math.max(most * 1.1, 1)] } },
    axes: [
      {
        ...axis,
        size: 28,
        space: 56,
        incrs: [60, 120, 300, 600, 900, 1800, 3600, 10_800, 21_600, 43_200],
        grid: { show: false },
        values: (_plot, ticks) => ticks.map((tick) => wallClock(1000 * tick, latest.current.zone).time.slice(0, 5)),
      },
      { ...axis, size: 52, space: 32, values: (_plot, ticks) => ticks.map(metricText) },
    ],
    series: [
      {},
      ...latest.current.lines.map((_line, index) => ({
        stroke: colour(penOf(index).colour),
        dash: penOf(index).dash.map((length) => length * uPlot.pxRatio),
        width: 2,
        // A minute between two gaps has no line to be seen by.
        points: { show: false, size: 6, fill: colour(penOf(index).colour), filter: lonePoints },
      })),
    ],
    hooks: { drawAxes: [drawMarks], setCursor: [(plot) => point(plot.cursor.idx ?? undefined)] },
  };
}

function lonePoints(plot: uPlot, series: number): number[] {
  const values = Array.from(plot.data[series] ?? []);
  const isGap = (index: number) => (values[index] ?? null) === null;
  return values.flatMap((_value, index) => (!isGap(index) && isGap(index - 1) && isGap(index + 1) ? [index] : []));
}

function valueText(value: number | null | undefined): string {
  return typeof value === "number" ? metricText(value) : "no data";
}

function Numbers({ title, times, lines, marks, zone }: Props) {
  const rows = times.map((time, index) => ({ time, index })).filter(({ time, index }) => marks.has(time) || lines.some(({ values }) => values[index] !== null));
  return (
    <Table
      caption={title}
      rows={rows.reverse()}
      empty="No data for this time range."
      columns={[
        { head: "Minute", cell: ({ time }) => timeText(time, zone) },
        ...lines.map(({ name, values }) => ({ head: name, numeric: true, cell: ({ index }: { index: number }) => valueText(values[index]) })),
        marks.size > 0 && { head: "Events", cell: ({ time }) => marks.get(time) },
      ]}
    />
  );
}

export function Chart(props: Props) {
  const { title, times, lines, marks, zone } = props;
  const latest = useRef(props);
  latest.current = props;
  const [pointed, point] = useState<number>();
  const [isOpen, setOpen] = useState(false);
  const data: uPlot.AlignedData = [times.map((time) => time / 1000), ...lines.map(({ values }) => values)];
  const canvas = usePlot((element) => optionsOf(element, latest, point), data, [times, lines, zone]);

  const time = pointed === undefined ? undefined : times[pointed];
  return (
    <figure class={isOpen ? "chart wide" : "chart"}>
      <figcaption>
        {title} {time !== undefined && <span class="lesser">{wallClock(time, zone).time.slice(0, 5)} {marks.get(time)}</span>}
      </figcaption>
      <div ref={canvas} class="canvas" role="img" aria-label={`Chart: ${title}. A data table follows.`} />
      <ul class="legend">
        {lines.map(({ name, values }, index) => (
          <li key={name}>
            <svg width="20" height="8" aria-hidden="true">
              <path d="M0 4H20" stroke={`var(${penOf(index).colour})`} stroke-width="2" stroke-dasharray={penOf(index).dash.join(" ")} />
            </svg>{" "}
            {name}
            {pointed !== undefined && `: ${valueText(values[pointed])}`}
          </li>
        ))}
      </ul>
      <details onToggle={(event) => setOpen(event.currentTarget.open)}>
        <summary>
          View data<span class="spoken">: {title}</span>
        </summary>
        {isOpen && <Numbers {...props} />}
      </details>
    </figure>
  );
}
