import { useRef, useState } from "preact/hooks";
import uPlot from "uplot";
import { amountText, countText, plainAmount } from "../words/amounts";
import { dayText } from "../words/days";
import { axisOf, colourOf, PLOT_HEIGHT, usePlot } from "./plot";
import { Table } from "./table";
import { Text } from "./text";

export interface DayValue {
  day: string;
  /** Undefined: not known. */
  value?: bigint;
}

interface Props {
  title: string;
  /** Consecutive days, oldest first. */
  days: DayValue[];
  /** Without one, the values are counts. */
  asset?: string;
  shape: "bars" | "steps";
  colour?: string;
}

const TICKS = new Intl.NumberFormat("en", { notation: "compact", maximumSignificantDigits: 3 });

function optionsOf(element: HTMLElement, latest: { current: Props }, point: (index?: number) => void): uPlot.Options {
  const { shape, asset, colour = "--press" } = latest.current;
  const pen = colourOf(element, colour);
  const shortDay = (index: number) => dayText(latest.current.days[index]?.day ?? "1970-01-01").slice(0, -5);
  return {
    width: element.clientWidth,
    height: PLOT_HEIGHT,
    padding: [8, 16, 0, 0],
    legend: { show: false },
    cursor: { y: false, drag: { x: false, y: false } },
    scales: {
      x: { time: false, range: (_plot, first, last) => [first - 0.5, last + 0.5] },
      y: { range: (_plot, least, most) => [Math.min(0, least * 1.1), Math.max(most * 1.1, 1)] },
    },
    axes: [
      { ...axisOf(element), size: 28, space: 64, incrs: [1, 2, 7, 14, 28], grid: { show: false }, values: (_plot, ticks) => ticks.map(shortDay) },
      { ...axisOf(element), size: 52, space: 32, ...(!asset && { incrs: [1, 2, 5, 10, 20, 50, 100, 200, 500, 1000] }), values: (_plot, ticks) => ticks.map((tick) => TICKS.format(tick)) },
    ],
    series: [{}, { stroke: pen, points: { show: false }, ...(shape === "bars" ? { fill: pen, width: 0, paths: uPlot.paths.bars?.({ size: [0.7] }) } : { width: 2, paths: uPlot.paths.stepped?.({ align: 1 }) }) }],
    hooks: { setCursor: [(plot) => point(plot.cursor.idx ?? undefined)] },
  };
}

/** One value for each day. The drawing is approximate; the caption under the pointer and the table are exact. */
export function DayChart(props: Props) {
  const { title, days, asset } = props;
  const latest = useRef(props);
  latest.current = props;
  const [pointed, point] = useState<number>();
  const [isOpen, setOpen] = useState(false);
  const values = days.map(({ value }) => (value === undefined ? null : Number(asset ? plainAmount(value, asset) : value)));
  const canvas = usePlot((element) => optionsOf(element, latest, point), [days.map((_day, index) => index), values], [values.join(), days[0]?.day]);
  const exact = ({ value }: DayValue) => (value === undefined ? "Not counted" : asset ? amountText(value, asset) : countText(value));
  const one = pointed === undefined ? undefined : days[pointed];
  return (
    <figure class="chart">
      <figcaption>
        <Text>{title}</Text> {one && <span class="lesser">{dayText(one.day)}: {exact(one)}</span>}
      </figcaption>
      <div ref={canvas} class="canvas" role="img" aria-label={`Chart: ${title}. A data table follows.`} />
      <details onToggle={(event) => setOpen(event.currentTarget.open)}>
        <summary>
          View data<span class="spoken">: {title}</span>
        </summary>
        {isOpen && <Table caption={<Text>{title}</Text>} rows={[...days].reverse()} columns={[{ head: "Date", cell: ({ day }) => dayText(day) }, { head: asset ? "Amount" : "Count", numeric: true, cell: exact }]} />}
      </details>
    </figure>
  );
}
